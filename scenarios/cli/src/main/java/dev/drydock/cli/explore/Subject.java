package dev.drydock.cli.explore;

import dev.drydock.check.explore.Sampling;
import dev.drydock.check.explore.Widening;
import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.scenario.failure.StoryGroups;
import dev.drydock.scenario.failure.Telling;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What is searched.
 *
 * @param options the words that chose the protocol's options
 */
record Subject<S, M extends Message, O extends Record>(
        ProtocolSpec<S, M, O> spec, List<String> options, List<Path> plugins, SearchBounds bounds) {
    static <S, M extends Message, O extends Record> Subject<S, M, O> of(
            ProtocolProvider<S, M, O> provider, List<String> options, List<Path> plugins, SearchBounds bounds) {
        if (!provider.administrable() && bounds.get(Bound.CHANGES) + bounds.get(Bound.SPARES) > 0) {
            throw new InputException(provider.name() + " cannot change its members; leave out --changes and --spares");
        }
        return new Subject<>(GroupOptions.read(provider, bounds.get(Bound.MEMBERS), options), options, plugins, bounds);
    }

    String name() {
        return spec.provider().name();
    }

    /** The protocol with its options, as they were typed. */
    String words() {
        return (name() + " " + String.join(" ", options)).strip();
    }

    Widening<S, M, O> widening() {
        return Widening.of(spec.provider(), spec.options()).from(bounds);
    }

    boolean hasClients() {
        return spec.provider().searchBounds().get(Bound.WRITES) > 0;
    }

    /** Returns the laws that do not apply to the protocol, with the reason; empty if all do. */
    List<String> lawsLeftOut() {
        List<String> laws = new ArrayList<>();
        if (hasClients() && !spec.provider().replicatesLog()) {
            laws.add(String.join(" and ", Group.LOG_LAWS) + " (the protocol is no log: replicatesLog() is false)");
        }
        if (spec.readsMayBeStale()) {
            laws.add(ClientLaws.READS + " (reads may be stale)");
        }
        return laws;
    }

    /** Returns the script of a failure. Below each command is what it does, which the player leaves out. */
    List<String> script(Failure failure) {
        return Telling.below(
                failure.script(name(), options),
                Telling.of(failure, new StoryGroups<>(spec).open(failure.members(), failure.spares())));
    }

    /** Prepares its random schedules, or its stress schedules. */
    Sampling sampling(Limits limits, long seed, boolean isStress, int jobs) {
        return isStress
                ? Sampling.stressing(spec.provider(), spec.options(), bounds, limits, seed, jobs)
                : new Sampling(spec.provider(), spec.options(), bounds, limits, seed, jobs);
    }
}
