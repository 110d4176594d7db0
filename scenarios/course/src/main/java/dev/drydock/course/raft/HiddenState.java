package dev.drydock.course.raft;

import static dev.drydock.course.raft.Surroundings.FIXED;

import dev.drydock.course.raft.DecisionTrace.Decision;
import dev.drydock.jvm.rewrite.RestorableCode.Use;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ListText;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Finds out whether a student's decisions depend on a clock, on random numbers or on shared static fields. It repeats a {@link
 * DecisionTrace} with one of these let loose, so code that only prints them is not refused. A dependence that it misses cannot make
 * points vary, because the checks run in {@link Surroundings#FIXED}. This catches habits, and is no defence against an attacker.
 */
final class HiddenState {
    static final String USE_TIMERS = "Do the work in the handler itself, and later work in onTimeout";

    private static final int MOST_NAMED = 4;
    /** A number that is drawn only once, by a static initializer, may be the same with another seed. */
    private static final int SEEDS = 3;

    private final ClassLoader loader;
    private final Runnable onStep;
    private final List<Decision> usual;
    private final List<String> warnings = new ArrayList<>();

    private HiddenState(ClassLoader loader, Student student, Runnable onStep) {
        this.loader = loader;
        this.onStep = onStep;
        this.usual = DecisionTrace.of(student, onStep);
    }

    /**
     * Returns warnings about what is harmless, but may surprise the student.
     *
     * @throws InputException if a decision depends on hidden state; the message is for the student
     */
    static List<String> inspect(ClassLoader loader, Student student, Runnable onStep) {
        boolean hasStatics = !student.own().statics().isEmpty();
        if (!hasStatics && !student.code().needsProcess()) {
            return List.of();
        }
        HiddenState hidden = new HiddenState(loader, student, onStep);
        hidden.tryClock(student.code().lines(Use.CLOCK));
        hidden.tryRandom(student.code().lines(Use.RANDOM));
        if (hasStatics) {
            hidden.tryStatics();
        }
        return hidden.warnings;
    }

    private void tryClock(List<String> lines) {
        if (lines.isEmpty()) {
            return;
        }
        SplittableRandom random = new SplittableRandom(1);
        AtomicLong now = new AtomicLong();
        // From nanoseconds to a minute pass between two readings.
        LongSupplier clock = () -> now.addAndGet(random.nextLong(2L << random.nextInt(36)));
        differing(Student.in(loader, new Surroundings(clock, FIXED.seeds(), FIXED.isShared())))
                .ifPresent(handler -> {
                    throw new InputException("decisions must not depend on a clock, but those of " + handler
                            + " do. It is read at " + some(lines)
                            + ". The lab runs the timers: act whenever onTimeout is"
                            + " called, and count its calls to measure time");
                });
        warnings.add("The clock that is read at " + some(lines) + " is frozen in the lab.");
    }

    private void tryRandom(List<String> lines) {
        for (int seed = 1; seed <= SEEDS && !lines.isEmpty(); seed++) {
            LongSupplier seeds = new SplittableRandom(seed)::nextLong;
            differing(Student.in(loader, new Surroundings(FIXED.clock(), seeds, FIXED.isShared())))
                    .ifPresent(handler -> {
                        throw new InputException(
                                "decisions must not depend on random numbers without a seed, but those of "
                                        + handler + " do. They come from " + some(lines)
                                        + ". resetElectionTimer() draws the random"
                                        + " timeout for you; for other choices, add the field Random random = new Random(id)");
                    });
        }
    }

    private void tryStatics() {
        Student sharing = Student.in(loader, new Surroundings(FIXED.clock(), FIXED.seeds(), any -> true));
        Optional<String> handler = differing(sharing);
        List<Field> statics = sharing.own().statics();
        List<String> variables = statics.stream()
                .filter(field -> !Shape.isFinal(field) || sharing.own().hasChanged(field))
                .map(Shape::nameOf)
                .toList();
        if (handler.isPresent()) {
            List<Field> guilty = new ArrayList<>(statics);
            for (Field field : statics) {
                List<Field> others =
                        guilty.stream().filter(other -> !other.equals(field)).toList();
                if (!others.isEmpty()
                        && differing(Student.in(
                                        loader,
                                        new Surroundings(FIXED.clock(), FIXED.seeds(), names(others)::contains)))
                                .isPresent()) {
                    guilty.remove(field);
                }
            }
            throw new InputException(
                    "servers must not share a static field or keep it across a crash, but the decisions of "
                            + handler.get() + " depend on the static " + some(names(guilty)) + ". "
                            + (guilty.stream()
                                            .allMatch(
                                                    field -> RaftNode.class.isAssignableFrom(field.getDeclaringClass()))
                                    ? "Remove 'static', also from the methods that use it"
                                    : "Keep that data in a field of Raft that is not static")
                            + ". Only currentTerm, votedFor and log survive a crash");
        } else if (!variables.isEmpty()) {
            warnings.add("Each server has its own copy of the static " + some(variables) + ", and a crash resets it.");
        }
    }

    /** Returns the first handler that decides otherwise than usual. Until then, both schedules are the same. */
    private Optional<String> differing(Student student) {
        List<Decision> other = DecisionTrace.of(student, onStep);
        return IntStream.range(0, usual.size())
                .filter(place -> !usual.get(place).equals(other.get(place)))
                .mapToObj(place -> usual.get(place).handler())
                .findFirst();
    }

    private static List<String> names(List<Field> fields) {
        return fields.stream().map(Shape::nameOf).toList();
    }

    private static String some(List<String> all) {
        return ListText.first(all, MOST_NAMED, ", ");
    }
}
