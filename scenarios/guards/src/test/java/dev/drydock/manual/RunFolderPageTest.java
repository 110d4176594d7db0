package dev.drydock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.CsvReport;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The page about run folders describes all that is in one. Names that belong together must be in one place: the first
 * column of a table, one row, or one paragraph.
 */
class RunFolderPageTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private static final List<Set<String>> PLACES = new ArrayList<>();

    @TempDir
    static Path folder;

    private static RunFolder run;

    @BeforeAll
    static void readThePage() throws IOException {
        for (String part : Page.read(Page.DOCS.resolve("run-folder.md")).prose().split("\n\n", -1)) {
            if (part.startsWith("|")) {
                part.lines().forEach(row -> PLACES.add(names(row)));
                PLACES.add(names(part.replaceAll("(?m)^\\|([^|]*).*", "$1")));
            } else {
                PLACES.add(names(part));
            }
        }
    }

    private static Set<String> names(String text) {
        return CODE.matcher(text).results().map(name -> name.group(1)).collect(Collectors.toSet());
    }

    @BeforeAll
    static void storeARun() throws IOException {
        Path scenario = Files.writeString(folder.resolve("small.yaml"), """
                scenario: Small
                duration: 2s
                nodes: { group: { protocol: raft } }
                workload: { arrivals: { poisson: 20/s } }
                measure: { trials: 1 }
                """);
        run = new RunFolder(folder.resolve("run"));
        Done done = Done.drydock("run", scenario, "--out", run.path(), "--no-report");
        assertThat(done.status()).as("%s", done.err()).isZero();
    }

    private static void assertDescribed(String what, Collection<String> names) {
        assertThat(names).as(what).isNotEmpty();
        assertThat(PLACES.stream().anyMatch(place -> place.containsAll(names)))
                .withFailMessage(
                        "docs/run-folder.md must describe all %s in one table, row or paragraph: %s", what, names)
                .isTrue();
    }

    @Test
    void files() throws IllegalAccessException {
        List<String> files = new ArrayList<>(List.of(".drydock.files"));
        for (Class<?> type : List.of(RunFolder.class, LiveFiles.class)) {
            for (Field name : type.getFields()) {
                if (name.getType() == String.class) {
                    files.add((String) name.get(null));
                }
            }
        }

        assertThat(files).contains(run.path().toFile().list());
        assertDescribed("files", files);
    }

    @Test
    void columnsOfTheTable() throws IOException {
        StringBuilder table = new StringBuilder();
        CsvReport.measures(run.read(), table);

        String header = table.substring(0, table.indexOf("\n"));
        assertDescribed("columns", List.of(header.split(",", -1)));
    }

    @Test
    void keysOfTheHistory() throws IOException {
        String event = Files.readAllLines(run.file(RunFolder.HISTORY)).getFirst();

        assertDescribed(
                "keys of a history",
                Pattern.compile("(?:\\{|, )(:\\w+)")
                        .matcher(event)
                        .results()
                        .map(key -> key.group(1))
                        .toList());
    }

    /** Some keys are added when a record is written. */
    @Test
    void keysAsWritten() throws IOException {
        JsonNode json = JsonMapper.builder().build().readTree(Files.readString(run.file(RunFolder.RUN)));

        assertDescribed("keys of a run", json.propertyNames());
        assertDescribed("keys of a trial", json.at("/variants/0/trials/0").propertyNames());
    }

    @Test
    void componentsOfStoredRecords() {
        Set<Class<?>> types = new LinkedHashSet<>();
        Stream.of(
                        RunRecord.class,
                        LiveRecord.class,
                        LiveCounters.class,
                        LiveOverheads.class,
                        LiveComparison.class,
                        TraceEvent.class)
                .forEach(root -> collect(root, types));

        for (Class<?> type : types) {
            if (type.isRecord() && type.getRecordComponents().length > 0) {
                assertDescribed(
                        "components of " + type.getSimpleName(),
                        Stream.of(type.getRecordComponents())
                                .map(RecordComponent::getName)
                                .toList());
            } else if (type.isEnum()) {
                assertDescribed(
                        "values of " + type.getName(),
                        Stream.of(type.getEnumConstants())
                                .map(value -> ((Enum<?>) value).name())
                                .toList());
            }
        }
    }

    /** Adds a type and all that its values can contain. */
    private static void collect(Type type, Set<Class<?>> types) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(each -> collect(each, types));
        } else if (type instanceof Class<?> plain && plain.getName().startsWith("dev.drydock.") && types.add(plain)) {
            if (plain.isRecord()) {
                Stream.of(plain.getRecordComponents()).forEach(each -> collect(each.getGenericType(), types));
            } else if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(each -> collect(each, types));
            }
        }
    }
}
