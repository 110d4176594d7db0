package dev.drydock.sim.service.server;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Gives tests of other packages access to the jobs of servers. */
public final class HeldJobs {
    private HeldJobs() {}

    /** Returns the jobs at servers among the first rows, up to this number. */
    public static List<Job> among(Jobs jobs, int most) {
        return IntStream.range(0, most)
                .mapToObj(jobs::at)
                .takeWhile(Objects::nonNull)
                .filter(job -> job.state != Job.AWAY)
                .toList();
    }

    /** Returns the remaining work at a server. */
    public static double work(SimServer server) {
        return server.work();
    }
}
