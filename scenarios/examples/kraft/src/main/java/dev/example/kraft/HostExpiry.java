package dev.example.kraft;

import dev.drydock.protocol.guest.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.raft.ExpirationService;

/** The timers that end KRaft's waits, such as a leader's for new records to answer a fetch with. */
record HostExpiry(Host host) implements ExpirationService {
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling cannot fail.
    public <T> CompletableFuture<T> failAfter(long timeoutMs) {
        var future = new CompletableFuture<T>();
        Host.Scheduled timer = host.schedule(
                TimeUnit.MILLISECONDS.toNanos(timeoutMs),
                () -> future.completeExceptionally(new TimeoutException("expired")));
        future.whenComplete((value, error) -> timer.cancel());
        return future;
    }
}
