package dev.drydock.program.supervisor;

import dev.drydock.program.child.Launch;
import dev.drydock.program.child.Turn;
import java.util.Optional;
import java.util.OptionalLong;

/** One program and everything that controls it. Only one thread may ever use it, as {@code ptrace} demands. */
final class Tracer {
    private final ClockPage page = new ClockPage();
    private final Tasks tasks;
    private final Clocks clocks;
    private final Streams streams;
    private final Images images;
    private final Leftovers leftovers;
    private final Scheduler scheduler;
    private Optional<Turn.End> end = Optional.empty();

    Tracer(long seed, Watch watch) {
        Kernel kernel = new Kernel();
        Ptrace ptrace = new Ptrace();
        Noise noise = new Noise(seed);
        Ids ids = new Ids(noise);
        tasks = new Tasks(kernel, ptrace, ids, watch);
        clocks = new Clocks(noise, page);
        streams = new Streams(kernel);
        images = new Images(tasks, noise, page);
        leftovers = new Leftovers(tasks);
        Futexes futexes = new Futexes(clocks);
        Signals signals = new Signals(tasks, ptrace, ids, clocks);
        TimerFiles timers = new TimerFiles(kernel, tasks, clocks);
        Calls calls = new Calls(
                new TimeCalls(clocks),
                timers,
                futexes,
                new Polls(streams, clocks),
                new Transfers(kernel, clocks, noise, streams),
                signals,
                new ChildCalls(tasks, ids, clocks),
                new Hardware(noise, clocks),
                new SystemFiles(kernel, tasks, noise),
                leftovers);
        scheduler = new Scheduler(
                tasks, clocks, timers, streams, signals, futexes, calls, images, new CycleCounter(ptrace, clocks));
    }

    void start(Launch launch) {
        try {
            images.prepare(new Starter(tasks).start(launch, streams.open()));
        } catch (Ending ending) {
            finish(ending);
        }
    }

    Turn advance(long sinceBoot, long wallClock, Optional<String> line) {
        OptionalLong deadline = OptionalLong.empty();
        if (end.isEmpty()) {
            try {
                clocks.beginTurn(sinceBoot, wallClock);
                if (line.isPresent()) {
                    streams.give(line.get());
                }
                deadline = scheduler.settle(line.isPresent());
            } catch (Ending ending) {
                finish(ending);
            }
        }
        return new Turn(streams.output.take(end.isPresent()), streams.errors.take(end.isPresent()), deadline, end);
    }

    private void finish(Ending ending) {
        end = Optional.of(ending.end());
        close();
    }

    void close() {
        tasks.killAll();
        streams.close();
        page.close();
        leftovers.remove();
    }
}
