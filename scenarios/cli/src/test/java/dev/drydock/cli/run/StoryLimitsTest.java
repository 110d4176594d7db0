package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.failure.ShortStories;
import dev.example.stories.Mirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: the search for a story costs no results, ends when it must, and says why it did. */
class StoryLimitsTest {
    /** The disk's fault rules out a random search, which would take seconds. */
    private static final String SCENARIO = """
        scenario: A
        network: { latency: 1ms }
        nodes: { group: { protocol: mirror, count: 3 }, mirror: { flaw: FLAW } }
        workload:
          clients: { latency: 100us }
          arrivals: { closed: { clients: 1 } }
          keys: { uniform: 40 }
          operations: { read: 5%, write: 95% }
        faults: [ { at: 10ms, lyingDisk: n3, for: 10ms } ]
        measure: { trials: 1, start: cold }
        """;

    private static final ShortStory TOLD =
            new ShortStory("It fails.", List.of(new ShortStory.Step("start", "All start.")), "Law: no", false, "", "");

    @TempDir
    Path folder;

    private String flaw = "first-write-of-zero";

    /** Blocks the search for a story. */
    public static final class Blocking extends Mirror
            implements ProtocolProvider<Mirror.State, Mirror.Receipt, Mirror.Options> {
        static final CompletableFuture<Void> RELEASED = new CompletableFuture<>();
        static volatile Path out;

        @Override
        public Protocol<Mirror.State, Mirror.Receipt> create(Mirror.Options options) {
            if (Files.exists(out.resolve(RunFolder.RUN))) {
                RELEASED.join();
            }
            return super.create(options);
        }
    }

    /** Reads what the run has saved when the search for a story begins. */
    public static final class Reading extends Mirror
            implements ProtocolProvider<Mirror.State, Mirror.Receipt, Mirror.Options> {
        static final CompletableFuture<RunRecord> SAVED = new CompletableFuture<>();
        static volatile Path out;

        @Override
        public Protocol<Mirror.State, Mirror.Receipt> create(Mirror.Options options) {
            if (!SAVED.isDone() && Files.exists(out.resolve(RunFolder.RUN))) {
                SAVED.complete(RunFolder.open(out).read());
            }
            return super.create(options);
        }
    }

    @Test
    void theRunIsSavedBeforeTheSearchBegins() throws IOException {
        Reading.out = folder.resolve("out");
        flaw = "first-write-only";
        run("100ms", PlugIns.folder(folder, Reading.class), "--story-time", "1h");

        assertThat(Reading.SAVED)
                .isCompletedWithValueMatching(run -> ShortStory.of(run).isEmpty());
        assertThat(story()).isPresent();
    }

    @Test
    @Tag("simulation")
    void theRunIsSavedAndItsFailureToldBeforeASearchThatNeverEnds() throws IOException {
        Blocking.out = folder.resolve("out");
        Done done;
        try {
            done = run("100ms", PlugIns.folder(folder, Blocking.class), "--story-time", "1ms");
        } finally {
            Blocking.RELEASED.complete(null);
        }

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.err()).containsSubsequence("The check linearizable failed", "results are saved in", "Reducing");
        assertThat(story().orElseThrow().summary())
                .contains("the search timed out", "--story-time 4ms in place of 1ms");
        assertThat(folder.resolve("out").resolve(RunFolder.STORED_TRIALS)).exists();
    }

    @Test
    @Tag("simulation")
    void nodesThatActDifferentlyInAScriptAreNotFollowedToTheEnd() throws IOException {
        run("300ms", PlugIns.folder(folder, Mirror.class), "--story-time", "1h");

        assertThat(story().orElseThrow().summary())
                .matches(".*the nodes of trial 1 act differently in a script.* after 1,\\d+ steps .*");
    }

    @Test
    void aFailureThatNeedsAClientsSecondWriteKeepsIt() throws IOException {
        flaw = "first-write-only";
        run("100ms", PlugIns.folder(folder, Mirror.class), "--story-time", "1h");

        assertThat(story().orElseThrow().steps())
                .filteredOn(step -> step.command().contains("#"))
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.command()).startsWith("write").endsWith("#1.2");
                    assertThat(step.toString()).contains("Client 1 asks");
                });
    }

    @Test
    void noTimeMeansNoSearch() throws IOException {
        Done done = run("100ms", PlugIns.folder(folder, Mirror.class), "--story-time", "0s");

        assertThat(done.status()).isEqualTo(1);
        assertThat(story()).isEmpty();
    }

    @Test
    void aSearchWhoseTimeIsUpKeepsWhatItHas() {
        List<String> notes = new ArrayList<>();
        AtomicLong clock = new AtomicLong();
        // The clock stands still from the limit on, so that a slow machine does not lose the story.
        StoryWatch watch = new StoryWatch(
                Duration.ofSeconds(20), notes::add, () -> Math.min(2, clock.getAndIncrement()) * 10_000_000_000L);

        assertThat(watch.run(untilStopped(TOLD)).orElseThrow().summary())
                .startsWith("It fails. It may not be minimal")
                .endsWith("--story-time 80s in place of 20s.");
        assertThat(notes).containsExactly("Still reducing, after 10 s.");
    }

    @Test
    void anInterruptedSearchClaimsNothing() {
        StoryWatch watch = new StoryWatch(Duration.ofSeconds(20), note -> {}, () -> 0);
        watch.interrupt();

        assertThat(watch.run(untilStopped(ShortStory.none("no law breaks")))
                        .orElseThrow()
                        .summary())
                .startsWith("No counterexample is shown because the search was interrupted.");
    }

    private static ShortStories.Search untilStopped(ShortStory story) {
        return stop -> {
            while (!stop.getAsBoolean()) {
                LockSupport.parkNanos(1_000_000);
            }
            return Optional.of(story);
        };
    }

    private Done run(String duration, Path plugin, Object... more) throws IOException {
        Path file =
                Files.writeString(folder.resolve("s.yaml"), SCENARIO.replace("FLAW", flaw) + "duration: " + duration);
        List<Object> words = new ArrayList<>(
                List.of("run", file, "--plugin", plugin, "--out", folder.resolve("out"), "--no-report", "--jobs", 1));
        words.addAll(List.of(more));
        return Done.drydock(words.toArray());
    }

    private Optional<ShortStory> story() {
        return ShortStory.of(RunFolder.open(folder.resolve("out")).read());
    }
}
