package dev.drydock.spark;

import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A plug-in that picks servers in turn. On a worker it holds a trial until the test lets it go on, and reports from
 * where its code was loaded.
 */
public final class GatedPolicy implements PolicyProvider<GatedPolicy.Options> {
    /** The variable of the environment that names the file which the held trial writes. */
    static final String GATE = "TEST_GATE";

    private static final int HELD_TRIAL = 3;
    private static final AtomicInteger TRIALS = new AtomicInteger();

    public record Options(
            @About("Whether to throw an exception.") boolean broken) {}

    @Override
    public String name() {
        return "gated";
    }

    @Override
    public String summary() {
        return "The first two servers in turn.";
    }

    @Override
    public String source() {
        return "A test.";
    }

    @Override
    public Options defaults() {
        return new Options(false);
    }

    @Override
    public Policy create(Options options, Setup setup) {
        return new InTurn(options.broken());
    }

    private static final class InTurn implements Policy {
        private final boolean broken;
        private int picks;

        InTurn(boolean broken) {
            this.broken = broken;
        }

        @Override
        public void servers(Servers servers, long now) {}

        @Override
        public int pick(Request request, Context context) {
            if (broken) {
                throw new ArithmeticException("as asked");
            }
            if (picks == 0 && TRIALS.incrementAndGet() == HELD_TRIAL && System.getenv(GATE) != null) {
                hold(Path.of(System.getenv(GATE)));
            }
            return picks++ % 2;
        }
    }

    /** Writes the file, and waits until it is deleted. */
    private static void hold(Path gate) {
        try {
            Path draft = Files.write(Path.of(gate + ".new"), List.of(place(Policy.class), place(GatedPolicy.class)));
            Files.move(draft, gate);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        while (Files.exists(gate)) {
            LockSupport.parkNanos(20_000_000);
        }
    }

    private static String place(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }
}
