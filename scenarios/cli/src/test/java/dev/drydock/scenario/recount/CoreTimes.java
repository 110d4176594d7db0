package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.Fields.read;

import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.SimServers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Steps through a trial, and adds up which jobs have a core between each event and the next. */
final class CoreTimes {

    private CoreTimes() {}

    static void run(TrialRun run, RequestEvents events, Counted counted) {
        Object part = run.parts().stream()
                .filter(Services.class::isInstance)
                .findFirst()
                .orElseThrow();
        List<SimServers> servers = ((List<?>) read(part, "services"))
                .stream().map(each -> (SimServers) read(each, "servers")).toList();
        for (boolean more = true; more; ) {
            List<BiConsumer<Long, Long>> accounts = new ArrayList<>();
            for (int i = 0; i < servers.size(); i++) {
                look(servers.get(i), events.services.get(i), accounts);
            }
            long from = run.now();
            more = run.step();
            accounts.forEach(each -> each.accept(run.now() - from, counted.measured(from, run.now())));
        }
    }

    /** Adds what takes the time until the next event, and its measured part. */
    private static void look(SimServers model, RequestEvents.Service service, List<BiConsumer<Long, Long>> accounts) {

        List<Job> present = model.jobs()
                .all()
                .filter(job -> job.isAtServer() && !job.isLost())
                .toList();
        int[] running = new int[service.servers.size()];
        present.forEach(job -> running[job.server()] += hasCore(job) ? 1 : 0);
        for (Job job : present) {
            RequestEvents.Server server = service.servers.get(job.server());
            RequestEvents.Attempt attempt =
                    job.request >= Job.NOBODY ? service.attempts.get(job.row) : new RequestEvents.Attempt();
            double share = hasCore(job) ? Math.min(1, (double) server.cores / running[job.server()]) : 0;
            accounts.add((all, measured) -> {
                attempt.waited += (1 - share) * all;
                attempt.worked += share * measured;
                server.busy += share * measured;
            });
        }
    }

    private static boolean hasCore(Job job) {
        return List.of(read(job, "IN_SERVICE"), read(job, "CALLING")).contains(read(job, "state"));
    }
}
