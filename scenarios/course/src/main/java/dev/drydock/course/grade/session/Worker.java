package dev.drydock.course.grade.session;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.submission.StudentClasses;
import dev.drydock.course.grade.submission.Submission;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.files.FileTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/**
 * The child JVM of a {@link ChildExaminer}. It takes one request from each line of its standard input, and ends when that is
 * closed, which even {@code kill -9} of the parent does.
 */
public final class Worker {
    /** The request to build. Any other is the number of a check, its seed, and its saved script. */
    static final String BUILD = "build";
    /** Stands for no seed, and for no script. */
    static final String NONE = "-";
    /** The file that a child creates in its folder once it is ready. */
    static final String BEGUN = "begun";
    /** The exit status if the heap is too full for an answer. */
    static final int MEMORY_FULL = 97;

    private final Path folder;
    private final Examiner.Host host;
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();

    private Worker(Path folder, Examiner.Host host) {
        this.folder = folder;
        this.host = host;
    }

    /**
     * Serves the parent, and never returns.
     *
     * @param arguments of the process: its own folder, the rubric, the list of the submission's files, and the
     *     folder of classes
     */
    public static void serve(List<String> arguments, Examiner.Host host) {
        Worker worker = new Worker(Path.of(arguments.get(0)), host);
        InputStream in = System.in;
        Thread.ofPlatform().name("requests").start(() -> worker.listen(in));
        try {
            Points points = Points.read(Path.of(arguments.get(1)));
            Submission submission = Submission.read(points, Path.of(arguments.get(2)));
            worker.work(new Examination.Job(points, submission, Path.of(arguments.get(3))));
        } catch (OutOfMemoryError full) {
            Runtime.getRuntime().halt(MEMORY_FULL);
        } catch (IOException | InterruptedException | RuntimeException | Error problem) {
            worker.lastAnswer(Outcome.notChecked("The check ended with " + problem + "."));
            Runtime.getRuntime().halt(1);
        }
    }

    private void listen(InputStream in) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                requests.add(line);
            }
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            FileTree.remove(folder);
        } catch (IOException | RuntimeException parentIsGone) {
            // Nothing is left to report to.
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void work(Examination.Job job) throws IOException, InterruptedException {
        Examiner examiner = new Examiner(job, host);
        Files.createFile(folder.resolve(BEGUN));
        Runtime.getRuntime().addShutdownHook(new Thread(this::reportExit, "exit"));
        while (true) {
            String[] words = requests.take().split(" ", 3);
            // Anew each time, because a student's code may have closed or replaced them.
            PrintStream prints = new PrintStream(host.prints(), false, StandardCharsets.UTF_8);
            System.setOut(prints);
            System.setErr(prints);
            System.setIn(InputStream.nullInputStream());
            (words[0].equals(BUILD) ? build(examiner) : check(examiner, job.points(), words)).write(folder);
        }
    }

    private static Answer build(Examiner examiner) {
        try {
            return answer(examiner.build(), examiner);
        } catch (EnvironmentException lacking) {
            return new Answer(Outcome.notRun(lacking.getMessage()), Answer.Child.UNFIT);
        }
    }

    private static Answer check(Examiner examiner, Points points, String[] words) {
        Check check = points.checks().stream()
                .filter(each -> each.number().equals(words[0]))
                .findFirst()
                .orElseThrow();
        Outcome outcome = examiner.examine(
                check, given(words[1]).map(Long::valueOf), given(words[2]).map(Path::of));
        return answer(outcome, examiner);
    }

    private static Answer answer(Outcome outcome, Examiner examiner) {
        return new Answer(outcome, examiner.isSpent() ? Answer.Child.SPENT : Answer.Child.HEALTHY);
    }

    private static Optional<String> given(String word) {
        return Optional.of(word).filter(any -> !word.equals(NONE));
    }

    /** The thread that has called {@code System.exit} waits for this hook, so its stack shows the line. */
    private void reportExit() {
        Thread.getAllStackTraces().values().stream()
                .filter(frames ->
                        Stream.of(frames).anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown")))
                .flatMap(frames -> StudentClasses.place(frames).stream())
                .findFirst()
                .ifPresent(place -> lastAnswer(Outcome.failed("A step must not call System.exit, but one does at "
                        + place + ". Throw an exception instead to see the steps that lead there.")));
    }

    private void lastAnswer(Outcome outcome) {
        try {
            new Answer(outcome.withPrinted(host.prints().lastLines()), Answer.Child.SPENT).write(folder);
        } catch (IOException unwritable) {
            // The parent reports that the child has ended without an answer.
        }
    }
}
