package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.lab.json.JsonObject;
import dev.drydock.report.page.ChartLibrary;
import java.nio.file.Path;
import java.util.Arrays;

/** Results of the first trials of a run. */
record Sample(String report, String record, String measures) {
    /** A short scenario with shards, without load. */
    static final String SHARDS = """
            scenario: Shards on shared machines
            duration: 3s
            machines: { count: 5, cpu: 1 }
            nodes:
              group: { protocol: raft, shards: { count: 10, leaders: { policy: by-load, interval: 500ms } } }
              cpu: { perRequest: 1ms }
            faults: [{ at: 1s, crash: m2, for: 1s }]
            """;

    /** A service that calls the group of a scenario. */
    static final String CALLS = """
            services:
              api:
                traffic: { arrivals: { poisson: 100/s } }
                servers: { count: 2, cores: 8 }
                balancer: { policy: round-robin }
                calls: [{ service: group }]
            """;

    /**
     * Runs this many trials on the JVM, or all if there are fewer.
     *
     * @param folder of the bench
     */
    static Sample onJvm(Bench bench, Path folder, String yaml, int trials) {
        LabRun run = bench.start(yaml, new Choices(JsonObject.of("{}")));
        String state;
        do {
            state = run.advance(0);
        } while (state.contains("\"finished\":false") && run.done() < trials);
        if (state.contains("\"finished\":false")) {
            run.stop();
        }
        String report = run.report(ChartLibrary.installed(), JsonObject.of("{}"));
        return new Sample(report.replace(folder + "/", ""), run.record().replace(folder + "/", ""), run.measures());
    }

    /** Compares this sample from a browser with one from the JVM. */
    void assertIsLike(Sample jvm) {
        assertThat(difference(record, jvm.record())).isEmpty();
        assertThat(difference(measures, jvm.measures())).isEmpty();
        assertThat(difference(withoutMachine(report), withoutMachine(jvm.report())))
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

    /** Leaves out where a run took place, when it started and how long it took. */
    private static String withoutMachine(String report) {
        return report.replaceAll("(<dt>(?:Machine|Started|Took)</dt><dd>)[^<]*", "$1");
    }
}
