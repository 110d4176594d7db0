package dev.drydock.scenario.failure;

import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Words;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.TimerName;
import dev.drydock.scenario.keys.ProtocolOptions;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Opens groups of a trial's protocol, whose transcripts show messages as the player does. */
public record StoryGroups<S, M extends Message, O extends Record>(ProtocolSpec<S, M, O> protocol, ClientStyle style)
        implements Reducer.Groups, Words<S, M> {

    /** Prepares the groups of a protocol. */
    public StoryGroups(ProtocolSpec<S, M, O> protocol) {
        this(protocol, ClientStyle.of(protocol.provider(), protocol.options()));
    }

    /** Returns the options that differ from the defaults, as a script has them. */
    List<String> options() {
        return ProtocolOptions.changed(protocol.provider(), protocol.options());
    }

    /**
     * Returns groups whose nodes take snapshots after two commands, where a trial may need thousands; empty if the protocol
     * has no such option, or refuses the value.
     */
    Optional<StoryGroups<S, M, O>> withEarlySnapshots() {
        List<String> options = new ArrayList<>(options());
        for (RecordComponent component : protocol.options().getClass().getRecordComponents()) {
            String name = component.getName();
            if (name.matches("(snapshot|checkpoint)(Every|Trailing)")) {
                options.removeIf(option -> option.startsWith(name + "="));
                options.add(name + (name.endsWith("Every") ? "=2" : "=0"));
            }
        }
        try {
            return Optional.of(ProtocolOptions.read(protocol.provider(), options))
                    .filter(early -> !early.equals(protocol.options()))
                    .map(early -> new StoryGroups<>(new ProtocolSpec<>(protocol.provider(), early)));
        } catch (InputException refused) {
            return Optional.empty();
        }
    }

    /** Searches random schedules, at most this number, for one that breaks a wanted law, until told to stop. */
    Optional<Failure> search(int members, int spares, int schedules, Predicate<String> wanted, BooleanSupplier stop) {
        GuidedSearch<S, M, O> search = new GuidedSearch<>(
                protocol.provider(), protocol.options(), Limits.of(members).withSpares(spares), 1);
        while (search.coverage().schedules() < schedules) {
            Optional<Failure> found = search.run(
                    schedules - search.coverage().schedules(),
                    tried -> stop.getAsBoolean(),
                    tasks -> tasks.forEach(Runnable::run));
            if (found.isEmpty() || wanted.test(found.get().law())) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public Group<S, M> open(int members, int spares) {
        protocol.provider().check(protocol.options(), members);
        Group<S, M> group = new Group<>(
                members, protocol.create(), protocol.provider().invariants(protocol.options()), this, style);
        for (int spare = 0; spare < spares; spare++) {
            group.addSpare();
        }
        return group;
    }

    @Override
    public Group<S, M> open(int members, List<String> options) {
        return open(members, 0);
    }

    @Override
    public List<? extends TimerName> timers() {
        return List.of();
    }

    @Override
    public String message(M message) {
        return protocol.provider().display().message(message);
    }

    @Override
    public String found(int writes, String last) {
        return last;
    }
}
