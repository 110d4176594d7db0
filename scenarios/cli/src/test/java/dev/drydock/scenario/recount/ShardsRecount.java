package dev.drydock.scenario.recount;

import dev.drydock.protocol.Reply;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.scenario.recount.NodeActivity.Use;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.shard.ShardView;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

/** Follows each shard in a run of its own, and puts them together. */
final class ShardsRecount implements Recount {

    /** The machine that leads a shard with a quorum, or -1; and whether any replica has a quorum. */
    private record State(int leader, boolean majority) {}

    @Override
    public List<String> measures() {
        return List.of("shards\\..*", "machine\\..*\\.(load|busy|leaders)");
    }

    @Override
    public int scenarios() {
        return 10;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        List<GroupTrial> shards = GroupTrial.ofShards(spec, seed);
        GroupTrial first = shards.getFirst();
        ShardView view = first.group.shards().orElseThrow();
        MachineReadings readings = new MachineReadings(counted, view);
        Machines machines = new Machines(first, view, readings);
        List<NavigableMap<Long, State>> courses = new ArrayList<>();
        int transfers = 0;
        for (int shard = 0; shard < shards.size(); shard++) {
            courses.add(follow(shards.get(shard), shard, shard == 0 ? machines::look : () -> {}));
            for (Event event : shards.get(shard).untilEnd()) {
                if (event.detail() instanceof Reply.Answered) {
                    if (!event.who().equals("operator")) {
                        readings.answered(view.machineOf(shard, event.node()), event.time());
                    } else if (first.isMeasured(event)) {
                        transfers++;
                    }
                }
            }
        }
        machines.look();
        counted.put("shards.transfers", transfers);

        int[] operations = new int[shards.size()];
        first.outcome.history().operations().stream()
                .filter(each -> first.isMeasured(each.invokedNanos()))
                .forEach(each ->
                        operations[first.spec.division().shardOf(each.action().key())]++);
        counted.ratio(
                "shards.hottest",
                IntStream.of(operations).max().orElseThrow(),
                IntStream.of(operations).sum());
        countShare("shards.noMajority", courses, (shard, state) -> state.majority() ? 0 : 1.0 / shards.size(), counted);
        boolean hasLeaders = first.spec.group().protocol().electsLeader();
        if (hasLeaders) {
            countShare(
                    "shards.leaderless",
                    courses,
                    (shard, state) -> state.leader() < 0 ? view.keyShare(shard) : 0,
                    counted);
            countLeaders(courses, machines, counted);
            counted.put("shards.leaderChanges", (double)
                    shards.stream().mapToLong(trial -> changes(trial, counted)).sum());
        }
        readings.count(IntStream.of(operations).sum() > 0, hasLeaders);
        return first.outcome.record();
    }

    /** Runs a trial, and returns the states of its shard by their beginning. */
    private static NavigableMap<Long, State> follow(GroupTrial trial, int shard, Runnable afterEachEvent) {
        NavigableMap<Long, State> course = new TreeMap<>(Map.of(0L, new State(-1, false)));
        GroupRoles roles = new GroupRoles();
        Network network = trial.group.network();
        Predicate<Integer> hasQuorum = node -> 2
                        * roles.running.stream()
                                .filter(other -> other.equals(node)
                                        || !(network.isCut(node, other) || network.isCut(other, node)))
                                .count()
                > trial.nodes.size();
        trial.listener = roles::take;
        trial.run(() -> {
            afterEachEvent.run();
            int leader = roles.leader();
            State state = new State(
                    leader >= 0 && hasQuorum.test(leader)
                            ? trial.group.shards().orElseThrow().machineOf(shard, leader)
                            : -1,
                    roles.running.stream().anyMatch(hasQuorum));
            if (state.leader() >= 0
                    && state.leader() != course.lastEntry().getValue().leader()) {
                trial.add("leads", leader, null);
            }
            if (!state.equals(course.lastEntry().getValue())) {
                course.put(trial.simulation.now(), state);
            }
        });
        return course.headMap(trial.spec.measure().durationNanos(), false);
    }

    private static long changes(GroupTrial trial, Counted counted) {
        List<Event> leaders =
                trial.all("leads").filter(event -> event.time() < counted.end).toList();
        return IntStream.range(1, leaders.size())
                .filter(at -> leaders.get(at).time() > counted.warmup
                        && leaders.get(at).node() != leaders.get(at - 1).node())
                .count();
    }

    private static void countShare(
            String name,
            List<NavigableMap<Long, State>> courses,
            ToDoubleBiFunction<Integer, State> part,
            Counted counted) {
        NavigableSet<Long> times = new TreeSet<>(List.of(counted.warmup, counted.end));
        courses.forEach(course -> times.addAll(course.tailMap(counted.warmup).keySet()));
        double area = 0;
        double max = 0;
        for (long time : times.headSet(counted.end)) {
            double share = IntStream.range(0, courses.size())
                    .mapToDouble(shard -> part.applyAsDouble(
                            shard, courses.get(shard).floorEntry(time).getValue()))
                    .sum();
            area += share * (double) (times.higher(time) - time);
            max = Math.max(max, share);
        }
        counted.put(name + ".mean", area / counted.span());
        counted.put(name + ".max", max);
    }

    private static void countLeaders(List<NavigableMap<Long, State>> courses, Machines machines, Counted counted) {
        int[] atEnd = new int[machines.view.machines()];
        for (NavigableMap<Long, State> course : courses) {
            for (long time : course.keySet()) {
                int leader = course.get(time).leader();
                if (leader >= 0) {
                    Long next = course.higherKey(time);
                    machines.readings.add("leaders", leader, 1, time, next == null ? counted.end : next);
                    atEnd[leader] += next == null ? 1 : 0;
                }
            }
        }
        int[] ofRunning = IntStream.range(0, atEnd.length)
                .filter(machine -> machines.rates.get(machine).get("down") == 0)
                .map(machine -> atEnd[machine])
                .toArray();
        counted.put("shards.leaders.maxAtEnd", IntStream.of(ofRunning).max().orElse(0));
        counted.put("shards.leaders.minAtEnd", IntStream.of(ofRunning).min().orElse(0));
    }

    /** Looks at what the machines do after each event of the load. */
    private static final class Machines {
        final GroupTrial trial;
        final ShardView view;
        final MachineReadings readings;
        final NodeActivity activity;
        final Map<Integer, Map<String, Double>> rates = new TreeMap<>();
        long since;

        Machines(GroupTrial trial, ShardView view, MachineReadings readings) {
            this.trial = trial;
            this.view = view;
            this.readings = readings;
            activity = new NodeActivity(trial);
        }

        void look() {
            long now = trial.simulation.now();
            if (now > since && since < trial.spec.measure().durationNanos()) {
                rates.forEach(
                        (machine, all) -> all.forEach((what, rate) -> readings.add(what, machine, rate, since, now)));
            }
            since = now;
            for (int at = 0; at < view.machines() && now < trial.spec.measure().durationNanos(); at++) {
                SharedMachine machine = view.machine(at);
                Optional<SimNode<?, ?>> any = machine.nodes().stream().findFirst();
                double cores = 0;
                ControlGroup[] listed = GroupModel.read(machine, "processor", "listed");
                for (ControlGroup group :
                        Arrays.copyOf(listed, (int) GroupModel.number(machine, "processor", "listedCount"))) {
                    cores += group.coresInUse();
                }
                rates.put(
                        at,
                        Map.of(
                                "down",
                                view.isUp(at) ? 0.0 : 1.0,
                                "cpu",
                                cores / machine.cores(),
                                "disk",
                                any.map(activity::diskCapacity).map(Use::share).orElse(0.0),
                                "card",
                                any.map(activity::card).map(Use::share).orElse(0.0)));
            }
        }
    }
}
