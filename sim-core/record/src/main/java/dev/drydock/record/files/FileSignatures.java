package dev.drydock.record.files;

import dev.drydock.record.ShortStory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises the files of a run by how they begin. Versions up to 0.4.0 and the Java API write no {@link FileList}, and a
 * command that is repeated on their folders must still work.
 */
final class FileSignatures {
    private static final int BEGINNING = 8 << 10;

    /**
     * @param name a regular expression for the name, without its folders
     * @param beside a file that must be recognised too, because other programs write such beginnings; empty for none
     */
    private record Signature(String name, String beginning, String beside) {}

    private static final String CONFIGURATION = MonitorFiles.MONITOR + "/" + MonitorFiles.CONFIGURATION;

    /** The first with a matching name applies. */
    private static final List<Signature> ALL = List.of(
            new Signature("run.json", "\\{\\s*\"format\": \\d+,\\s*\"version\": \"[^\"]*\",\\s*\"file\":", ""),
            new Signature("latencies.hlog", "#\\[Drydock latencies", ""),
            new Signature("trials.bin", "DDT1", ""),
            new Signature("samples.bin", "(?s)[\\x00?@A]....\\x00{3}", RunFolder.RUN),
            new Signature("history.*edn", "\\{:index 0, :time -?\\d+, :process \\d+, :type :invoke", RunFolder.RUN),
            new Signature("history.csv", "invokedNanos,completedNanos,client,node,", RunFolder.RUN),
            new Signature("trials.csv", "variant,.*trial,seed,traceHash,checks,", ""),
            new Signature("measures.csv", "variant,.*measure,unit,trials,mean,", ""),
            new Signature("(causes|times).csv", "variant,.*owner,noun,measure,cause,title,reason,key,", ""),
            new Signature(".*html", "(?s)<!DOCTYPE html>.*\\xe2\\x80\\x93 Drydock</title>", ""),
            new Signature("trace.*", "\\{\"timeNanos\":-?\\d+,\"node\":\"[^\"]*\",\"what\":", ""),
            new Signature("(failure|exception).txt", "# title: How [^\\n]*\\n# regression: ", ""),
            new Signature("failure.yaml", Pattern.quote(ShortStory.SCENARIO_MARK), ""),
            new Signature("n\\d+.log", "(" + NodeLogFolder.MARK + "|# Standard error of )", ""),
            new Signature("drydock-inputs.json", "(?s)\\{\\s*\"files\":.*(\"sha256\":.*\"kept\"|\"absent\"):", ""),
            new Signature("live.json", "\\{\\s*\"engine\": .*\\s*\"means\":", ""),
            new Signature("blocks.hlog", "#\\[Histogram log format", LiveFiles.LIVE),
            new Signature("counters.json", "\\{\\s*\"periods\":", LiveFiles.LIVE),
            new Signature("overheads.json", "\\{\\s*\"overheads\":", LiveFiles.LIVE),
            new Signature("comparison.json", "\\{\\s*\"confidence\":", LiveFiles.LIVE),
            new Signature("v\\d+-b.*|prometheus.yml|dashboard.json", "(?s).{0,40}" + MonitorFiles.MARK, ""),
            new Signature("openmetrics.txt", "(?s)# TYPE .*job=\"drydock\"|# EOF\\n\\z", ""),
            new Signature("targets.json", "\\[\\s*(]|\\{\\s*\"targets\" : )", CONFIGURATION),
            new Signature("token", "([\\w-]{20,})?\\z", CONFIGURATION),
            new Signature("watching.js", "dispatchEvent\\(new CustomEvent\\('drydock-news'", ""),
            // 2,000 pixels wide, without transparency, and with nothing but the resolution before the pixels.
            new Signature(
                    ".*png",
                    "(?s)\\x89PNG.{8}IHDR\\x00\\x00\\x07\\xd0.{4}\\x08\\x02.{11}(pHYs.{17})?IDAT",
                    RunFolder.REPORT),
            new Signature(".*svg", "<svg xmlns='[^>]* role='img' font-family='Helvetica, Arial, ", ""),
            new Signature(".*pdf", "%PDF-1.4\\n%Drydock", ""),
            new Signature(".*csv", "[a-z.,]+,x.axis,y.axis", ""),
            new Signature(".*txt", "[^\\n]*, Drydock \\S+\\.", ""));

    private FileSignatures() {}

    /** Returns the files of a folder that look like those of a run. */
    static List<String> recognisedIn(Path folder) {
        return Stream.of(RunFile.values())
                .filter(kind -> kind != RunFile.SIMULATED || matches(folder, LiveFiles.LIVE))
                .flatMap(kind -> kind.takenIn(folder).stream())
                .filter(name -> matches(folder, name))
                .toList();
    }

    /** Returns true if a file with one of the names of {@link RunFile} begins as Drydock writes it. */
    static boolean matches(Path folder, String name) {
        Path file = folder.resolve(name);
        String last = file.getFileName().toString();
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = name.equals(RunFolder.COMPRESSED_TRACE) ? Gzip.open(file) : Files.newInputStream(file)) {
            if (last.startsWith("sha256-")) {
                return Digest.of(in).startsWith(last.split("-", 3)[1]);
            }
            String beginning = new String(in.readNBytes(BEGINNING), StandardCharsets.ISO_8859_1);
            return ALL.stream()
                    .filter(each -> last.matches(each.name()))
                    .findFirst()
                    .filter(each ->
                            Pattern.compile(each.beginning()).matcher(beginning).lookingAt())
                    .filter(each -> each.beside().isEmpty() || matches(folder, each.beside()))
                    .isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }
}
