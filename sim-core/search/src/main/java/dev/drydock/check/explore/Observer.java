package dev.drydock.check.explore;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Group;
import java.util.ArrayList;
import java.util.List;

/** Laws that share one memory: usually one invariant, or the laws of clients. */
interface Observer<S> {

    /** An instance of the laws. */
    interface Instance<S> {
        /** Shows it something, and returns the name of the first law that is broken by it; otherwise null. */
        String see(Sight<S> sight);

        /** Returns all that it remembers. */
        Object memory();
    }

    /** The names of the laws. */
    List<String> names();

    /** Whether the laws must be shown something. */
    boolean looksAt(Sight<S> sight);

    /** Returns an instance that has seen nothing. */
    Instance<S> fresh();

    /** Whether something has changed that all instances share, so that one run would affect another. */
    default boolean remembersElsewhere() {
        return false;
    }

    /** The laws of clients. */
    record OfClients<S>(ClientStyle style) implements Observer<S> {
        @Override
        public List<String> names() {
            return Group.CLIENT_LAWS;
        }

        @Override
        public boolean looksAt(Sight<S> sight) {
            return sight instanceof Sight.OfClients<S>;
        }

        @Override
        public Instance<S> fresh() {
            List<String> broken = new ArrayList<>();
            ClientLaws laws = new ClientLaws((law, how) -> broken.add(law), style.isLog(), style.readsMayBeStale());
            return new Instance<>() {
                @Override
                public String see(Sight<S> sight) {
                    if (sight instanceof Sight.OfClients<S> ofClients) {
                        ofClients.call().accept(laws);
                    }
                    return broken.isEmpty() ? null : broken.getFirst();
                }

                @Override
                public Object memory() {
                    return laws;
                }
            };
        }
    }
}
