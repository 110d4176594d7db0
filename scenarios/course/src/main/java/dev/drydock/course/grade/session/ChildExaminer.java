package dev.drydock.course.grade.session;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.text.TimeText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * Builds and checks a submission in a child JVM, which is used for as long as it is healthy. No other submission ever runs in
 * it. That guards against accidents, and is no defence against an attacker: the child has the user's rights.
 */
public final class ChildExaminer implements Examination {
    /** A build gets at least this processor time, because the rubric sets its limit for checks. */
    private static final Duration BUILD = Duration.ofMinutes(1);

    private final Job job;
    private final List<String> main;
    private ChildJvm child;
    private boolean stopped;

    /** @param main the class whose {@code main} calls {@link Worker#serve}, and the arguments that it takes for itself */
    public ChildExaminer(Job job, List<String> main) {
        this.job = job;
        this.main = main;
    }

    @Override
    public Outcome build() {
        return ask(Worker.BUILD, budget().compareTo(BUILD) > 0 ? budget() : BUILD);
    }

    @Override
    public Outcome examine(Check check, Optional<Long> seed, Optional<Path> saved) {
        return ask(
                check.number() + " " + seed.map(String::valueOf).orElse(Worker.NONE) + " "
                        + saved.map(file -> file.toAbsolutePath().toString())
                                .filter(name -> name.lines().count() == 1)
                                .orElse(Worker.NONE),
                budget());
    }

    private Duration budget() {
        return Duration.ofNanos(job.points().budget().processorNanos());
    }

    /** A child that ends without a word may have been killed from outside, so the request gets a second one. */
    private Outcome ask(String request, Duration budget) {
        try {
            for (boolean isLast = false; ; isLast = true) {
                ChildJvm asked = child();
                Optional<Answer> answer = asked.ask(request, budget);
                if (answer.isEmpty() || answer.get().child() != Answer.Child.HEALTHY) {
                    close();
                }
                requireNotStopped();
                if (answer.isPresent() && answer.get().child() == Answer.Child.UNFIT) {
                    throw new EnvironmentException(answer.get().outcome().reason());
                } else if (answer.isPresent()) {
                    return answer.get().outcome();
                } else if (isLast
                        || asked.silence() == ChildJvm.Silence.OVER_BUDGET
                        || asked.silence() == ChildJvm.Silence.IDLE) {
                    return unanswered(asked, budget);
                }
            }
        } catch (IOException e) {
            throw new EnvironmentException("cannot run a JVM for the submission: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    private static Outcome unanswered(ChildJvm child, Duration budget) {
        return switch (child.silence()) {
            case OVER_BUDGET ->
                Outcome.notChecked("The check was stopped after " + TimeText.seconds(budget.toNanos())
                        + " of CPU time. Look for unnecessary work in each step.");
            case IDLE -> Outcome.notChecked("The check was stopped after a minute without activity.");
            case NOT_BEGUN ->
                throw new EnvironmentException("the JVM for the submission has ended with status " + child.status()
                        + " before any of its code ran; check the free memory, and 'memory' in the rubric");
            case ENDED ->
                Outcome.failed(
                        child.status() == Worker.MEMORY_FULL
                                ? "Your code ran out of memory. Look for a list or a map that grows without bound."
                                : "The JVM ended with status " + child.status()
                                        + ", twice. A step must not end it, for example with Runtime.halt.");
        };
    }

    private synchronized void requireNotStopped() {
        if (stopped) {
            throw new CancellationException();
        }
    }

    private synchronized ChildJvm child() throws IOException {
        requireNotStopped();
        if (child == null) {
            child = new ChildJvm(job, main);
        }
        return child;
    }

    /** Ends the child from another thread. The current request and all later ones throw a {@link CancellationException}. */
    @Override
    public synchronized void stop() {
        stopped = true;
        if (child != null) {
            child.kill();
        }
    }

    @Override
    public synchronized void close() {
        if (child != null) {
            child.close();
            child = null;
        }
    }
}
