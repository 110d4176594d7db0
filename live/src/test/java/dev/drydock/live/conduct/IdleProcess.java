package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.ResourceSample;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** A process that reports to be ready when it is started, and otherwise does nothing. */
class IdleProcess implements FleetProcess {
    private final String name;
    private Consumer<String> lines;

    IdleProcess(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void start() {
        ready(System.nanoTime());
    }

    /** Reports that it is ready. */
    void ready(long nanos) {
        emit(nanos, LiveEvent.What.READY);
    }

    void emit(long nanos, LiveEvent.What what) {
        lines.accept(Plans.json().writeValueAsString(new LiveEvent(nanos, name, what, "", 0)));
    }

    @Override
    public void kill() {}

    @Override
    public void pause() {}

    @Override
    public void unpause() {}

    @Override
    public void limitProcessors(double processors) {}

    @Override
    public boolean isRunning() {
        return true;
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
