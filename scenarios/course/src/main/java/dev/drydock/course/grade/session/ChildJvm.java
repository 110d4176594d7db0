package dev.drydock.course.grade.session;

import dev.drydock.course.grade.examine.Examination;
import dev.drydock.protocol.memory.ChildOptions;
import dev.drydock.record.files.FileTree;
import dev.drydock.scenario.library.JarFiles;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One process of a {@link Worker}, with a temporary folder of its own. */
final class ChildJvm implements AutoCloseable {
    private static final long TICK_MILLIS = 10;
    private static final int TICKS_IN_A_LOOK = 25;
    /** Without any use of the processor for this number of looks, a minute, the child is not merely slow. */
    private static final int IDLE_LOOKS = 240;

    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:MaxMetaspaceSize=128m",
            "-XX:MaxDirectMemorySize=32m",
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:-UsePerfData",
            // Checks are short, and on one core the better compiler takes as much time as it saves.
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-Djava.awt.headless=true",
            "-Duser.language=en");

    /** Options of this JVM that the child gets too. */
    private static final String INHERITED =
            "-XX:(SharedArchiveFile|AOTCache)=.*|-Ddrydock\\.(home|app|user\\.java\\.home)=.*";

    /** Why a request has no answer. */
    enum Silence {
        NOT_BEGUN,
        ENDED,
        OVER_BUDGET,
        IDLE
    }

    private final Path folder;
    private final Process process;
    private Silence silence = Silence.ENDED;

    /** @param main the class that calls {@link Worker#serve}, and the arguments that it takes for itself */
    ChildJvm(Examination.Job job, List<String> main) throws IOException {
        folder = Files.createTempDirectory("drydock-grade").toAbsolutePath();
        // What a student's code writes to a relative path ends up here.
        Path work = Files.createDirectory(folder.resolve("work"));
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(OPTIONS);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches(INHERITED))
                .forEach(command::add);
        command.add("-Xmx" + (job.points().budget().heapBytes() >> 20) + "m");
        command.add("-Djava.io.tmpdir=" + work);
        command.addAll(List.of("-cp", classPath()));
        command.addAll(main);
        Path files = folder.resolve("submission");
        job.submission().write(files);
        Stream.of(folder, job.points().file(), files, job.classes())
                .forEach(path -> command.add(path.toAbsolutePath().toString()));
        process = new ProcessBuilder(ChildOptions.fitted(command, System.getenv()))
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
    }

    private static String classPath() {
        return JarFiles.onClassPath().stream()
                .map(entry -> entry.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Sends a request and waits. The limit is on processor time, so a busy machine only takes longer.
     *
     * @return empty if there is no answer; {@link #silence} then says why
     */
    Optional<Answer> ask(String request, Duration budget) throws IOException, InterruptedException {
        Duration before = used();
        try {
            process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException ended) {
            // The loop below notices it.
        }
        Duration last = before;
        int idle = 0;
        for (long tick = 1; !Files.exists(Answer.in(folder)); tick++) {
            if (process.waitFor(TICK_MILLIS, TimeUnit.MILLISECONDS) && !Files.exists(Answer.in(folder))) {
                silence = Files.exists(folder.resolve(Worker.BEGUN)) ? Silence.ENDED : Silence.NOT_BEGUN;
                return Optional.empty();
            } else if (tick % TICKS_IN_A_LOOK == 0) {
                Duration now = used();
                // Some systems do not report the time of another process.
                idle = now.equals(last) && !now.isZero() ? idle + 1 : 0;
                last = now;
                if (now.minus(before).compareTo(budget) > 0 || idle > IDLE_LOOKS) {
                    silence = idle > IDLE_LOOKS ? Silence.IDLE : Silence.OVER_BUDGET;
                    return Optional.empty();
                }
            }
        }
        return Optional.of(Answer.take(folder));
    }

    /** Includes the processes that it has started, for as long as they run. */
    private Duration used() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    Silence silence() {
        return silence;
    }

    /** Returns the exit status of a child that has ended. */
    int status() {
        return process.exitValue();
    }

    /** Ends the process and those that it has started. Any thread may call it. */
    void kill() {
        List<ProcessHandle> started = process.descendants().toList();
        process.destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        kill();
        process.onExit().join();
        try {
            FileTree.remove(folder);
        } catch (IOException locked) {
            // It is in the system's temporary folder.
        }
    }
}
