package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Recording;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.container.UnmetNeed;
import dev.drydock.sim.machine.MachineFaults;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.measure.EndState;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.Sampled;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.Services;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A deployment in a simulation that it may share with services and a consensus group. The code that runs the simulation
 * starts it, marks the end of the load and then reads the results.
 */
public final class DeploymentRun extends Entity implements Part, EndState, ContainerObserver, Sampled {
    private static final int CHANGE = 0;
    private static final int LOOK = 1;
    private static final long LOOK_NANOS = 500_000_000;
    private static final int MOST_LOOKS = 7_200;

    private final DeploymentSpec spec;
    private final Simulation simulation;
    private final World world;
    private final Docker engine;
    private final DeploymentCourse course;
    private final ProbeMeter probes;
    private final CpuMeter cpu;
    private final ControllerWaits controllers;
    private final MachineFaults faults;
    private final Orchestrator orchestrator;
    private final List<ReplicaMeter> meters = new ArrayList<>();
    /** Route listeners by workload. An orchestrator has only one listener, which passes routes on to these. */
    private final SortedMap<String, List<RouteListener>> routes = new TreeMap<>();

    private final ReplicaWait wait;
    private final ReplicaLocations locations;
    private final ChangeProgress changes;
    private final MachineUpgrades upgrades;
    private final DeploymentEndings watch;
    /** Null if no check can wait or fail because of others. */
    private ContainerChecks checks;

    /** Null unless something runs in the containers, or depends on them. */
    private Serving serving;

    /** Null if the scenario has none. */
    private ClusterRun<?, ?> group;

    private List<Ending> endings = List.of();
    private List<String> missing = List.of();
    private final SortedMap<String, Double> censored = new TreeMap<>();
    private final SortedMap<String, Double> measuredAtEnd = new TreeMap<>();

    /**
     * Creates a deployment that has not started.
     *
     * @param decisions receives the reason for each replica's machine; may be null
     */
    public DeploymentRun(DeploymentSpec spec, Simulation simulation, Consumer<Decision> decisions) {
        super(simulation);
        this.spec = spec;
        this.simulation = simulation;
        Machines machines = new Machines(spec.machines().machines());
        Simulation own = spec.measure().startsRunning() ? simulation.prelude() : simulation;
        engine = new Docker(
                own, machines, spec.machines().registry(), spec.orchestrator().cgroups());
        cpu = new CpuMeter(own, machines, spec);
        engine.observeProcesses(cpu);
        probes = new ProbeMeter(simulation, spec.measure().window());
        controllers = new ControllerWaits(own, spec);
        course = new DeploymentCourse(simulation, machines, spec.measure().window(), probes, controllers, decisions);
        machines.observe(course);
        world = new World(own, machines, engine, course);
        faults = new MachineFaults(
                simulation, machines, spec.machines().faults(), spec.measure().durationNanos());
        List<ServingReplicas> serving = spec.workloads().stream()
                .map(workload -> new ServingReplicas(machines))
                .toList();
        serving.forEach(engine::observeProcesses);
        orchestrator = spec.orchestrator().create(world, spec.workloads());
        for (WorkloadSpec workload : spec.workloads()) {
            ReplicaMeter meter =
                    new ReplicaMeter(own, serving.get(meters.size()), orchestrator, workload.name(), course.window());
            machines.observe(meter);
            meters.add(meter);
            List<RouteListener> listeners = new ArrayList<>(List.of(meter));
            routes.put(workload.name(), listeners);
            orchestrator.route(workload.name(), replicas -> listeners.forEach(each -> each.routed(replicas)));
        }
        wait = new ReplicaWait(own, meters, spec.workloads());
        locations = new ReplicaLocations(machines, meters);
        changes = new ChangeProgress(spec, orchestrator, engine, course);
        upgrades = new MachineUpgrades(spec.upgrades().stream()
                .map(plan ->
                        new MachineUpgrade(plan, simulation, machines, orchestrator, this::ask, course, changes::left))
                .toList());
        watch = new DeploymentEndings(world, engine, orchestrator, spec.workloads());
        engine.observeProcesses(watch);
        machines.observe(watch);
        course.onKill(watch::killed);
        course.onWantedChanged(() -> meters.forEach(ReplicaMeter::wantedChanged));
        engine.observeProcesses(this);
    }

    /** Returns the deployment of a trial that has one. */
    public static DeploymentRun in(TrialRun trial) {
        return (DeploymentRun) trial.parts().stream()
                .filter(DeploymentRun.class::isInstance)
                .findFirst()
                .orElseThrow();
    }

    /** Sets the only observer, before the start. */
    public void observe(DeploymentObserver observer) {
        engine.observeProcesses(observer);
        course.observe(observer);
    }

    public World world() {
        return world;
    }

    public Orchestrator orchestrator() {
        return orchestrator;
    }

    /**
     * Connects services and a group to the deployment's containers. Must be called before the start.
     *
     * @param services null if there are none
     * @param bindings the workload of each service
     * @param group null if there is none
     * @param needs of the workloads
     * @throws InputException if a workload needs something that it cannot get
     */
    public void carry(Services services, List<Binding> bindings, ClusterRun<?, ?> group, NeedGraph needs) {
        this.group = group;
        if (group != null) {
            group.shards().ifPresent(shards -> {
                world.machines()
                        .observe(new ShardMachines(
                                group.shareMachines(engine::containerNanos, () -> faults.passing() > 0)));
                for (int machine = 0; machine < shards.machines(); machine++) {
                    engine.share(machine, shards.machine(machine));
                }
            });
        }
        needs.error().ifPresent(message -> {
            throw new InputException(message);
        });
        List<WorkloadSpec> checked = spec.workloads().stream()
                .filter(workload -> needs.hasNeeds(workload.name())
                        || (group != null
                                && group.runsInContainers()
                                && group.containers().containers().workload().equals(workload.name()))
                        || bindings.stream()
                                .anyMatch(binding -> binding.workload().equals(workload.name())))
                .filter(this::hasChecks)
                .toList();
        boolean steady =
                spec.workloads().stream().anyMatch(each -> Serving.scalesOnSteadyUse(spec, orchestrator, each));
        if (bindings.isEmpty() && checked.isEmpty() && !steady && (group == null || !group.runsInContainers())) {
            return;
        }
        serving = new Serving(world, engine, orchestrator, spec, services, group, bindings);
        serving.start(routes);
        serving.computing().forEach(cpu::expect);
        if (!checked.isEmpty()) {
            checked.forEach(probes::watch);
            checks = new ContainerChecks(
                    world,
                    serving,
                    new ReadinessNeeds(needs, world.machines(), meters, serving.placed(), services),
                    probes);
            engine.respondWith(checks);
            engine.observeProcesses(checks);
        }
    }

    private boolean hasChecks(WorkloadSpec workload) {
        return spec.revisions(workload).stream()
                .flatMap(List::stream)
                .anyMatch(container -> !container.checks().isEmpty());
    }

    /** Deploys all workloads. */
    @Override
    public void start() {
        if (spec.measure().startsRunning()) {
            orchestrator.startAtOnce();
        } else {
            orchestrator.start();
            update();
            scheduleChangesAndFaults();
        }
    }

    @Override
    public boolean isStarting() {
        update();
        return wait.goesOn();
    }

    @Override
    public List<String> markRunning() {
        List<String> inVain = wait.inVain();
        course.keepLastRemarks();
        cpu.read();
        update();
        scheduleChangesAndFaults();
        return inVain;
    }

    private void scheduleChangesAndFaults() {
        faults.start();
        upgrades.start();
        RandomStream random = simulation.stream("deployment/changes");
        for (int i = 0; i < spec.changes().size(); i++) {
            long at = spec.changes().get(i).at().sample(random);
            if (at < spec.measure().durationNanos()) {
                simulation.schedule(this, at, CHANGE, i);
            } else if (spec.changes().get(i).at().variance() == 0) {
                changes.tooLate(text(spec.changes().get(i).change()), at);
            }
        }
        lookLater();
    }

    /**
     * Schedules the next poll of the orchestrator, for changes that no container or route reports. Its period is not the
     * interval of the series, which must not affect any measure.
     */
    private void lookLater() {
        long period = Math.max(LOOK_NANOS, spec.measure().durationNanos() / MOST_LOOKS);
        simulation.schedule(this, period, LOOK, 0);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == CHANGE) {
            Change change = spec.changes().get((int) argument).change();
            course.asked(text(change));
            changes.asked(change, text(change), simulation.now());
            ask(change);
        } else if (simulation.now() < spec.measure().durationNanos()) {
            lookLater();
        }
        update();
    }

    /** Passes a change to the orchestrator. */
    private void ask(Change change) {
        locations.beforeChange();
        watch.asked(change);
        change.updated().ifPresent(workload -> course.updates(workload).asked(simulation.now()));
        orchestrator.change(change);
    }

    @Override
    public void answers(Container container, boolean now) {
        update();
    }

    private void update() {
        meters.forEach(ReplicaMeter::update);
        changes.update();
    }

    private String text(Change change) {
        return switch (change) {
            case Change.Update update -> "update " + update.workload();
            case Change.Redeploy redeploy -> "update " + redeploy.to().name();
            case Change.Rollback rollback -> "roll " + rollback.workload() + " back";
            case Change.Scale scale -> "scale " + scale.workload() + " to " + scale.replicas();
            case Change.Drain drain ->
                "drain " + world.machines().spec(drain.machine()).name();
            case Change.Activate activate ->
                "activate " + world.machines().spec(activate.machine()).name();
        };
    }

    @Override
    public long sampleEveryNanos() {
        return cpu.intervalNanos();
    }

    @Override
    public void sample() {
        cpu.read();
    }

    @Override
    public void markWarmup() {
        cpu.markWarmup();
    }

    /** Marks the end of the load. */
    @Override
    public void markEnd() {
        meters.forEach(ReplicaMeter::markEnd);
        cpu.markEnd();
        locations.atEnd();
        changes.update();
        upgrades.markEnd();
        upgrades.censored(censored);
        for (int i = 0; i < meters.size(); i++) {
            String workload = spec.workloads().get(i).name();
            meters.get(i).censored(prefix(workload), simulation.now(), censored);
            controllers.markEnd(workload, measuredAtEnd, censored);
            if (updates(workload)) {
                course.updates(workload).markEnd(prefix(workload), simulation.now(), measuredAtEnd, censored);
            }
        }
        if (serving != null && serving.placed() != null) {
            serving.placed().markEnd(watch::explainsLoss);
        }
        endings = watch.now(
                meters.stream().map(ReplicaMeter::counts).toList(), changes, group != null && !group.hasQuorum());
        missing = missingNow();
    }

    private List<String> missingNow() {
        List<String> all = new ArrayList<>();

        for (int i = 0; i < meters.size(); i++) {
            String workload = spec.workloads().get(i).name();
            Optional<Obstacle> deadlock = orchestrator.deadlock(workload);
            if (deadlock.isPresent()) {
                all.add(0, workload + " is stuck: " + deadlock.get());
            } else {
                meters.get(i).missing().map(each -> explained(workload, each)).ifPresent(all::add);
            }
        }
        all.addAll(changes.missing());
        all.addAll(upgrades.missing());
        faults.tooLate().forEach(miss -> all.add(miss.text()));
        return all;
    }

    /** Adds the reason to the statement that a workload never had all its replicas. */
    private String explained(String workload, String statement) {
        Optional<UnmetNeed> need = checks == null ? Optional.empty() : checks.unmet(workload);
        if (need.isPresent()) {
            return workload + " " + need.get().phrase() + " (" + statement + ")";
        }
        Optional<Obstacle> obstacle = orchestrator.obstacle(workload);
        String why = obstacle.map(Obstacle::toString).orElse(course.lastRemark(workload));
        return obstacle.filter(changes::names).isPresent() ? statement : statement + Ending.aside(why);
    }

    /** Returns what the names of the measures of a workload begin with. */
    static String prefix(String workload) {
        return workload.replace('.', '-') + ".";
    }

    @Override
    public List<String> missing() {
        return missing;
    }

    @Override
    public List<Ending> endings() {
        return endings;
    }

    @Override
    public void censored(Map<String, Double> measures, Map<String, Double> times) {
        times.putAll(censored);
    }

    /** Adds all measures, prefixed with the names of their workloads. */
    @Override
    public void measure(Map<String, Double> measures) {
        measures.putAll(measuredAtEnd);
        upgrades.measure(measures);
        cpu.measure(measures);
        for (int i = 0; i < meters.size(); i++) {
            String workload = spec.workloads().get(i).name();
            String prefix = prefix(workload);
            meters.get(i).measure(prefix, measures);
            probes.measure(workload, prefix, measures);
        }
    }

    @Override
    public void record(Recording recording) {
        probes.record(recording);
        cpu.record(recording);
        for (WorkloadSpec workload : spec.workloads()) {
            String name = workload.name();
            course.scaling(name)
                    .record(
                            name,
                            prefix(name) + Measures.REPLICAS,
                            serving == null ? Optional.empty() : serving.behind(name),
                            recording);
        }
    }

    @Override
    public List<Verdict> verdicts() {
        return cpu.verdicts();
    }

    private boolean updates(String workload) {
        return spec.changes().stream()
                .anyMatch(planned ->
                        planned.change().updated().filter(workload::equals).isPresent());
    }

    @Override
    public List<ReplicaPoint> replicas() {
        return meters.stream()
                .flatMap(meter -> meter.points().stream())
                .sorted(Comparator.comparingLong(ReplicaPoint::timeNanos))
                .toList();
    }

    @Override
    public List<MachineReplicas> machines() {
        return locations.found();
    }

    @Override
    public List<TimelineEvent> timeline() {
        return course.timeline();
    }

    /** Returns machine faults and updates with their times. */
    @Override
    public List<FaultBand> bands() {
        return course.bands();
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        Stream<Measure> owned = Stream.of(
                        MachineUpgrades.measures(),
                        ReplicaMeter.measures(),
                        ProbeMeter.measures(),
                        UpdateMeter.measures(),
                        ControllerWaits.measures(),
                        WorkloadCpu.measures())
                .flatMap(List::stream)
                .map(Measure::ownable);
        return Stream.concat(owned, MachineCpu.measures().stream()).toList();
    }
}
