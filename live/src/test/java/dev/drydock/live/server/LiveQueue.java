package dev.drydock.live.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.engine.World;
import dev.drydock.engine.server.Condition;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.balance.Ended;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queue of live servers, with a clock controlled by the test. */
final class LiveQueue implements ServerQueue, JobQueue.Listener {
    private static final double ROUNDING_NANOS = 20;

    private final World world;
    private final Diary diary;
    private final JobQueue station;
    private final Map<Job, Integer> tags = new HashMap<>();
    private final Map<Integer, Job> jobs = new HashMap<>();

    /**
     * @param streams prefix of the names of its random streams
     */
    LiveQueue(World world, Kind kind, long loadWindow, String streams, Diary diary) {
        this.world = world;
        this.diary = diary;
        ServerPart part = new ServerPart(
                "api",
                0,
                new Address("127.0.0.1", 9),
                kind.cores(),
                kind.speed(),
                kind.room(),
                kind.discipline(),
                ServerPart.Manner.SLEEP,
                ServerPart.PacePlan.STEADY,
                Delays.NONE,
                Optional.empty(),
                loadWindow,
                List.of(),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                CallsPlan.NONE);
        station = new JobQueue(
                world,
                part,
                new SleepingCores(world, kind.speed()),
                () -> kind.rules()
                        .map(rules -> rules.create(world.stream(streams + "/admission")))
                        .orElse(null),
                world.stream(streams + "/troubles"),
                this);
    }

    @Override
    public void arrive(int tag, long work, int priority, long deadline) {
        Job job = new Job(null, work, priority, deadline, true, world.now());
        tags.put(job, tag);
        jobs.put(tag, job);
        station.arrive(job);
    }

    @Override
    public void cancel(int tag) {
        Job job = jobs.remove(tag);
        if (job != null) {
            station.withdraw(job);
        }
    }

    @Override
    public void addWork(long work) {
        station.arrive(Job.cost((double) work, world.now()));
    }

    @Override
    public void pace(double share) {
        station.pace(share);
    }

    @Override
    public void condition(Condition condition) {
        station.condition(condition);
    }

    @Override
    public String totals() {
        return station.requests() + " here, " + station.taken() + " taken on, " + station.busyArea() + " worked, "
                + station.presentArea() + " waited and worked";
    }

    @Override
    public long backlog() {
        return station.backlogNanos();
    }

    @Override
    public void begun(Job job) {
        if (!job.isCost()) {
            diary.note(tags.get(job) + " begun after " + job.waited);
        }
    }

    @Override
    public void left(Job job, Ended ended) {
        if (ended == Ended.OK) {
            assertThat(job.offered)
                    .as("with an exact clock, no speed or fault is overhead")
                    .isCloseTo(job.size, within(ROUNDING_NANOS));
        }
        jobs.remove(tags.get(job));
        diary.note(tags.get(job) + " " + ended + ", " + (station.condition().speaks() ? station.load() : null));
        diary.note("wait of " + tags.get(job) + ": " + job.waited);
    }

    @Override
    public void idle() {
        diary.note("idle");
    }
}
