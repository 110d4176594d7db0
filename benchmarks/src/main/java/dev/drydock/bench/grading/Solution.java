package dev.drydock.bench.grading;

import dev.drydock.bench.grading.Results.Result;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.examine.Prints;
import dev.drydock.course.grade.session.ChildExaminer;
import dev.drydock.course.grade.session.Worker;
import dev.drydock.course.grade.submission.StudentClasses;
import dev.drydock.course.grade.submission.Submission;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.files.FileTree;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * A correct solution in the grader's child JVM, with the limits that students have. Each check loads the classes anew, so mutants
 * take turns in one warm JVM, until an endless loop makes the grader replace it.
 */
final class Solution implements AutoCloseable {
    /** This child lives long enough for the optimizing compiler to pay off. */
    private static final List<String> CHILD = List.of("-XX:TieredStopAtLevel=4", Solution.class.getName());

    private final Path folder;
    private final Path classes;
    private final Examination examination;

    Solution(Points points, Path folder) throws IOException {
        Submission submission = Submission.find(points, folder);
        this.folder = folder;
        this.classes = Files.createTempDirectory("drydock-mutants");
        this.examination = new ChildExaminer(new Examination.Job(points, submission, classes), CHILD);
    }

    /** Runs the child JVM. */
    public static void main(String[] arguments) {
        Worker.serve(List.of(arguments), new Examiner.Host(Protocols.builtIn(), new Prints()));
    }

    /** Compiles the solution, and returns it as a mutant without a change, named after its folder. */
    Mutant build() throws IOException {
        Outcome built = examination.build();
        if (!built.isPassed()) {
            throw new IllegalArgumentException(folder + " must build, but: " + built.reason());
        }
        byte[] compiled = Files.readAllBytes(classFile());
        return new Mutant(String.valueOf(folder.getFileName()), "no change", "", () -> compiled);
    }

    List<String> source() throws IOException {
        return Files.readAllLines(folder.resolve(Mutant.CLASS + ".java"));
    }

    /** Runs checks until one fails. What a check needs is ignored: if that does not pass, points are lost as well. */
    Result grade(Mutant mutant, List<Check> checks) throws IOException {
        Files.write(classFile(), mutant.bytes().get());
        try (URLClassLoader loader = StudentClasses.loader(classes)) {
            for (ProtocolProvider<?, ?, ?> provider : ServiceLoader.load(ProtocolProvider.class, loader)) {
                create(provider);
            }
        } catch (RuntimeException | LinkageError refused) {
            return new Result(Outcome.Status.NOT_RUN, "", refused.toString());
        }
        Result result = new Result(Outcome.Status.PASSED, "", "");
        for (Check check : checks) {
            Outcome outcome = examination.examine(check, Optional.empty(), Optional.empty());
            if (!outcome.isPassed()) {
                result = new Result(outcome.status(), check.name(), outcome.reason());
            }
            if (outcome.status() == Outcome.Status.FAILED) {
                break;
            }
        }
        return result;
    }

    private static <O extends Record> void create(ProtocolProvider<?, ?, O> provider) {
        provider.create(provider.defaults());
    }

    private Path classFile() {
        return classes.resolve(Mutant.CLASS + ".class");
    }

    @Override
    public void close() throws IOException {
        examination.close();
        FileTree.remove(classes);
    }
}
