package dev.drydock.manifest.files;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omission;
import dev.drydock.scenario.text.DocumentStream;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.UnreadableFile;
import dev.drydock.scenario.text.YamlValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes what may be secret from copies of manifests and env files: the lines of env files, the environment of
 * containers, and the data of Secrets and ConfigMaps. A value is removed only if every project still reads as the same
 * workloads without it, so the copies give the same trials.
 */
public final class Redaction {
    private static final String MARK = "redacted";
    private static final Set<String> PRIVATE = Set.of(
            "environment", "data", "stringData", "binaryData", "kubectl.kubernetes.io/last-applied-configuration");
    private static final Pattern LINE = Pattern.compile("(?m)^.+\\R?");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*(?:export\\s+)?[A-Za-z_][\\w.-]*\\s*[=:]");

    /** Files that are read together, and what they must read as. */
    public record Project(List<Path> files, ImportOptions options, Imported imported) {}

    /** Replaces the characters of a file from {@code start} to before {@code end}. */
    private record Edit(Path file, int start, int end, String replacement) {}

    private final ScenarioFiles source;
    private final Collection<Project> projects;
    private final SortedMap<Path, String> originals = new TreeMap<>();
    private final List<Edit> accepted = new ArrayList<>();
    private final List<Edit> lines = new ArrayList<>();
    private final List<Edit> values = new ArrayList<>();

    /** Prepares to redact the files of these projects. */
    public Redaction(ScenarioFiles source, Collection<Project> projects) {
        this.source = source;
        this.projects = projects;
    }

    /** Adds an env file. */
    public void addVariables(Path name) throws UnreadableFile {
        String text = source.variables(name);
        originals.put(name.normalize(), text);
        for (Matcher line = LINE.matcher(text); line.find(); ) {
            lines.add(new Edit(name.normalize(), line.start(), line.end(), ""));
        }
    }

    /** Adds a manifest; returns false if it is not one YAML stream, so that its secrets cannot be found. */
    public boolean addManifest(Path name) {
        SortedMap<Integer, Edit> found = new TreeMap<>();
        ScenarioText file = source.manifest(name, Manifests.LARGEST_BYTES);
        try {
            DocumentStream.read(file, document -> search(name.normalize(), document.root(), found));
        } catch (Mistakes notYaml) {
            return false;
        }
        String text = file.text();
        originals.put(name.normalize(), text);
        // The parser counts code points.
        int points = 0;
        int chars = 0;
        for (Edit edit : found.values()) {
            chars = text.offsetByCodePoints(chars, edit.start() - points);
            points = edit.start();
            int end = text.offsetByCodePoints(chars, edit.end() - edit.start());
            String old = text.substring(chars, end);
            String anchor = old.startsWith("&") ? old.split("\\s", 2)[0] + " " : "";
            values.add(new Edit(edit.file(), chars, chars + old.stripTrailing().length(), anchor + edit.replacement()));
        }
        return true;
    }

    private static void search(Path file, YamlValue value, SortedMap<Integer, Edit> found) {
        value.elements().forEach(element -> search(file, element, found));
        value.entries().forEach((key, entry) -> {
            if (key.equals("env")) {
                entry.elements().forEach(each -> each.under("value").ifPresent(text -> hide(file, text, "", found)));
            }
            if (PRIVATE.contains(key)) {
                hide(file, entry, "", found);
                entry.entries().values().forEach(each -> hide(file, each, "", found));
                entry.elements()
                        .forEach(each -> each.text()
                                .map(ASSIGNMENT::matcher)
                                .filter(Matcher::lookingAt)
                                .ifPresent(name -> hide(file, each, name.group(), found)));
            }
            search(file, entry, found);
        });
    }

    private static void hide(Path file, YamlValue value, String prefix, SortedMap<Integer, Edit> found) {
        if (value.text().filter(text -> !text.isEmpty()).isPresent()) {
            found.put(
                    value.startIndex(),
                    new Edit(file, value.startIndex(), value.endIndex(), '"' + prefix + MARK + '"'));
        }
    }

    /** Returns the text of each file from which something can be removed, by its normalised name. */
    public SortedMap<Path, String> redacted() {
        accept(values);
        // A variable that a project requires may still do with another value.
        accept(accept(lines).stream()
                .flatMap(line -> withoutValue(line).stream())
                .toList());
        return edited(accepted);
    }

    private Optional<Edit> withoutValue(Edit line) {
        Matcher name = ASSIGNMENT.matcher(originals.get(line.file())).region(line.start(), line.end());
        return name.lookingAt()
                ? Optional.of(new Edit(line.file(), name.end(), line.end(), MARK + "\n"))
                : Optional.empty();
    }

    /** Accepts as many edits as change no project, by halving, and returns the others. */
    private List<Edit> accept(List<Edit> edits) {
        List<Edit> all = new ArrayList<>(accepted);
        all.addAll(edits);
        if (edits.isEmpty() || readsTheSame(edited(all))) {
            accepted.addAll(edits);
            return List.of();
        }
        if (edits.size() == 1) {
            return edits;
        }
        List<Edit> refused = new ArrayList<>(accept(edits.subList(0, edits.size() / 2)));
        refused.addAll(accept(edits.subList(edits.size() / 2, edits.size())));
        return refused;
    }

    private SortedMap<Path, String> edited(List<Edit> edits) {
        SortedMap<Path, String> texts = new TreeMap<>();
        originals.forEach((file, text) -> {
            StringBuilder out = new StringBuilder();
            int at = 0;
            for (Edit edit : edits.stream()
                    .filter(each -> each.file().equals(file))
                    .sorted(Comparator.comparingInt(Edit::start))
                    .toList()) {
                out.append(text, at, edit.start()).append(edit.replacement());
                at = edit.end();
            }
            if (at > 0) {
                texts.put(file, out.append(text, at, text.length()).toString());
            }
        });
        return texts;
    }

    private boolean readsTheSame(SortedMap<Path, String> texts) {
        ScenarioFiles edited = new ScenarioFiles() {
            @Override
            public Path locate(Path name, Kind kind) {
                return source.locate(name, kind);
            }

            @Override
            public ScenarioText manifest(Path name, long largest) {
                String text = texts.get(name.normalize());
                return text == null ? source.manifest(name, largest) : new ScenarioText(name.toString(), text);
            }

            @Override
            public String variables(Path name) throws UnreadableFile {
                String text = texts.get(name.normalize());
                return text == null ? source.variables(name) : text;
            }
        };
        return projects.stream().allMatch(project -> {
            Imported was = project.imported();
            Imported is = Manifests.read(project.files(), project.options(), edited);
            return is.isAccepted()
                    && is.workloads().equals(was.workloads())
                    && is.machines().equals(was.machines())
                    && is.routes().equals(was.routes())
                    && omissions(is).equals(omissions(was));
        });
    }

    /** Leaves out refusals: a secret must go even if its replacement mends an error, such as a number without quotes. */
    private static List<Omission> omissions(Imported files) {
        return files.omissions().stream().filter(each -> !each.isRefusal()).toList();
    }
}
