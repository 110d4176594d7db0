package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.outcome.PlainTrial;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Real processes without load generators, whose faults follow a clock that the test moves. A busy machine cannot reorder them. */
public final class SteppedRun implements AutoCloseable {
    private static final String TOKEN = "a-token-of-enough-characters";

    private final Control control = new Control(TOKEN);
    private final RunLog log = new RunLog();
    private final ProcessOutput output = new ProcessOutput();
    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
    private final Processes processes = new Processes(output, control, log, failures::add);
    private final Simulation clock = new Simulation(1);
    private final RunPlan plan;
    private final long began;

    /** Starts the processes of a plan. */
    public SteppedRun(ProcessFleet fleet, int count, Function<List<ProcessAddress>, RunPlan> planner)
            throws InterruptedException {
        Conductor conductor = new Conductor(fleet, step -> {});
        RunPlan whole = planner.apply(conductor.open(count));
        plan = new RunPlan(
                whole.members().stream()
                        .filter(member -> member.kind() != Member.Kind.LOAD)
                        .toList(),
                whole.group(),
                whole.serverFaults(),
                new RunPlan.Window(1, 0, 5 * HangGuard.NANOS, 1),
                false,
                whole.streams(),
                Optional.empty(),
                Optional.empty(),
                Tenancy.NONE);
        conductor.startAll(plan, TOKEN, processes);
        for (String name : processes.names()) {
            assertThat(processes.awaitReady(name, System.nanoTime() + HangGuard.NANOS))
                    .isTrue();
            processes.commands().catchUp(name);
        }
        began = System.nanoTime();
        processes.names().forEach(name -> processes.commands().begin(name, began, HangGuard.NANOS));
        plan.group()
                .ifPresent(group ->
                        group.faults().start(clock, new LiveNodes(group, List.of(), processes, log, hit -> {}), log));
        plan.serverFaults()
                .forEach((service, faults) ->
                        faults.start(clock, new LiveServers(service, plan.members(), processes, log, hit -> {}), log));
    }

    /** Applies the faults up to this time, and checks that none was missed. */
    public void advanceTo(long nanos) {
        clock.runUntil(nanos);
        assertThat(failures).isEmpty();
        assertThat(log.missing()).as("%s", log.notes()).isEmpty();
    }

    /** Returns the addresses of the processes of a kind. */
    public List<ProcessAddress> addresses(Member.Kind kind) {
        return plan.members().stream()
                .filter(member -> member.kind() == kind)
                .map(Member::at)
                .toList();
    }

    /** Returns the record of the run so far. */
    public TrialRecord record() {
        List<String> nodes = plan.group().map(RunPlan.Group::names).orElse(List.of());
        Window window = new Window(0, System.nanoTime() - began, HangGuard.NANOS);
        return new PlainTrial(began, window, output.all(), log.actions())
                .ofNodes(nodes)
                .trial()
                .record();
    }

    @Override
    public void close() {
        control.close();
    }
}
