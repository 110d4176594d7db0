package dev.drydock.regression.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class RecordingTest {
    @TempDir
    private Path folder;

    /** A program that is busy until a profiler must have seen it. */
    static final class Busy {
        private static final long CPU_NANOS = 300_000_000;
        private static volatile Object kept;

        private Busy() {}

        static void work() {
            kept = new int[1_000];
        }

        public static void main(String[] arguments) {
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            long end = threads.getCurrentThreadCpuTime() + CPU_NANOS;
            while (threads.getCurrentThreadCpuTime() < end) {
                for (int i = 0; i < 1_000; i++) {
                    work();
                }
            }
            System.exit(kept == null ? 1 : 0);
        }
    }

    @Test
    void readsWhereAnotherProcessWasBusy() throws IOException, InterruptedException {
        Recording recording = record(FlightRecorder.SEPARATE_METHODS);

        assertThat(recording.time()).anyMatch(RecordingTest::isInMain);
        assertThat(recording.insideJmh().time()).isEmpty();
    }

    @Test
    void readsWhatAnotherProcessAllocated() throws IOException, InterruptedException {
        assertThat(record(FlightRecorder.BYTES).bytes())
                .anyMatch(sample -> isInMain(sample) && sample.allocated().contains("["));
    }

    private Recording record(FlightRecorder recorder) throws IOException, InterruptedException {
        Path file = folder.resolve("a recording.jfr");
        Path log = folder.resolve("log");
        KnownCode known = KnownCode.around(RecordingTest.class.getPackageName(), Set.of());
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(recorder.options(known, file));
        command.addAll(List.of("-cp", Classes.folder().toString(), Busy.class.getName()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(log).content().isEmpty();
        return Recording.read(file);
    }

    private static boolean isInMain(Sample sample) {
        return sample.frames().contains(new Frame(Busy.class.getName(), "main"));
    }

    @Test
    void saysThatAFileIsNoRecording() throws IOException {
        Path file = Files.writeString(folder.resolve("old.jfr"), "");

        assertThatThrownBy(() -> Recording.read(file)).isInstanceOf(IOException.class);
    }
}
