package dev.drydock.live.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Runs each operation of a plug-in's blocking client on a thread. */
public record ThreadedClient(StoreSystem.Client client, Executor threads) implements AsyncClient {
    /** A call that blocks. */
    @FunctionalInterface
    public interface Call<T> {
        /** Makes the call, and returns its result. */
        T make() throws IOException;
    }

    /** Makes a call on one of these threads. */
    public static <T> CompletableFuture<T> on(Executor threads, Call<T> call) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return call.make();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                threads);
    }

    @Override
    public CompletableFuture<Optional<String>> read(String key) {
        return on(threads, () -> client.read(key));
    }

    @Override
    public CompletableFuture<?> write(String key, String value) {
        return on(threads, () -> {
            client.write(key, value);
            return null;
        });
    }

    @Override
    public CompletableFuture<Boolean> compareAndSet(String key, String expected, String value) {
        return on(threads, () -> client.compareAndSet(key, expected, value));
    }

    @Override
    public int maxCalls() {
        return 128;
    }
}
