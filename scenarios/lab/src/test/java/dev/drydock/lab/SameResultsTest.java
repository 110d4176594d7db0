package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.lab.LabTab.Sample;
import dev.drydock.lab.json.JsonObject;
import dev.drydock.report.page.ChartLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the first trials of every ready-made scenario in a browser and on the JVM: hashes, measures and reports are equal. */
@Tag("browser")
class SameResultsTest {
    private static final Path LIBRARY = Path.of("../../scenarios/library");
    private static final int TRIALS = 2;

    private static LabTab tab;

    @TempDir
    static Path folder;

    @BeforeAll
    static void open() throws Exception {
        tab = LabTab.open();
    }

    @AfterAll
    static void close() throws Exception {
        if (tab != null) {
            tab.close();
        }
    }

    static List<String> scenarios() throws IOException {
        try (Stream<Path> files = Files.walk(LIBRARY)) {
            return files.map(file -> LIBRARY.relativize(file).toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aScenarioGivesTheSameInABrowserAndOnTheJvm(String name) throws Exception {
        Bench bench = new Bench(folder);
        Path file = LIBRARY.resolve(name);
        try (Stream<Path> siblings = Files.list(file.getParent())) {
            for (Path data :
                    siblings.filter(each -> each.toString().endsWith(".csv")).toList()) {
                bench.put(data.getFileName().toString(), Files.readString(data));
                tab.put(data.getFileName().toString(), Files.readString(data));
            }
        }
        String yaml = Files.readString(file);

        CompletableFuture<Sample> beside = CompletableFuture.supplyAsync(() -> run(bench, yaml));
        Sample browser = tab.run(yaml, TRIALS);
        Sample jvm = beside.get();

        assertThat(difference(browser.record(), jvm.record())).isEmpty();
        assertThat(difference(browser.measures(), jvm.measures())).isEmpty();
        assertThat(difference(withoutTimes(browser.report()), withoutTimes(jvm.report())))
                .isEmpty();
    }

    /** Returns the first difference with some text around it; empty if there is none. */
    private static String difference(String browser, String jvm) {
        int at = Arrays.mismatch(browser.toCharArray(), jvm.toCharArray());
        return at < 0 ? "" : "in the browser: " + around(browser, at) + "\non the JVM: " + around(jvm, at);
    }

    private static String around(String text, int at) {
        return text.substring(Math.max(0, at - 150), Math.min(text.length(), at + 80));
    }

    private static Sample run(Bench bench, String yaml) {
        LabRun run = bench.start(yaml, new Choices(JsonObject.of("{}")));
        String state;
        do {
            state = run.advance(0);
        } while (state.contains("\"finished\":false") && run.done() < TRIALS);
        if (state.contains("\"finished\":false")) {
            run.stop();
        }
        String report = run.report(ChartLibrary.installed(), JsonObject.of("{}"));
        return new Sample(report.replace(folder + "/", ""), run.record().replace(folder + "/", ""), run.measures());
    }

    /** Leaves out when a run started and how long it took. */
    private static String withoutTimes(String report) {
        return report.replaceAll("(<dt>(?:Started|Took)</dt><dd>)[^<]*", "$1");
    }
}
