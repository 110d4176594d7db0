package dev.drydock.live.conduct;

import dev.drydock.live.conduct.RunPlan.Group;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.system.SystemProcess;
import dev.drydock.record.course.LeaderPatience;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Takes the started processes of a run to the point at which its load can begin. */
record RunUp(
        RunPlan plan,
        List<String> nodes,
        Processes processes,
        CounterLog counting,
        Generators generators,
        Control control,
        Optional<RegistryRun> registry,
        Consumer<String> progress) {
    static final long READY_PATIENCE = 180_000_000_000L;

    /** The time in which all processes learn when to begin. */
    static final long LEAD = 500_000_000L;

    /** Returns the version of the real store, registry or proxy; empty if there is none. */
    String await() throws InterruptedException {
        long until = System.nanoTime() + READY_PATIENCE;
        for (String name : processes.names()) {
            if (!processes.awaitReady(name, until)) {
                throw new FleetException(whyNotReady(name));
            }
            processes.commands().catchUp(name);
        }
        if (!plan.tenancy().tenants().isEmpty()) {
            progress.accept("warming up, then setting the limits of the containers");
            plan.tenancy().moveIn(plan.members(), processes, control);
            counting.read();
        }
        if (registry.isPresent()) {
            registry.get().settle(System.nanoTime() + READY_PATIENCE, progress);
        } else if (plan.members().getFirst().part() instanceof SystemPart part
                && part.system() instanceof StorePlan store) {
            awaitStore(store);
        } else if (plan.group().filter(Group::electsFirst).isPresent()) {
            elect();
        }
        return plan.members().stream()
                .filter(member -> member.part() instanceof SystemPart || member.part() instanceof ProxyPart)
                .findFirst()
                .map(real -> processes.commands().send(real.name(), SystemProcess.VERSION, null))
                .map(answer -> answer.path("version").asString(""))
                .orElse("");
    }

    /** Starts the protocol of the nodes ahead of the load, and waits for a leader. The run goes on without one, too. */
    private void elect() throws InterruptedException {
        long start = System.nanoTime() + LEAD;
        begin(nodes, start);
        if (comesTrue(start + LeaderPatience.nanos(false), () -> processes.hasRoles(nodes))) {
            comesTrue(start + LeaderPatience.nanos(true), () -> processes.leader(nodes) != null);
        }
        linger();
        Optional.ofNullable(processes.leader(nodes))
                .ifPresent(leader -> generators.tellLeader(nodes.indexOf(leader) + 1));
        // What the election has cost is no part of the trial.
        counting.read();
    }

    private boolean comesTrue(long until, BooleanSupplier condition) throws InterruptedException {
        return new Settling(processes, nodes, "the group", until).comesTrue(condition);
    }

    private void awaitStore(StorePlan store) throws InterruptedException {
        progress.accept("waiting until " + store.name() + " has a leader");
        new Settling(processes, nodes, store.name(), System.nanoTime() + READY_PATIENCE + 4 * store.timeoutNanos())
                .awaitLeader();
        generators.warmUp();
        linger();
    }

    private void linger() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(plan.group().map(Group::lingerNanos).orElse(0L));
    }

    String whyNotReady(String name) {
        String sentence = name + " did not get ready in time";
        List<String> words = processes.container(name).lastErrors();
        return words.isEmpty() ? sentence : sentence + "; its last output: " + words.getLast();
    }

    void begin(List<String> names, long start) {
        names.forEach(
                name -> processes.commands().begin(name, start, plan.window().intervalNanos()));
    }
}
