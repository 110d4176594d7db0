package dev.drydock.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.service.HangGuard;
import dev.drydock.testing.FixedSeeds;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a watched command has used is released: memory, class loaders, threads and open files. */
final class ManySavesTest {
    @SuppressWarnings("InlineFormatString") // It is easier to read as a whole.
    private static final String SCENARIO = """
            scenario: Tiny
            duration: 1s
            services:
              api:
                traffic: { arrivals: { poisson: %d/s } }
                work: { exponential: 1ms }
                servers: { count: 2 }
                balancer: { policy: %s }
            measure: { trials: 1 }
            """;

    @TempDir
    private Path folder;

    /** @param files 0 where the system does not list them */
    private record Use(long bytes, int threads, int files) {
        static Use now() {
            // The serial collector leaves megabytes of dead objects in place, except in every fourth collection.
            long bytes = Long.MAX_VALUE;
            for (int i = 0; i < 4; i++) {
                System.gc();
                bytes = Math.min(
                        bytes,
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            }
            String[] files = new File("/proc/self/fd").list();
            return new Use(
                    bytes, ManagementFactory.getThreadMXBean().getThreadCount(), files == null ? 0 : files.length);
        }

        /** The JVM itself starts a few threads and opens a few jars late. */
        void isLittleMoreThan(Use before, long mostBytes) {
            System.out.println(before + " became " + this);
            assertThat(bytes - before.bytes).as("bytes").isLessThan(mostBytes);
            assertThat(threads - before.threads).as("threads").isLessThan(4);
            assertThat(files - before.files).as("open files").isLessThan(4);
        }
    }

    private Path scenario(int rate, String policy) throws IOException {
        Path file = folder.resolve("tiny.yaml");
        Saves.save(file, String.format(Locale.ROOT, SCENARIO, rate, policy));
        return file;
    }

    @Test
    @Tag("simulation")
    void aFewBuildsOfAPlugInLeaveNothing() throws IOException {
        savePlugIn(1, 3);
    }

    @Test
    @Tag("long")
    void aHundredBuildsOfAPlugInLeaveNothing() throws IOException {
        savePlugIn(share(20), share(100));
    }

    @Test
    @Tag("long")
    void aThousandSavesOfAScenarioLeaveNothing() throws IOException {
        // Figures would take most of the time; the tests of plug-ins have them.
        Path file = scenario(100, "random");
        try (Saves saves = new Saves(file, "run", file, "--no-report", "--out", folder.resolve("run"))) {
            saves.answer();
            Use before = null;
            for (int save = 1; save <= share(1_000); save++) {
                boolean isWrong = save % 10 == 5;
                scenario(100 + save, isWrong ? "none" + save : "random");
                assertThat(saves.answer()).contains(isWrong ? "none" + save : "Since");
                before = save == share(100) ? Use.now() : before;
            }
            Use.now().isLittleMoreThan(before, 2 << 20);
        }
    }

    /** With less than a tenth, the warm-up would be too short. */
    private static int share(int count) {
        return FixedSeeds.ofLongSearch(count, count / 10);
    }

    private static String spread(boolean isEven) {
        return "\napi +" + (isEven ? "(49|50)\\." : "100\\b");
    }

    private void savePlugIn(int warmUp, int count) throws IOException {
        EditedPlugIn plugIn = new EditedPlugIn(folder);
        Path jar = folder.resolve("edited.jar");
        Saves.save(jar, plugIn.jar("right"));
        Path file = scenario(200, "edited");
        EditedPlugIn.LOADERS.clear();
        try (Saves saves = new Saves(file, "run", file, "--plugin", jar, "--out", folder.resolve("run"))) {
            assertThat(saves.answer()).containsPattern(spread(true));
            scenario(201, "edited");
            saves.answer();
            assertThat(EditedPlugIn.LOADERS).as("an unchanged plug-in stays").hasSize(1);

            Use before = null;
            for (int save = 1; save <= count; save++) {
                // Only the right version uses both servers, so a stale class or a stored trial would show.
                boolean isRight = save % 3 == 0;
                Saves.save(jar, plugIn.jar(isRight ? "right" : String.format(Locale.ROOT, "%05d", save)));
                assertThat(saves.answer()).containsPattern(spread(isRight));
                before = save == warmUp ? Use.now() : before;
            }
            assertThat(EditedPlugIn.LOADERS).hasSize(1 + count);
            HangGuard.await("the end of the old class loaders", () -> {
                System.gc();
                return EditedPlugIn.LOADERS.subList(0, count).stream().allMatch(loader -> loader.refersTo(null));
            });
            Use.now().isLittleMoreThan(before, 2 << 20);
        }
    }
}
