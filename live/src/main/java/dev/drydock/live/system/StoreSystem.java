package dev.drydock.live.system;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A replicated key-value store with a leader, which {@code drydock live --system} runs in place of a group's nodes. A
 * plug-in names its class in {@code META-INF/services}.
 */
public interface StoreSystem {
    /** Returns the word by which {@code --system} chooses it, which is also the name of its program in an image. */
    String id();

    /** Returns the value of {@code nodes.like} whose model predicts it; empty if there is none. */
    default Optional<String> preset() {
        return Optional.empty();
    }

    /** Returns the values that each key of {@code --system-option} can have, the default first. */
    default Map<String, List<String>> options() {
        return Map.of();
    }

    /** Returns true if any node answers reads from its own copy, so that clients read at the nearest. */
    default boolean readsLocally(StorePlan plan) {
        return false;
    }

    /**
     * Returns how its nodes are started and asked for their roles.
     *
     * @throws dev.drydock.protocol.InputException if it cannot have these settings
     */
    RealSystem nodes(StorePlan plan);

    /** Returns a client of one node, which may not have started yet. */
    Client client(StorePlan plan, Address node);

    /**
     * Operations on keys whose values are text. Methods block, and are called from many threads. They must not repeat a
     * write that may have taken effect. Any {@link IOException} other than {@link Refusal} means that the outcome is
     * unknown.
     */
    interface Client {
        /** Returns the value of a key; empty if it has none. */
        Optional<String> read(String key) throws IOException;

        /** Sets the value of a key, whether or not it has one. */
        void write(String key, String value) throws IOException;

        /** Sets the value of a key if it has the expected one. Returns true if it did. */
        boolean compareAndSet(String key, String expected, String value) throws IOException;
    }

    /** An operation has certainly had no effect, so it can be repeated. */
    final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        /** Creates a refusal with its reason. */
        public Refusal(String reason) {
            super(reason);
        }
    }
}
