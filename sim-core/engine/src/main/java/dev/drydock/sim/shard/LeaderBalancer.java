package dev.drydock.sim.shard;

import dev.drydock.engine.Phase;
import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderRound;
import dev.drydock.record.ShardMeasures;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.operator.LeadersSpec;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Shows the machines' reports to a leader policy, after their delay, and passes its requests to the operators of the shards. It
 * works from time 0 to the end of the load. It cannot fail, and reports cost no messages.
 */
public final class LeaderBalancer implements Part {
    /** Short, since the policy can ask again on newer reports. */
    private static final long GIVE_UP_NANOS = 2_000_000_000;

    private final World world;
    private final ShardView view;
    private final LeadersSpec spec;
    private final IntToDoubleFunction capacities;
    private final Deque<MachineReports.Interval> onTheirWay = new ArrayDeque<>();
    private LeaderPolicy policy;
    private MachineReports reports;
    private List<Place> places;
    private double[][] roundTrips;
    private Timer reporting;
    private Timer arriving;
    /** The length of the interval that the policy sees next. */
    private long reportedNanos;

    private long transfers;
    private long transfersAtEnd;

    /**
     * Creates a balancer that has not started.
     *
     * @param capacities as in {@link LeaderRound#capacity}
     */
    public LeaderBalancer(World world, ShardView view, LeadersSpec spec, IntToDoubleFunction capacities) {
        this.world = world;
        this.view = view;
        this.spec = spec;
        this.capacities = capacities;
    }

    @Override
    public void start() {
        if (spec.moves()) {
            policy = spec.policy().create();
            places = view.sites().stream().distinct().toList();
            roundTrips = places.stream().map(this::roundTripsFrom).toArray(double[][]::new);
            reporting = world.timer(this::report);
            arriving = world.timer(this::decide);
            // The first interval begins after the prelude.
            reporting.arm(0);
        }
    }

    private double[] roundTripsFrom(Place place) {
        int site = view.sites().indexOf(place);
        double[] byMachine = new double[view.machines()];
        Arrays.fill(byMachine, Double.POSITIVE_INFINITY);
        for (int shard = 0; shard < view.shards(); shard++) {
            for (int replica = 0; replica < view.replicas(); replica++) {
                byMachine[view.machineOf(shard, replica)] = (double) view.roundTrip(shard, replica, site);
            }
        }
        return byMachine;
    }

    private void report() {
        reporting.arm(spec.rounds().intervalNanos());
        if (reports == null) {
            reports = new MachineReports(view, places);
            // A random phase, without an interval so short that the policy would act on noise.
            long interval = spec.rounds().intervalNanos();
            reportedNanos = interval / 2 + Phase.draw(world.stream("phases/leader-policy"), interval);
            reporting.arm(reportedNanos);
            return;
        }
        if (onTheirWay.isEmpty()) {
            arriving.arm(spec.rounds().delayNanos());
        }
        onTheirWay.add(reports.take());
    }

    private void decide() {
        Round round = new Round(onTheirWay.remove());
        if (!onTheirWay.isEmpty()) {
            arriving.arm(spec.rounds().intervalNanos());
        }
        policy.balance(round, world.stream("leader-policy"));
        round.over = true;
        reportedNanos = spec.rounds().intervalNanos();
    }

    @Override
    public void markWarmup() {
        transfers = 0;
    }

    @Override
    public void markEnd() {
        transfersAtEnd = transfers;
        if (spec.moves()) {
            reporting.cancel();
            arriving.cancel();
        }
    }

    @Override
    public void measure(Map<String, Double> measures) {
        measures.put(ShardMeasures.TRANSFERS, (double) transfersAtEnd);
    }

    private final class Round implements LeaderRound {
        private final MachineReports.Interval interval;
        private int asked;
        private boolean over;

        Round(MachineReports.Interval interval) {
            this.interval = interval;
        }

        @Override
        public long intervalNanos() {
            return reportedNanos;
        }

        @Override
        public long ageNanos() {
            return spec.rounds().delayNanos();
        }

        @Override
        public int machines() {
            return view.machines();
        }

        @Override
        public String name(int machine) {
            return view.name(checkMachine(machine));
        }

        @Override
        public double capacity(int machine) {
            return capacities.applyAsDouble(checkMachine(machine));
        }

        @Override
        public boolean reported(int machine) {
            return interval.reported[checkMachine(machine)];
        }

        @Override
        public long cpuNanos(int machine) {
            return interval.cpuNanos[checkMachine(machine)];
        }

        @Override
        public int shards() {
            return view.shards();
        }

        @Override
        public int replicas() {
            return view.replicas();
        }

        @Override
        public int machine(int shard, int replica) {
            return view.machineOf(checkShard(shard), check("replica", replica, replicas()));
        }

        @Override
        public int leader(int shard) {
            return interval.leaders[checkShard(shard)];
        }

        @Override
        public int places() {
            return places.size();
        }

        @Override
        public double roundTripNanos(int place, int machine) {
            return roundTrips[checkPlace(place)][checkMachine(machine)];
        }

        @Override
        public long operations(int shard, int place) {
            return interval.operations(checkShard(shard), checkPlace(place));
        }

        @Override
        public void transfer(int shard, int machine) {
            if (over) {
                throw wrong("ask for transfers in the current round, not in an earlier one");
            }
            int replica = replicaOn(checkShard(shard), checkMachine(machine));
            if (asked < spec.rounds().maxTransfers()
                    && view.leader(shard) != replica
                    && view.transfer(shard, replica, GIVE_UP_NANOS, () -> transfers++)) {
                asked++;
            }
        }

        private int replicaOn(int shard, int machine) {
            for (int replica = 0; replica < replicas(); replica++) {
                if (view.machineOf(shard, replica) == machine) {
                    return replica;
                }
            }
            throw wrong("transfer the shard with index " + shard + " to the machine of a replica, one of "
                    + IntStream.range(0, replicas())
                            .mapToObj(replica -> view.machineOf(shard, replica))
                            .toList() + ", not to " + machine);
        }

        private int checkMachine(int machine) {
            return check("machine", machine, machines());
        }

        private int checkShard(int shard) {
            return check("shard", shard, shards());
        }

        private int checkPlace(int place) {
            return check("place", place, places());
        }

        private int check(String what, int index, int count) {
            if (index < 0 || index >= count) {
                throw wrong("name a " + what + " by an index of at least 0 and below " + count + ", not " + index);
            }
            return index;
        }

        private IllegalArgumentException wrong(String duty) {
            return new IllegalArgumentException(
                    "the leader policy " + spec.policy().name() + " must " + duty);
        }
    }
}
