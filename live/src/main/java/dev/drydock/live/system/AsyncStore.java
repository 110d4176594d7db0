package dev.drydock.live.system;

import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.process.InternalErrors;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A store whose client does not block. */
interface AsyncStore extends StoreSystem {
    /** Returns a client of one node, which may not have started yet, for calls on this loop. */
    AsyncClient client(StorePlan plan, Address node, Loop loop);

    /** Serves plug-ins that wrap this store. */
    @Override
    default Client client(StorePlan plan, Address node) {
        Loop loop = new Loop(id(), InternalErrors::report);
        return new Blocking(client(plan, node, loop), loop);
    }

    /** Waits for each operation of a client. */
    record Blocking(AsyncClient client, Loop loop) implements Client {
        @Override
        public Optional<String> read(String key) throws IOException {
            return await(() -> client.read(key));
        }

        @Override
        public void write(String key, String value) throws IOException {
            await(() -> client.write(key, value));
        }

        @Override
        public boolean compareAndSet(String key, String expected, String value) throws IOException {
            return await(() -> client.compareAndSet(key, expected, value));
        }

        private <T> T await(Callable<CompletableFuture<? extends T>> call) throws IOException {
            try {
                return loop.call(call).join();
            } catch (CompletionException e) {
                throw AsyncClient.failure(e);
            }
        }
    }
}
