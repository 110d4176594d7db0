package dev.drydock.check.explore;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts the events of a failure, for the complete search that finds the shortest failure of its kind. */
public final class StoryBounds {
    private StoryBounds() {}

    /**
     * Returns the smallest world that has a failure's events; empty if no world has, as when they move clocks.
     *
     * @param own the protocol's bounds, which give the channels and the reductions
     */
    public static Optional<SearchBounds> of(Failure failure, SearchBounds own) {
        if (failure.events().stream().anyMatch(event -> event instanceof Action.JumpClock)) {
            return Optional.empty();
        }
        try {
            return Optional.of(counted(failure, own));
        } catch (InputException tooMany) {
            return Optional.empty();
        }
    }

    private static SearchBounds counted(Failure failure, SearchBounds own) {
        List<String> commands = failure.commands();
        List<ClientRequest> sent = failure.events().stream()
                .flatMap(event -> event instanceof Action.Ask ask ? Stream.of(ask.request()) : Stream.empty())
                .toList();
        List<ClientRequest> requests = sent.stream().distinct().toList();
        int swaps = count(commands, "cas");
        long keys = requests.stream()
                .map(ClientRequest::command)
                .filter(command -> !(command instanceof Administration))
                .map(Command::touches)
                .distinct()
                .count();
        int corruptions = count(commands, "corrupt");
        // Progress is checked only in a world with writes, and that of reads only in one with reads.
        boolean isStuck = failure.law().equals(FairEnding.LAW);
        int reads = failure.stuck() == Failure.Stuck.READS ? 1 : 0;
        // So is that of waiting clients only in one with retries.
        int retries = failure.stuck() == Failure.Stuck.RETRIES ? 1 : 0;
        int duplicates =
                own.get(Bound.DUPLICATES) == SearchBounds.ANY ? SearchBounds.ANY : count(commands, "duplicate-one");
        return own.with(Bound.MEMBERS, failure.members())
                .with(Bound.SPARES, failure.spares())
                .with(Bound.TERMS, SearchBounds.ANY)
                .with(Bound.DEPTH, SearchBounds.ANY)
                .with(Bound.WRITES, Math.max(isStuck || swaps > 0 ? 1 : 0, count(commands, "write")))
                .with(Bound.READS, Math.max(reads, count(commands, "read")))
                .with(Bound.CAS, swaps)
                .with(Bound.KEYS, (int) Math.max(1, keys))
                .with(Bound.RETRIES, Math.max(retries, sent.size() - requests.size()))
                .with(Bound.TIMEOUTS, count(commands, "timeout"))
                .with(Bound.CRASHES, Math.max(0, count(commands, "crash") - corruptions))
                .with(Bound.CORRUPTIONS, corruptions)
                .with(Bound.DUPLICATES, duplicates)
                .with(Bound.CHANGES, count(commands, "administer"))
                .with(
                        Switch.ONE_CLIENT,
                        requests.stream()
                                        .map(each -> each.id().session())
                                        .distinct()
                                        .count()
                                < requests.size())
                .with(Switch.SLOW_DISKS, failure.events().stream().anyMatch(StoryBounds::slowsDisks));
    }

    private static boolean slowsDisks(Event event) {
        return event instanceof Action.SlowDisks || event instanceof Event.SlowWrites;
    }

    private static int count(List<String> commands, String verb) {
        return (int)
                commands.stream().filter(each -> each.startsWith(verb + " ")).count();
    }
}
