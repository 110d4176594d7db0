package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.Reuse;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.record.files.TrialFiles;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random sequences of runs, shards, merges, restarts, changed inputs and full disks in one folder. Each command that has
 * results ends in the files of a fresh run, or in a refusal that has a reason.
 */
class StoredSequencesTest {
    private static final int SHARDS = 2;

    @TempDir
    private Path folder;

    private TunedStudy study;
    private final Map<Inputs, Path> fresh = new HashMap<>();
    private int reusing;
    private int merged;
    private int refused;
    private int stopped;

    /** All that decides the results; each number is one of a few, so that earlier states come back. */
    private record Inputs(int rate, int work, List<Integer> jars, int hidden, int trials) {}

    @BeforeEach
    void writeStudy() throws IOException {
        study = new TunedStudy(folder);
    }

    @Test
    @Tag("simulation")
    void endAsAFreshRunDoesOrInARefusal() throws Exception {
        play(1, 3, false);
    }

    @Test
    @Tag("process")
    @EnabledOnOs(OS.LINUX)
    void alsoIfAWriteIsRefused() throws Exception {
        play(101, 2, true);

        assertThat(stopped).as("commands that a full disk has stopped").isPositive();
    }

    @Test
    @Tag("long")
    @EnabledOnOs(OS.LINUX)
    void alsoInManyMoreSequences() throws Exception {
        // The first sequence alone has a merge and a refusal.
        play(104, FixedSeeds.ofLongSearch(6), true);
    }

    private void play(int firstSeed, int sequences, boolean realDisk) throws Exception {
        for (int seed = firstSeed; seed < firstSeed + sequences; seed++) {
            Sequence sequence = new Sequence(seed, realDisk);
            try {
                for (int step = 0; step < 16; step++) {
                    sequence.step();
                }
                sequence.run();
            } catch (AssertionError failed) {
                throw new AssertionError("seed " + seed + ", after " + sequence.steps, failed);
            }
        }
        assertThat(List.of(reusing, merged, refused))
                .as("runs that took stored trials, merges and refusals")
                .doesNotContain(0);
    }

    private final class Sequence {
        private final SplittableRandom random;
        private final boolean realDisk;
        private final String out;
        private final List<String> steps = new ArrayList<>();

        /** The inputs of each shard that is known to be whole. */
        private final Map<Integer, Inputs> shards = new HashMap<>();

        private Inputs now;

        /** Those of the last command, if it has left a complete run. */
        private Inputs complete;

        Sequence(int seed, boolean realDisk) throws IOException {
            this.random = new SplittableRandom(seed);
            this.realDisk = realDisk;
            this.out = "study" + seed;
            set(new Inputs(60, 8, List.of(0, 3), 1, 4));
        }

        private void set(Inputs inputs) throws IOException {
            now = inputs;
            steps.add(inputs.toString());
            study.rate(inputs.rate());
            study.work(inputs.work());
            study.hide(TunedStudy.PLAIN, inputs.hidden());
        }

        void step() throws Exception {
            switch (random.nextInt(9)) {
                case 0, 1 -> run();
                case 2 -> restart();
                case 3 -> shard(1 + random.nextInt(SHARDS));
                case 4 -> merge();
                case 5 -> {
                    shard(1);
                    if (random.nextBoolean()) {
                        change();
                    }
                    shard(2);
                    merge();
                }
                case 6 -> fillDisk();
                default -> {
                    change();
                    if (random.nextBoolean()) {
                        run();
                    }
                }
            }
        }

        private void change() throws IOException {
            int what = random.nextInt(10);
            List<Integer> jars = switch (what) {
                case 2, 3 -> now.jars().reversed();
                case 4, 5 -> List.of((now.jars().getFirst() + 2) % 4, now.jars().getLast());
                default -> now.jars();
            };
            set(new Inputs(
                    what == 0 ? 130 - now.rate() : now.rate(),
                    what == 1 ? 20 - now.work() : now.work(),
                    jars,
                    what >= 6 && what <= 8 ? 4 - now.hidden() : now.hidden(),
                    what == 9 ? 10 - now.trials() : now.trials()));
        }

        private List<Path> jars() throws IOException {
            List<Path> jars = new ArrayList<>();
            for (int servers : now.jars()) {
                jars.add(study.jar(servers));
            }
            return jars;
        }

        private Done command(Object... options) throws IOException {
            steps.add("run " + Arrays.toString(options));
            return study.run(
                    out,
                    jars(),
                    Stream.concat(Stream.of("--trials", now.trials()), Stream.of(options))
                            .toArray());
        }

        void run() throws IOException {
            boolean isStored = now.equals(complete);
            Optional<Reuse> reuse = assertFresh(command());
            if (isStored) {
                assertThat(reuse.map(Reuse::trials)).contains(2L * now.trials());
            }
            reusing += reuse.isPresent() ? 1 : 0;
        }

        private void restart() throws IOException {
            assertThat(assertFresh(command("--restart"))).isEmpty();
            assertThat(files().all())
                    .as("shards of this run")
                    .noneMatch(file -> shards.entrySet().stream()
                            .anyMatch(shard -> shard.getValue().equals(now)
                                    && file.equals(files().shard(shard.getKey(), SHARDS))));
            shards.clear();
        }

        private void shard(int number) throws IOException {
            Object[] options = {"--shard", number + "/" + SHARDS, "--restart"};
            Done done = command(Arrays.copyOf(options, random.nextInt(4) == 0 ? 3 : 2));
            assertThat(done.status()).as(done.err()).isZero();
            shards.put(number, now);
            complete = null;
        }

        private void merge() throws IOException {
            Done done = command("--merge", folder.resolve(out));
            boolean fit = shards.size() == SHARDS && shards.values().stream().allMatch(now::equals);
            if (done.status() == Exit.WRONG_INPUT && !fit) {
                assertThat(done.err()).contains("--merge");
                refused++;
            } else {
                assertFresh(done);
                merged++;
            }
        }

        private void fillDisk() throws Exception {
            if (realDisk) {
                refuseWrites();
            } else {
                cutOff();
            }
            shards.clear();
            complete = null;
        }

        /** Runs with a limit on the size of files, which is a few trials, or all trials but not their record. */
        private void refuseWrites() throws Exception {
            String limit = Integer.toString(List.of(128, 130, 160).get(random.nextInt(3)));
            steps.add("run with ulimit -f " + limit);
            Done done = OwnProcess.run(
                    folder,
                    limit,
                    study.command(jars(), "--trials", random.nextBoolean() ? 20 : 80, "--out", folder.resolve(out)));
            assertThat(done.status()).as(done.err()).isIn(Exit.OK, Exit.ENVIRONMENT);
            if (done.status() == Exit.ENVIRONMENT) {
                assertThat(done.err()).contains("the finished trials are saved");
                stopped++;
            }
        }

        /** Leaves a file of trials as a full disk does. */
        private void cutOff() throws IOException {
            List<Path> all = files().all().stream()
                    .filter(file -> !file.getParent().endsWith(TrialFiles.UNFINISHED))
                    .toList();
            if (!all.isEmpty()) {
                Path file = all.get(random.nextInt(all.size()));
                byte[] bytes = Files.readAllBytes(file);
                steps.add("cut off " + file.getFileName());
                Files.write(file, Arrays.copyOf(bytes, (int) (bytes.length * random.nextDouble(0.2, 1))));
            }
        }

        private TrialFiles files() {
            return new TrialFiles(new RunFolder(folder.resolve(out)));
        }

        private Optional<Reuse> assertFresh(Done done) throws IOException {
            assertThat(done.status()).as(done.err()).isZero();
            if (!fresh.containsKey(now)) {
                String name = "fresh" + fresh.size();
                study.run(name, jars(), "--trials", now.trials());
                fresh.put(now, folder.resolve(name));
            }
            RunFiles.assertSameRun(folder.resolve(out), fresh.get(now));
            complete = now;
            return RunHead.of(files().folder()).orElseThrow().reused();
        }
    }
}
