package dev.drydock.live.conduct;

import dev.drydock.live.conduct.RunPlan.Group;
import dev.drydock.live.conduct.RunPlan.Window;
import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.load.CallLog;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.outcome.MachineUse;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.operator.Operator;
import dev.drydock.sim.operator.OperatorObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One run, from the moment its processes have been started. */
final class Execution {
    private static final long SECOND = 1_000_000_000L;

    private final Consumer<String> progress;
    private final EarlyEnd end;
    private final RunPlan plan;
    private final Processes processes;
    private final CounterLog counting;
    private final ProcessWatch watch;
    private final ProcessOutput output;
    private final Generators generators;
    private final CallingServers callers;
    private final Control control;
    private final List<String> nodes;
    private final RunLog logbook;
    private final Optional<RegistryRun> registry;
    private final RunUp runUp;
    private List<Unserved> unserved = List.of();
    private String version = "";
    private List<LiveRecord.Sampled> starts = List.of();
    /** Events up to the durability test, which is not part of the measured run. */
    private List<LiveEvent> events = List.of();

    private List<ControllerAction> actions = List.of();
    private final MachineLoad load = new MachineLoad();
    private OptionalLong stopped = OptionalLong.empty();
    private Map<String, LoadResults> results = Map.of();
    private Map<String, CallLog> calls = Map.of();

    Execution(
            RunPlan plan,
            Processes processes,
            CounterLog counting,
            ProcessWatch watch,
            ProcessOutput output,
            RunLog runLog,
            Control control,
            EarlyEnd end,
            Consumer<String> progress) {
        this.end = end;
        this.progress = progress;
        this.logbook = runLog;
        this.control = control;
        this.plan = plan;
        this.processes = processes;
        this.counting = counting;
        this.watch = watch;
        this.output = output;
        this.registry = plan.registry().map(each -> new RegistryRun(plan, each, processes));
        this.nodes = plan.group().map(Group::names).orElse(List.of());
        this.callers = new CallingServers(processes, plan.members());
        this.generators = new Generators(processes, control, runLog, plan.members());
        this.runUp = new RunUp(plan, nodes, processes, counting, generators, control, registry, progress);
    }

    RunResults execute(Supplier<Capabilities> engine) throws InterruptedException {
        end.require(() -> version = runUp.await());
        long start = System.nanoTime() + RunUp.LEAD;
        end.require(() -> runUp.begin(plan.members().stream().map(Member::name).toList(), start));
        end.require(() -> callers.begin(start));
        if (!end.goThrough(() -> runLoad(start))) {
            if (System.nanoTime() <= start + plan.window().warmupNanos()) {
                throw new CancellationException(
                        "the run was stopped during its warm-up, so there is nothing to report");
            }
            stopped = OptionalLong.of(generators.end());
        }
        counting.read();
        counting.close();
        registry.ifPresent(each -> unserved = each.unserved(logbook));
        events = output.all();
        actions = logbook.actions();
        starts = processes.starts();
        end.collect(() -> calls = callers.end(output));
        boolean proven = !plan.proof() || nodes.isEmpty() || end.goThrough(this::testDurability);
        if (!proven || stopped.isPresent()) {
            // Frees processors for the load generators, which still have to deliver their results.
            end.collect(() -> processes.inParallel(underLoad(), processes::end));
        }
        return results(start, engine);
    }

    /** Returns the names of all processes except the load generators. */
    private List<String> underLoad() {
        return plan.members().stream()
                .filter(member -> member.kind() != Member.Kind.LOAD)
                .map(Member::name)
                .toList();
    }

    /** Runs from the beginning of the load to the durability test. */
    private void runLoad(long start) throws InterruptedException {
        Window window = plan.window();
        progress.accept("running for " + window.durationNanos() / SECOND + " s");
        RunWorld world = new RunWorld(start, plan.streams());
        logbook.follow(world::instant);
        Optional<LiveNodes> liveNodes = plan.group()
                .map(group ->
                        new LiveNodes(group, generators.storeClients(), processes, logbook, counting::readBeforeFault));
        // First, so that a registry's leader is gone when a server crashes at the same instant.
        Optional<LiveOperator> operator =
                liveNodes.map(means -> start(plan.group().orElseThrow(), means, world));
        List<LiveServers> services = new ArrayList<>();
        // Not yet, because those at time 0 begin at once.
        world.timer(() -> plan.serverFaults().forEach((service, faults) -> {
                    services.add(
                            new LiveServers(service, plan.members(), processes, logbook, counting::readBeforeFault));
                    faults.start(world, services.getLast(), logbook);
                }))
                .arm(0);
        // Last, because it waits for every process, which would delay the faults of that instant.
        world.timer(this::endWarmup).arm(window.warmupNanos());
        world.runUntil(window.durationNanos());
        load.end();
        liveNodes.ifPresent(LiveNodes::endLoad);
        services.forEach(LiveServers::endLoad);
        if (operator.filter(one -> isRecovering(one.membership)).isPresent()) {
            logbook.log(start + window.durationNanos(), What.RECOVERING, "-", "");
        }
        plan.serverFaults().forEach((service, faults) -> {
            if (faults.passing() > 0 || isRestarting(service)) {
                logbook.log(start + window.durationNanos(), What.RECOVERING, "-", service);
            }
        });
        plan.group().ifPresent(group -> group.faults().missing().forEach(logbook::addMissing));
        plan.serverFaults().values().forEach(faults -> faults.tooLate().forEach(logbook::addMissing));
        operator.ifPresent(one -> one.missing().forEach(logbook::addMissing));
        counting.read();
        awaitLoad(world, window.durationNanos() + window.graceNanos());
        // Only the group is needed again. A server that thawed now would add operations to the trial.
        logbook.log(What.HEALING, "-", "");
        plan.group().ifPresent(group -> group.faults().heal());
        processes.inParallel(underLoad(), processes.health()::checkAnswers);
    }

    private boolean isRecovering(Membership membership) {
        return plan.group().orElseThrow().faults().open() > 0
                || membership.known().stream()
                        .filter(membership::includes)
                        .anyMatch(node -> processes.isAboutToRun(node.toString()));
    }

    private boolean isRestarting(String service) {
        return plan.members().stream()
                .filter(member -> member.part() instanceof ServerPart server
                        && server.service().equals(service))
                .anyMatch(server -> processes.isAboutToRun(server.name()));
    }

    private LiveOperator start(Group group, LiveNodes liveNodes, RunWorld world) {
        group.faults().start(world, liveNodes, logbook);
        LiveOperator operator = new LiveOperator(
                world, group.agenda(), liveNodes, observer(liveNodes), clients(group), group.operator(), control);
        operator.start();
        return operator;
    }

    private void endWarmup() {
        // First, because overloaded processes may answer only when the load is over.
        load.begin();
        counting.read();
        counting.forgetTimings();
    }

    /** Waits until the load generators have no operation in progress, at the latest until this time. */
    private void awaitLoad(RunWorld world, long latest) throws InterruptedException {
        while (world.now() < latest && !(generators.areIdle() && callers.areIdle())) {
            world.runUntil(Math.min(latest, world.now() + SECOND / 5));
        }
    }

    /** Records the operator's tasks, and informs the clients of changed members. */
    private OperatorObserver observer(LiveNodes group) {
        Membership membership = group.membership();
        return new OperatorObserver() {
            @Override
            public void asks(Administration command) {
                if (Operator.unseats(command, group.leader())) {
                    logbook.log(What.HANDOVER, "-", "");
                }
            }

            @Override
            public void asked(String what) {
                logbook.log(What.ASKED, "-", what);
                updateMembers(membership);
            }

            @Override
            public void answered(String what, TimelineEvent.Kind how, String why) {
                logbook.log(What.valueOf(how.name()), "-", why.isEmpty() ? what : what + ": " + why);
                updateMembers(membership);
            }

            @Override
            public void remarked(String text) {
                logbook.remarked(text);
            }
        };
    }

    private void updateMembers(Membership membership) {
        logbook.log(
                What.MEMBERS,
                "-",
                membership.possible().stream()
                        .map(members -> members.stream().map(NodeId::toString).collect(Collectors.joining(" ")))
                        .collect(Collectors.joining(",")));
        logbook.log(
                What.LEARNERS,
                "-",
                plan.group().orElseThrow().learners().stream()
                        .filter(membership::isLearner)
                        .map(NodeId::toString)
                        .collect(Collectors.joining(" ")));
        generators.updateMembers(membership);
    }

    /** Returns the client addresses of a group's nodes, ordered by node number. */
    private List<Address> clients(Group group) {
        Map<String, Address> clients = new HashMap<>();
        plan.members().forEach(member -> clients.put(member.name(), member.at().client()));
        return group.names().stream().map(clients::get).toList();
    }

    /** Kills all nodes at once, restarts them, and reads every key that was ever written. */
    private void testDurability() throws InterruptedException {
        progress.accept("testing durability: killing all nodes at once, then reading every key");
        processes.inParallel(nodes, node -> processes.kill(node, "all at once"));
        processes.startStopped(nodes);
        long until = System.nanoTime() + RunUp.READY_PATIENCE;
        for (String node : nodes) {
            if (!processes.awaitReady(node, until)) {
                logbook.addNote(runUp.whyNotReady(node) + ".");
            }
        }
        generators.readEverything(
                calls.values().stream().flatMap(CallLog::writtenKeys).distinct().toList());
    }

    private RunResults results(long start, Supplier<Capabilities> engine) throws InterruptedException {
        progress.accept("collecting results");
        end.collect(() -> results = generators.results());
        watch.close();
        end.collect(processes.health()::checkAllAlive);
        output.shortened()
                .forEach(name -> logbook.addNote(
                        name + " emitted too many events, so some of its remarks and traced steps are missing."));
        output.otherLines().forEach(line -> logbook.addNote("A process printed: " + line));
        List<LiveRecord.Sampled> sampled = new ArrayList<>(starts);
        sampled.addAll(counting.sampled());
        Capabilities capabilities = engine.get();
        LiveRecord live = new LiveRecord(
                capabilities.engine(), featureTexts(capabilities), sampled, usage(start), logbook.notes(), servers());
        Set<String> limited = new HashSet<>(processes.slowed());
        plan.tenancy().tenants().forEach(tenant -> limited.add(tenant.process()));
        MachineUse use = new MachineUse(load.busyShare(), limited);
        return new RunResults(
                start,
                events,
                actions,
                results,
                calls,
                counting.counted(),
                live,
                counting.overheads(),
                use,
                logbook.missing(),
                stopped,
                unserved,
                version,
                plan.tenancy()
                        .use(
                                watch.samples(),
                                start + plan.window().warmupNanos(),
                                Math.min(
                                        stopped.orElse(Long.MAX_VALUE),
                                        start + plan.window().durationNanos())));
    }

    private List<LiveRecord.Server> servers() {
        List<LiveRecord.Server> servers = new ArrayList<>();
        for (Member member : plan.members()) {
            if (member.kind() == Member.Kind.SERVER && member.part() instanceof ServerPart part) {
                servers.add(new LiveRecord.Server(
                        member.name(),
                        part.service(),
                        "s" + (part.number() + 1),
                        part.cores(),
                        part.manner() != ServerPart.Manner.SLEEP));
            }
        }
        return servers;
    }

    private static List<String> featureTexts(Capabilities capabilities) {
        return capabilities.features().stream()
                .map(feature -> feature.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + (feature.works() ? ": " : " does not work: ")
                        + feature.detail())
                .toList();
    }

    private List<LiveRecord.Usage> usage(long start) {
        return watch.samples().stream()
                .map(sample -> new LiveRecord.Usage(
                        sample.used().timeNanos() - start,
                        sample.process(),
                        sample.used().processorNanos(),
                        sample.used().throttledNanos(),
                        sample.used().memoryBytes(),
                        sample.used().writtenBytes(),
                        sample.used().sentBytes(),
                        sample.used().systemNanos(),
                        sample.used().memoryLimitBytes()))
                .toList();
    }
}
