package dev.drydock.regression.turns;

import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;

/** Runs the benchmarks of one build with JMH alone. */
public final class JmhRun {
    private JmhRun() {}

    /**
     * Runs JMH as if the user had started it directly. It uses the streams of this program, and ends with it.
     *
     * @param words JMH's command line
     * @return its exit status; 2 if there is no JMH or no benchmark on the class path, which is reported on standard
     *     error
     * @throws BrokenBenchmark if Java cannot be started
     */
    public static int run(Build build, BenchmarkJava java, List<String> words) {
        try (TemporaryFolder folder = new TemporaryFolder()) {
            TurnsClasses.copyTo(folder.path());
            List<String> command = new ArrayList<>(List.of(
                    java.program(),
                    "-cp",
                    TurnsClasses.classPath(folder.path(), build),
                    dev.drydock.turns.PlainJmh.class.getName()));
            command.addAll(words);
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
            return ChildProcess.tied(builder).waitFor();
        } catch (IOException e) {
            throw new BrokenBenchmark("cannot start JMH: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokenBenchmark("JMH was interrupted");
        }
    }
}
