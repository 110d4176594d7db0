package dev.drydock.sim.service.queue.cause;

import dev.drydock.record.Cause;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Numbers the queues and exits at which the messages of one queue spend time or end. Its own plain end is number 0. */
final class Places {
    private final List<Place> all = new ArrayList<>();

    record Place(MessageCauses queue, Exit exit) {}

    Places(MessageCauses own) {
        all.add(new Place(own, Exit.PLAIN));
    }

    int number(MessageCauses queue, Exit exit) {
        for (int at = 0; at < all.size(); at++) {
            if (all.get(at).queue.equals(queue) && all.get(at).exit.equals(exit)) {
                return at;
            }
        }
        all.add(new Place(queue, exit));
        return all.size() - 1;
    }

    /** Returns a cause by the rules of the queue at a place, whose name it has if that is another queue. */
    Cause cause(int number, QueueRules own, BiFunction<QueueRules, Exit, Term> choice) {
        Place place = all.get(number);
        return Cause.of(
                place.queue.equals(all.getFirst().queue)
                        ? choice.apply(own, place.exit)
                        : MessageKind.ELSEWHERE.of(choice.apply(place.queue.rules(), place.exit), place.queue.name()));
    }
}
