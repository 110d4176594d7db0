package dev.drydock.course.grade.examine;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Inspecting;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.submission.Build;
import dev.drydock.course.grade.submission.StudentClasses;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/** Builds and checks a submission in this JVM. Each check gets the student's classes anew, so none depends on another. */
public final class Examiner implements Examination {
    /**
     * What the command line adds.
     *
     * @param protocols the built-in ones, which start programs if the user has consented
     * @param prints where the standard streams go
     */
    public record Host(Protocols protocols, Prints prints) {}

    private final Job job;
    private final Host host;
    private boolean spent;

    /** Creates an examiner that starts no programs and keeps no prints, for code that is trusted. */
    public Examiner(Job job) {
        this(job, new Host(Protocols.builtIn(), new Prints()));
    }

    public Examiner(Job job, Host host) {
        this.job = job;
        this.host = host;
    }

    /** Creates each protocol too, so that a class which its provider refuses is reported once, and not by every check. */
    @Override
    public Outcome build() {
        Outcome built = Build.run(job.points(), job.submission(), job.classes());
        if (!built.isPassed()) {
            return built;
        }
        AtomicReference<Outcome> known = new AtomicReference<>();
        Outcome created = guarded((providers, guard) -> {
            providers.forEach(Examiner::create);
            // A handler that loops or fills the heap from here on costs only the checks that reach it.
            if (providers.stream().anyMatch(Inspecting.class::isInstance)) {
                known.set(built);
                known.set(inspected(built, providers, guard));
            }
            return built;
        });
        if (known.get() != null) {
            return known.get();
        }
        return created.isPassed() ? built : Outcome.failed(created.reason()).withPrinted(created.printed());
    }

    private static Outcome inspected(Outcome built, List<ProtocolProvider<?, ?, ?>> providers, Guard guard) {
        StringBuilder reason = new StringBuilder(built.reason());
        try {
            for (ProtocolProvider<?, ?, ?> provider : providers) {
                if (provider instanceof Inspecting lab) {
                    lab.inspect(guard::alive)
                            .forEach(each -> reason.append("\nWarning: ").append(each));
                }
            }
        } catch (InputException refused) {
            return Outcome.failed(Guard.sentence(refused));
        }
        return built.withReason(reason.toString());
    }

    private static <O extends Record> void create(ProtocolProvider<?, ?, O> provider) {
        provider.create(provider.defaults());
    }

    @Override
    public Outcome examine(Check check, Optional<Long> seed, Optional<Path> saved) {
        return guarded((providers, guard) -> examine(new Bench(job, host, check, providers, guard), seed, saved));
    }

    private Outcome guarded(BiFunction<List<ProtocolProvider<?, ?, ?>>, Guard, Outcome> work) {
        host.prints().clear();
        Guard guard = new Guard();
        Outcome outcome = guard.run(() -> {
            if (job.submission().program().isPresent()) {
                return work.apply(List.of(), guard);
            }
            try (URLClassLoader loader = StudentClasses.loader(job.classes())) {
                List<ProtocolProvider<?, ?, ?>> providers = new ArrayList<>();
                for (ProtocolProvider<?, ?, ?> provider : ServiceLoader.load(ProtocolProvider.class, loader)) {
                    providers.add(provider);
                }
                return work.apply(providers, guard);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        spent |= guard.hasLeftDamage();
        return outcome.printed().isEmpty() ? outcome.withPrinted(host.prints().lastLines()) : outcome;
    }

    private static Outcome examine(Bench bench, Optional<Long> seed, Optional<Path> saved) {
        return switch (bench.check().method()) {
            case Method.Scenario scenario -> new ScenarioCheck(bench, seed).run(scenario);
            case Method.Script script -> Scripts.check(bench, script);
            case Method.Contract contract ->
                Contracts.check(bench.spec(bench.check().members()), bench, contract);
            case Method.Searches searches -> {
                Optional<Outcome> again = saved.flatMap(file -> Scripts.failingAgain(bench, file));
                // A search that fails tells the shortest story of today's code, and the same as without a saved script.
                Outcome found = new SearchCheck(bench, seed.orElse(1L)).run(searches);
                yield found.isPassed() ? again.orElse(found) : found;
            }
        };
    }

    /** Returns true if a thread of the student's may still run, or the heap was full. This JVM should then end. */
    public boolean isSpent() {
        return spent;
    }
}
