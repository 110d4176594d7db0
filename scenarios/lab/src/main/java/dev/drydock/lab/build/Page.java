package dev.drydock.lab.build;

import dev.drydock.build.licence.ThirdPartyList;
import dev.drydock.player.story.Stories;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.LZMAOutputStream;

/**
 * Puts the page together: as one file that contains everything, or as a folder for a web server. Large parts are files of
 * the folder; the one file has them compressed and as text, in elements whose id is {@code part:} and a name.
 */
final class Page {
    private static final Pattern STYLES = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");
    private static final Pattern SCRIPT = Pattern.compile("<script src=\"([^\"]+)\"></script>");
    private static final Pattern MODULE_SCRIPT = Pattern.compile("<script type=\"module\" src=\"([^\"]+)\"></script>");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import \\{[^}]*} from '\\./([^']+)';\n");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ");

    private static final Pattern FOLDER = Pattern.compile("<.* (?:href|src)=\"([^\"]+)/\\*\\.(\\w+)\".*>\n");
    private static final Pattern POLICY = Pattern.compile("script-src [^;\"]*");
    private static final String MODULE = "lab.wasm";

    private static final String RUNTIME = "org/teavm/backend/wasm/wasm-gc-runtime.min.js";

    /** The last script that the single file has as plain text: it starts the simulator, which then loads beside the others. */
    private static final String START = "<script src=\"start.js\"></script>\n";

    private static final String OTHER_SCRIPTS = "scripts.html";

    /** Gives the other scripts back to the parser, so that they run in the same order, and before the page has loaded. */
    private static final String WRITE_OTHER_SCRIPTS =
            "document.write(new TextDecoder().decode(unpack(unpackedText(part('" + OTHER_SCRIPTS + "').text))));\n";

    /** The parts that are read before the script for LZMA has loaded, and the charts, which are compressed already. */
    private static final List<String> AS_GZIP = List.of("runtime.js", "worker.js", "helper.js", "charts.json");

    private final List<Path> sources;
    private final Map<String, byte[]> parts = new LinkedHashMap<>();

    /**
     * @param sources folders in which the files that the page names are looked up
     * @param library folder of the ready-made scenarios
     * @param module the lab as WebAssembly
     * @param licences the list of third-party software in the page
     */
    Page(List<Path> sources, Path library, Path module, String licences) throws IOException {
        this.sources = sources;
        ChartLibrary charts = ChartLibrary.installed();
        parts.put("editor.js", bytes(text("editor.js")));
        parts.put("scenarios.json", bytes(JsonText.inScript(scenarios(library))));
        parts.put("symptoms.json", Files.readAllBytes(library.resolve("symptoms.json")));
        parts.put("stories.json", bytes(JsonText.inScript(stories(library))));
        parts.put("worker.js", bytes(text("parts.js") + text("unpack.js") + script("worker.js")));
        parts.put("helper.js", bytes(script("worker/helper.js")));
        try (InputStream runtime = Page.class.getClassLoader().getResourceAsStream(RUNTIME)) {
            parts.put("runtime.js", runtime.readAllBytes());
        }
        parts.put(ThirdPartyList.FILE, bytes(licences));
        parts.put(MODULE, Files.readAllBytes(module));
        parts.put(
                "charts.json", bytes(JsonText.inScript(JsonMap.of("base64", charts.base64(), "hash", charts.hash()))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The ready-made scenarios in the order of {@code drydock list}, with the files beside them that they name. */
    private static List<Object> scenarios(Path library) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(library)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        List<Object> scenarios = new ArrayList<>();
        for (Path file : files) {
            String name = library.relativize(file).toString().replace('\\', '/');
            if (!name.endsWith(".yaml")) {
                continue;
            }
            String text = Files.readString(file);
            YamlValue root = new ScenarioText(name, text).documents().getFirst().root();
            Map<String, Object> beside = new LinkedHashMap<>();
            for (Path other : files) {
                String data = other.getFileName().toString();
                if (other.getParent().equals(file.getParent()) && !data.endsWith(".yaml") && text.contains(data)) {
                    beside.put(data, Files.readString(other));
                }
            }
            scenarios.add(JsonMap.filled(
                    "name", name.replaceFirst("\\.yaml$", ""),
                    "title", written(root, "scenario"),
                    "about", written(root, "about"),
                    "text", text,
                    "files", beside));
        }
        return scenarios;
    }

    /** The ready-made stories for the player. */
    private static List<Object> stories(Path library) throws IOException {
        List<Object> stories = new ArrayList<>();
        for (Stories.Entry story : Stories.in(library)) {
            stories.add(JsonMap.of(
                    "name", story.name(), "title", story.title(), "about", story.about(), "text", story.text()));
        }
        return stories;
    }

    private static String written(YamlValue root, String key) {
        return root.under(key).map(YamlValue::inline).orElse("");
    }

    private String text(String name) throws IOException {
        for (Path folder : sources) {
            if (Files.exists(folder.resolve(name))) {
                return Files.readString(folder.resolve(name));
            }
        }
        throw new IllegalStateException("the page names " + name + ", which is not in " + sources);
    }

    /** The page, in which each element that names all files of a folder is repeated for each of them. */
    private String page() throws IOException {
        return replaced(text("page.html"), FOLDER, (element, folder) -> {
            StringBuilder all = new StringBuilder();
            for (Path source : sources) {
                if (Files.isDirectory(source.resolve(folder.group(1)))) {
                    try (Stream<Path> files = Files.list(source.resolve(folder.group(1)))) {
                        files.map(file -> file.getFileName().toString())
                                .filter(file -> file.endsWith("." + folder.group(2)))
                                .sorted()
                                .forEach(file -> all.append(element.replace("*." + folder.group(2), file)));
                    }
                }
            }
            return all.toString();
        });
    }

    /** Returns the texts of a JavaScript module and of those beside it that it imports, by name, each after those that it needs. */
    private Map<String, String> modules(String name, Map<String, String> found) throws IOException {
        if (!found.containsKey(name)) {
            String text = text(name);
            Matcher imports = IMPORT.matcher(text);
            while (imports.find()) {
                modules(name.substring(0, name.lastIndexOf('/') + 1) + imports.group(1), found);
            }
            found.put(name, text);
        }
        return found;
    }

    /** Returns a module with all that it imports as one, because inline modules cannot import each other. Their names must differ. */
    private String joined(String name) throws IOException {
        return IMPORT.matcher(
                        String.join("", modules(name, new LinkedHashMap<>()).values()))
                .replaceAll("");
    }

    /** Like {@link #joined}, as a classic script: a page from a disk cannot start a worker from a module. */
    private String script(String name) throws IOException {
        return EXPORT.matcher(joined(name)).replaceAll("");
    }

    /** Writes one file that contains everything. */
    void writeFile(Path file) throws IOException {
        List<String> hashes = new ArrayList<>(HtmlReport.scriptHashes());
        String page =
                replaced(page(), STYLES, (element, name) -> "<style>\n" + Compact.of(text(name.group(1))) + "</style>");
        int from = page.indexOf(START) + START.length();
        int to = page.lastIndexOf("</body>");
        Map<String, byte[]> all = new LinkedHashMap<>(parts);
        for (String name : List.of("worker.js", "helper.js")) {
            all.put(name, bytes(Compact.of(new String(parts.get(name), StandardCharsets.UTF_8))));
        }
        all.put(OTHER_SCRIPTS, bytes(withInlineScripts(page.substring(from, to), hashes)));
        page = withInlineScripts(page.substring(0, from), hashes)
                + inline("<script>", text("unpack.js") + WRITE_OTHER_SCRIPTS, hashes)
                + page.substring(to);
        StringBuilder embedded = new StringBuilder();
        for (Map.Entry<String, byte[]> part : all.entrySet()) {
            embedded.append("<script type=\"text/plain\" id=\"part:")
                    .append(part.getKey())
                    .append("\">");
            embedded.append(Base116.of(packed(part.getKey(), part.getValue()))).append("</script>\n");
        }
        // After the views, which are painted meanwhile, and before the scripts that read the parts.
        int scripts = page.indexOf("<script>", page.indexOf("</main>"));
        page = page.substring(0, scripts) + embedded + page.substring(scripts);
        Files.createDirectories(file.getParent());
        Files.writeString(file, allowing(page, "'unsafe-eval' blob: " + String.join(" ", hashes)));
    }

    private String withInlineScripts(String html, List<String> hashes) throws IOException {
        String classic = replaced(html, SCRIPT, (element, name) -> inline("<script>", text(name.group(1)), hashes));
        return replaced(
                classic,
                MODULE_SCRIPT,
                (element, name) -> inline("<script type=\"module\">", joined(name.group(1)), hashes));
    }

    /** Returns an element with this script, whose hash it adds to those that the page's policy allows. */
    private static String inline(String tag, String source, List<String> hashes) {
        String script = Compact.of(source).replace("</script", "<\\/script");
        hashes.add(PageFrame.hash(script));
        return tag + script + "</script>";
    }

    /** Writes a folder with the same files as the source, and the parts. */
    void writeFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
        String page = page();
        Map<String, String> files = new LinkedHashMap<>();
        for (Pattern pattern : List.of(STYLES, SCRIPT, MODULE_SCRIPT)) {
            Matcher names = pattern.matcher(page);
            while (names.find()) {
                modules(names.group(1), files);
            }
        }
        for (Map.Entry<String, String> each : files.entrySet()) {
            Path file = folder.resolve(each.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, each.getValue());
        }
        for (Map.Entry<String, byte[]> part : parts.entrySet()) {
            Files.write(folder.resolve(part.getKey()), part.getValue());
        }
        String allowed = "'self' 'unsafe-eval' blob: " + String.join(" ", HtmlReport.scriptHashes());
        Files.writeString(folder.resolve("index.html"), allowing(page, allowed));
    }

    /** Sets what the page may run. TeaVM's runtime makes functions from texts; reports in a frame inherit the policy. */
    private static String allowing(String page, String scripts) {
        return POLICY.matcher(page).replaceFirst(Matcher.quoteReplacement("script-src " + scripts));
    }

    /** Text that takes the place of an element that names a file. */
    private interface Replacement {
        String of(String element, MatchResult name) throws IOException;
    }

    private static String replaced(String page, Pattern pattern, Replacement replacement) throws IOException {
        StringBuilder text = new StringBuilder();
        Matcher names = pattern.matcher(page);
        while (names.find()) {
            names.appendReplacement(text, Matcher.quoteReplacement(replacement.of(names.group(), names)));
        }
        return names.appendTail(text).toString();
    }

    /** Browsers unpack gzip by themselves, but LZMA is smaller, and needs no promise. */
    private static byte[] packed(String name, byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = AS_GZIP.contains(name) ? new GZIPOutputStream(packed) : lzma(packed, content.length)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    private static OutputStream lzma(OutputStream packed, int size) throws IOException {
        LZMA2Options options = new LZMA2Options(LZMA2Options.PRESET_MAX);
        options.setLcLp(4, 0);
        options.setPb(0);
        options.setNiceLen(LZMA2Options.NICE_LEN_MAX);
        return new LZMAOutputStream(packed, options, size);
    }
}
