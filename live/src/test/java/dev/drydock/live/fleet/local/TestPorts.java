package dev.drydock.live.fleet.local;

import dev.drydock.live.plan.Address;
import java.io.IOException;

/** Ports for tests, reserved until the tests' process ends. */
public final class TestPorts {
    private static final ReservedPorts RESERVED = new ReservedPorts();

    private TestPorts() {}

    /** Returns an address that refuses connections unless the test listens on it. */
    public static Address next() throws IOException {
        return RESERVED.next();
    }
}
