package dev.drydock.live.server;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import java.util.LinkedHashMap;
import java.util.Map;

/** Cores that simulate work by letting time pass, unaffected by the machine's load. */
final class SleepingCores implements Cores {
    /** Leaves room to add the clock's reading. */
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

    private final World world;
    private final Map<Job, Sleep> sleeping = new LinkedHashMap<>();
    private double rate;

    private static final class Sleep {
        private final Timer timer;
        /** When the remaining work was last updated. */
        private long since;

        Sleep(Timer timer, long since) {
            this.timer = timer;
            this.since = since;
        }
    }

    SleepingCores(World world, double rate) {
        this.world = world;
        this.rate = rate;
    }

    @Override
    public void begin(Job job, Runnable done) {
        Timer timer = world.timer(() -> {
            sleeping.remove(job);
            job.work = 0;
            done.run();
        });
        sleeping.put(job, new Sleep(timer, job.begun));
        plan(job, timer);
    }

    /** Sets the timer for the end of a job. Cancels it while the server stands still. */
    private void plan(Job job, Timer timer) {
        if (rate > 0) {
            timer.arm(Math.min(LONGEST_NANOS, Math.round(job.work / rate)));
        } else {
            timer.cancel();
        }
    }

    @Override
    public void stop(Job job) {
        Sleep sleep = sleeping.remove(job);
        if (sleep != null) {
            sleep.timer.cancel();
        }
    }

    @Override
    public void rate(double next) {
        long now = world.now();
        double before = rate;
        rate = next;
        sleeping.forEach((job, sleep) -> {
            job.work = Math.max(0, job.work - Math.round((now - sleep.since) * before));
            sleep.since = now;
            plan(job, sleep.timer);
        });
    }

    @Override
    public double left(Job job) {
        Sleep sleep = sleeping.get(job);
        return sleep == null ? job.work : Math.max(0, job.work - (world.now() - sleep.since) * rate);
    }

    @Override
    public void close() {
        sleeping.values().forEach(sleep -> sleep.timer.cancel());
        sleeping.clear();
    }
}
