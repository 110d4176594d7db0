package dev.drydock.live.program;

import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.FleetProcessSpec;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.fleet.ResourceSample;
import dev.drydock.live.fleet.local.LocalFleet;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.process.Events;
import dev.drydock.live.service.HangGuard;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs the processes of a run as threads of this JVM, where they start at once and share compiled code. */
public final class ThreadFleet implements ProcessFleet {
    private final LocalFleet local = new LocalFleet(List.of(), note -> {});
    private final List<FleetProcess> threads = new CopyOnWriteArrayList<>();
    private final Predicate<String> real;

    /** @param real selects by name those that must be real processes, because a fault kills or freezes them */
    public ThreadFleet(Predicate<String> real) {
        this.real = real;
    }

    @Override
    public Capabilities capabilities() {
        return local.capabilities();
    }

    @Override
    public void open(String run) {
        local.open(run);
    }

    @Override
    public Address address(int index, Port port) {
        return local.address(index, port);
    }

    @Override
    public String folder(int index) {
        return local.folder(index);
    }

    @Override
    public FleetProcess create(FleetProcessSpec spec) {
        if (real.test(spec.name())) {
            return local.create(spec);
        }
        FleetProcess process = new InThread(Plans.json().readValue(Plans.write(spec.plan()), ProcessPlan.class));
        threads.add(process);
        return process;
    }

    @Override
    public void close() {
        threads.forEach(FleetProcess::kill);
        local.close();
    }

    private static final class InThread implements FleetProcess {
        private final ProcessPlan plan;
        private final Thread thread;
        private Consumer<String> lines;

        InThread(ProcessPlan plan) {
            this.plan = plan;
            // Events writes each line in one piece.
            PrintStream out = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) {
                @Override
                public void write(byte[] line, int from, int length) {
                    lines.accept(new String(line, from, length - 1, StandardCharsets.UTF_8));
                }
            };
            thread = Thread.ofPlatform()
                    .daemon()
                    .unstarted(new FutureTask<>(() -> Main.run(plan, new Events(plan.name(), out))));
        }

        @Override
        public String name() {
            return plan.name();
        }

        @Override
        public void start() {
            thread.start();
        }

        @Override
        public void kill() {
            thread.interrupt();
            try {
                thread.join(HangGuard.DURATION.toMillis());
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void pause() {
            throw new AssertionError(name() + " must be a real process to be frozen");
        }

        @Override
        public void unpause() {
            pause();
        }

        @Override
        public void limitProcessors(double processors) {
            throw new AssertionError(name() + " must be a container to be limited");
        }

        @Override
        public boolean isRunning() {
            return thread.isAlive();
        }

        @Override
        public OptionalInt exitCode() {
            return OptionalInt.empty();
        }

        @Override
        public boolean isKilledForMemory() {
            return false;
        }

        @Override
        public ResourceSample sample() {
            return ResourceSample.NOTHING;
        }

        @Override
        public void follow(Consumer<String> to) {
            lines = to;
        }

        @Override
        public List<String> lastErrors() {
            return List.of();
        }

        @Override
        public void awaitLines() {}
    }
}
