package dev.drydock.live.system;

import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * The operations of a {@link StoreSystem.Client}, with the same rules for failures, but without a thread for each. They
 * are called on one loop, and may complete on any thread.
 */
public interface AsyncClient {
    /** Returns the value of a key; empty if it has none. */
    CompletableFuture<Optional<String>> read(String key);

    /** Sets the value of a key, whether or not it has one. */
    CompletableFuture<?> write(String key, String value);

    /** Sets the value of a key if it has the expected one. Returns true if it did. */
    CompletableFuture<Boolean> compareAndSet(String key, String expected, String value);

    /** Returns how many operations may be in progress at once. */
    default int maxCalls() {
        return 1_024;
    }

    /** Returns a client of one node. If the system has only a blocking one, that runs on these threads. */
    static AsyncClient of(StoreSystem system, StorePlan plan, Address node, Loop loop, Executor threads) {
        return system instanceof AsyncStore store
                ? store.client(plan, node, loop)
                : new ThreadedClient(system.client(plan, node), threads);
    }

    /**
     * Returns why an operation has failed.
     *
     * @throws CompletionException if the cause is a bug, and not the store or the network
     */
    static IOException failure(Throwable thrown) {
        return switch (thrown) {
            case CompletionException wrapped -> failure(wrapped.getCause());
            case UncheckedIOException wrapped -> wrapped.getCause();
            case IOException failure -> failure;
            default -> throw new CompletionException(thrown);
        };
    }
}
