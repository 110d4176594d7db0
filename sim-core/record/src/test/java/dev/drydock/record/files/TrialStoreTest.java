package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialStoreTest {
    private static final int TRIALS = 4;

    @TempDir
    private Path folder;

    private static TrialKey key(int number) {
        return new TrialKey(-7, number);
    }

    /** Contains the mark of a frame, as compressed bytes may. */
    private static byte[] content(int number) {
        return ("trial DDT1 " + number).getBytes(StandardCharsets.UTF_8);
    }

    private TrialStore open() {
        RunFolder run = new RunFolder(folder.resolve("run"));
        return new TrialStore(run, "run", new TrialFiles(run).all());
    }

    private Path stored() {
        try (TrialStore store = open()) {
            IntStream.rangeClosed(1, TRIALS).forEach(number -> store.put(key(number), content(number)));
        }
        return new TrialFiles(new RunFolder(folder.resolve("run"))).all().getFirst();
    }

    private List<Integer> found() {
        try (TrialStore store = open()) {
            List<Integer> found = IntStream.rangeClosed(1, TRIALS)
                    .filter(number -> store.fileOf(key(number)).isPresent())
                    .boxed()
                    .toList();
            found.forEach(number -> assertThat(store.get(key(number))).isEqualTo(content(number)));
            return found;
        }
    }

    @Test
    void aFileThatIsCutOffAnywhereKeepsItsWholeTrials() throws IOException {
        Path file = stored();
        byte[] whole = Files.readAllBytes(file);

        for (int length = 0; length <= whole.length; length++) {
            List<Integer> complete = IntStream.rangeClosed(1, length / (whole.length / TRIALS))
                    .boxed()
                    .toList();
            Files.write(file, Arrays.copyOf(whole, length));
            assertThat(found()).isEqualTo(complete);
        }
    }

    @Test
    void damageCostsOnlyTheTrialThatItHits() throws IOException {
        Path file = stored();
        byte[] whole = Files.readAllBytes(file);

        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 0x40;
            Files.write(file, damaged);
            assertThat(found()).hasSize(TRIALS - 1).doesNotContain(at / (whole.length / TRIALS) + 1);
        }
    }

    @Test
    void trialsBehindPagesThatAPowerCutLeftEmptyAreFound() throws IOException {
        Path file = stored();
        byte[] whole = Files.readAllBytes(file);

        for (int zeros = 65_533; zeros < 65_540; zeros++) {
            Files.write(
                    file,
                    ByteBuffer.allocate(zeros + whole.length + 4_096)
                            .put(zeros, whole)
                            .array());
            assertThat(found()).hasSize(TRIALS);
        }
    }

    @Test
    void aTrialIsStoredOnce() {
        stored();
        try (TrialStore store = open()) {
            assertThat(store.put(key(1), content(9))).isFalse();
            assertThat(store.put(key(100_000), content(9))).isTrue();
            assertThat(store.put(key(100_000), content(8))).isFalse();
            assertThat(store.get(key(100_000))).isEqualTo(content(9));
            assertThat(store.fileOf(key(100_001))).isEmpty();
            assertThat(store.fileOf(new TrialKey(7, 1))).isEmpty();
        }
    }

    @Test
    void moreFilesThanItKeepsOpenAreRead() throws IOException {
        List<Path> files = new ArrayList<>();
        for (int number = 1; number <= 210; number++) {
            files.add(Files.write(folder.resolve("f" + number), TrialFrame.encode(key(number), content(number))));
        }
        try (TrialStore store = new TrialStore(new RunFolder(folder), "run", files)) {
            assertThat(store.get(key(209))).isEqualTo(content(209));
            Files.write(files.getLast(), TrialFrame.encode(key(1), content(1)));
            assertThatThrownBy(() -> store.get(key(210))).hasMessageContaining("it was changed during the run");
        }
    }

    @Test
    void unfinishedFilesAreOnlyDeletedIfACompleteOneHasAllTheirTrials() {
        Path file = stored();
        try (TrialStore store = open()) {
            assertThat(store.dropUnfinished(Map.of(-7L, TRIALS - 1), any -> true))
                    .isTrue();
            assertThat(store.dropUnfinished(Map.of(8L, TRIALS), any -> true)).isTrue();
            assertThat(file).exists();
            assertThat(store.dropUnfinished(Map.of(-7L, TRIALS), any -> true)).isFalse();
        }
        assertThat(folder.resolve("run")).isEmptyDirectory();
    }

    @Test
    void aStoreWithoutATrialLeavesNothing() {
        try (TrialStore store = open()) {
            assertThat(store.scratch().get(store.scratch().put(new long[] {1, -2}), 2))
                    .containsExactly(1, -2);
        }
        assertThat(folder).isEmptyDirectory();
    }
}
