package dev.example.kraft;

import dev.drydock.protocol.guest.Host;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** The node's clocks. KRaft's timers use the time of day, so they notice when it jumps. */
record HostTime(Host host) implements Time {
    @Override
    public long milliseconds() {
        return TimeUnit.NANOSECONDS.toMillis(host.wallClock());
    }

    @Override
    public long nanoseconds() {
        return host.now();
    }

    @Override
    public void sleep(long ms) {
        throw new UnsupportedOperationException("a guest must not sleep");
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> until, long deadlineMs) {
        throw new UnsupportedOperationException("a guest must not wait");
    }
}
