package dev.drydock.course.grade.examine;

import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.course.grade.Check;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The student's protocols as one check sees them, and the laws for which it has had evidence. */
final class Bench {
    /** A few seconds' worth. A failure that needs a long log would otherwise be shortened for minutes. */
    private static final long SHORTENING_STEPS = 150_000;

    private final Examination.Job job;
    private final Examiner.Host host;
    private final Check check;
    private final List<ProtocolProvider<?, ?, ?>> providers;
    private final Guard guard;
    private final Set<String> evidence = ConcurrentHashMap.newKeySet();

    /** Counts the steps of all nodes. A check runs on one thread at a time. */
    private long steps;

    Bench(
            Examination.Job job,
            Examiner.Host host,
            Check check,
            List<ProtocolProvider<?, ?, ?>> providers,
            Guard guard) {
        this.job = job;
        this.host = host;
        this.check = check;
        this.providers = providers;
        this.guard = guard;
    }

    Examination.Job job() {
        return job;
    }

    Examiner.Host host() {
        return host;
    }

    Check check() {
        return check;
    }

    private void step() {
        steps++;
        guard.alive();
    }

    /** Returns when to stop shortening a failure. It counts steps from its first call on, so every machine gives the same script. */
    BooleanSupplier endOfShortening() {
        AtomicLong began = new AtomicLong(-1);
        return () -> {
            began.compareAndSet(-1, steps);
            return steps - began.get() > SHORTENING_STEPS;
        };
    }

    /** Names of the laws that have had something to check. */
    Set<String> evidence() {
        return evidence;
    }

    /** Returns the laws that the check names, but that have had nothing to check. */
    List<String> idleLaws() {
        return check.laws().stream().filter(law -> !evidence.contains(law)).toList();
    }

    /** Returns the error for what a {@link Review} cannot know without the student's classes. */
    InputException mistake(String what) {
        return new Misfit(what);
    }

    /** A check asks for something that the student's own provider lacks. */
    static final class Misfit extends InputException {
        private static final long serialVersionUID = 1;

        Misfit(String what) {
            super("The rubric does not fit this submission: " + what);
        }
    }

    /** @throws InputException if none of the providers has this name */
    static ProtocolProvider<?, ?, ?> named(String name, List<ProtocolProvider<?, ?, ?>> providers) {
        List<String> names = providers.stream().map(ProtocolProvider::name).toList();
        if (!names.contains(name)) {
            throw new InputException("no provider has the protocol '" + name + "'" + Nearest.hint(name, names));
        }
        return providers.get(names.indexOf(name));
    }

    /** Returns the error about a law that neither the provider nor the searches have. */
    static <O extends Record> Optional<String> unknownLaw(ProtocolProvider<?, ?, O> provider, String law) {
        List<String> known = new ArrayList<>(provider.invariants(provider.defaults()).stream()
                .map(Invariant::name)
                .toList());
        known.addAll(Group.CLIENT_LAWS);
        known.add(FairEnding.LAW);
        return known.contains(law)
                ? Optional.empty()
                : Optional.of(provider.name() + " has no invariant '" + law + "'" + Nearest.hint(law, known));
    }

    /** Returns the protocol of the rubric, with the options and laws of the check, for groups of these sizes. */
    ProtocolSpec<?, ?, ?> spec(List<Integer> sizes) {
        try {
            return spec(named(job.points().protocol(), providers), sizes);
        } catch (InputException wrong) {
            throw mistake(wrong.getMessage());
        }
    }

    private <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> spec(
            ProtocolProvider<S, M, O> provider, List<Integer> sizes) {
        ProtocolSpec<S, M, O> spec = GroupOptions.read(provider, sizes.getFirst(), check.options());
        for (String law : check.laws()) {
            unknownLaw(spec.provider(), law).ifPresent(error -> {
                throw new InputException(error);
            });
        }
        return new ProtocolSpec<>(
                new ExaminedProvider<>(spec.provider(), check.laws(), sizes, evidence, this::step), spec.options());
    }

    /** Returns what scenarios and scripts can name. Their steps are no evidence for a search. */
    Protocols protocols() {
        List<ProtocolProvider<?, ?, ?>> examined = new ArrayList<>();
        for (ProtocolProvider<?, ?, ?> provider : providers) {
            examined.add(new ExaminedProvider<>(
                    provider, check.laws(), List.of(), ConcurrentHashMap.newKeySet(), this::step));
        }
        return with(host.protocols(), examined);
    }

    static Protocols with(Protocols own, List<ProtocolProvider<?, ?, ?>> providers) {
        SortedMap<String, ProtocolProvider<?, ?, ?>> byName = new TreeMap<>(own.byName());
        providers.forEach(provider -> byName.put(provider.name(), provider));
        return new Protocols(
                byName,
                own.policies(),
                own.placements(),
                own.orchestrators(),
                own.parts(),
                own.measureProviders(),
                own.measures(),
                own.sections(),
                own.jars(),
                own.programs());
    }
}
