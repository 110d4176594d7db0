package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcessSpec;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.process.ControlPort;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * Executes one run: creates and starts its processes, begins the load at a common time, injects the planned faults,
 * waits for the load to end, tests durability if the plan asks for it, and collects the results.
 */
public final class Conductor {
    private static final long SECOND = 1_000_000_000L;
    private static final long WATCHDOG = 20 * SECOND;

    private final ProcessFleet fleet;
    private final Consumer<String> progress;
    private final SecureRandom secrets = new SecureRandom();
    private final EarlyEnd end = new EarlyEnd();
    private final String run = newRun();

    /**
     * Creates the conductor of one run.
     *
     * @param progress receives progress messages of a few words
     */
    public Conductor(ProcessFleet fleet, Consumer<String> progress) {
        this.fleet = fleet;
        this.progress = progress;
    }

    /**
     * Prepares the run's network and addresses.
     *
     * @return the addresses of the processes
     * @throws FleetException when the engine fails
     * @throws CancellationException when the run was given up
     */
    public List<ProcessAddress> open(int processes) throws InterruptedException {
        end.require(() -> fleet.open(run));
        return fleet.addresses(processes);
    }

    /** Returns a random name for the run. */
    private String newRun() {
        byte[] bytes = new byte[4];
        secrets.nextBytes(bytes);
        return "d-" + HexFormat.of().formatHex(bytes);
    }

    /** Ends the run early, from another thread: the load ends now, and what was measured so far is collected. */
    public void stop() {
        end.stop();
    }

    /** Ends the run now, from another thread, without collecting anything. */
    public void giveUp() {
        end.giveUp();
    }

    /**
     * Executes the run at the addresses returned by {@link #open}.
     *
     * @throws FleetException when the engine fails, or processes do not get ready or end by themselves
     * @throws ProcessErrorException when a process has an internal error
     * @throws CancellationException when the run was stopped before the end of its warm-up, or given up
     */
    public RunResults run(RunPlan plan, Scraper scraper) throws InterruptedException {
        String token = secret();
        ProcessOutput output = new ProcessOutput();
        try (Control control = new Control(token);
                TenantMetrics metrics = new TenantMetrics(plan.tenancy())) {
            // Before the processes start, because Prometheus takes five seconds to notice new targets.
            scraper.watch(plan.members(), metrics.open(token), ControlPort.metricsToken(token));
            RunLog runLog = new RunLog();
            Processes processes = new Processes(output, control, runLog, end::fail);
            CounterLog counting = new CounterLog(processes, plan.members());
            try (ProcessWatch watch = new ProcessWatch(processes, counting, metrics::add)) {
                processes.onRole(watch::readCountersNow);
                end.require(() -> startAll(plan, token, processes));
                try (RunAccess access = RunAccess.open(run, plan.members(), token)) {
                    access.report(progress);
                    return new Execution(plan, processes, counting, watch, output, runLog, control, end, progress)
                            .execute(fleet::capabilities);
                }
            } catch (FleetException e) {
                processes.health().checkAllAlive();
                end.requireNoFailure();
                throw e;
            }
        }
    }

    private String secret() {
        byte[] bytes = new byte[32];
        secrets.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Creates and starts all processes. */
    void startAll(RunPlan plan, String token, Processes processes) throws InterruptedException {
        progress.accept("starting " + plan.members().size() + " processes");
        long watchdog = WATCHDOG + plan.window().graceNanos();
        for (int i = 0; i < plan.members().size(); i++) {
            Member member = plan.members().get(i);
            Address at = member.at().control();
            ProcessPlan process = new ProcessPlan(run, member.name(), token, at, watchdog, member.part(), true);
            Member.Limits limits = member.limits();
            requireNotInterrupted();
            processes.add(
                    fleet.create(new FleetProcessSpec(
                            i,
                            process,
                            limits.processors(),
                            limits.memoryBytes(),
                            limits.heapBytes(),
                            plan.programs(),
                            member.host())),
                    at,
                    limits.processors());
            if (member.part() instanceof SystemPart system && system.isNode()) {
                processes.programs().add(member.name());
            }
        }
        for (Member member : plan.members()) {
            requireNotInterrupted();
            processes.start(member.name());
        }
    }

    /** Checks for interruption between calls of the engine, which do not react to it. */
    private static void requireNotInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
