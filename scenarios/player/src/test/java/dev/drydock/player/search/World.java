package dev.drydock.player.search;

import dev.drydock.check.explore.Explorer;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.List;
import java.util.Locale;

/** A protocol with options, and bounds: both as words, such as {@code raft preVote=false} and {@code writes=1 slow}. */
record World<S, M extends Message, O extends Record>(ProtocolSpec<S, M, O> spec, SearchBounds bounds) {

    static World<?, ?, ?> of(String protocol, String limits) {
        List<String> words = List.of(protocol.split(" "));
        SearchBounds bounds = SearchBounds.DEFAULTS;
        for (String limit : limits.split(" ", -1)) {
            String[] parts = limit.toUpperCase(Locale.ROOT).split("=", -1);
            bounds = limit.equals("slow")
                    ? bounds.with(Switch.SLOW_DISKS, true)
                    : bounds.with(Bound.valueOf(parts[0]), Integer.parseInt(parts[1]));
        }
        var provider = Protocols.builtIn().withExamples().get(words.getFirst());
        return new World<>(
                GroupOptions.read(provider, bounds.get(Bound.MEMBERS), words.subList(1, words.size())), bounds);
    }

    World<S, M, O> with(Switch which, boolean on) {
        return new World<>(spec, bounds.with(which, on));
    }

    Explorer<S, M> explorer() {
        return Explorer.of(spec.provider(), spec.options()).with(bounds);
    }

    /** Returns a group whose nodes are down. */
    Group<S, M> group() {
        return PlainGroups.open(
                bounds.get(Bound.MEMBERS), 0, spec.create(), spec.provider().invariants(), ClientStyle.LOG_OF_WORDS);
    }
}
