package dev.drydock.cli;

import dev.drydock.engine.balance.Decision;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.live.outcome.LiveRecords;
import dev.drydock.live.process.Timings;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.FaultBand;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.MaxconnSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.Trials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Writes the folder of a live run on a machine whose true model is known, by simulating that machine. */
final class PretendedLiveRun implements ServiceWitness {
    static final Protocols PROTOCOLS = Protocols.builtIn();
    static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

    private static final int DRAWS = 4_000;

    private final Scenario truth;
    private final Scenario plain;
    private final RandomStream random;
    private final Map<String, Timings> timings = new TreeMap<>();
    private final Map<List<Integer>, Integer> servers = new HashMap<>();
    private final Map<List<Integer>, Long> arrivals = new HashMap<>();
    private final Map<Integer, long[][]> draws = new HashMap<>();
    private final LiveOverheads.Tally overheads;
    private final boolean old;
    private int chosen;

    private PretendedLiveRun(Scenario truth, Scenario plain, long seed, boolean old, LiveOverheads.Tally overheads) {
        this.overheads = overheads;
        this.old = old;
        this.truth = truth;
        this.plain = plain;
        this.random = new RandomStream(seed);
    }

    static Loaded load(Path scenario, Path model) throws Mistakes {
        return LOADER.load(
                ScenarioText.read(scenario), model == null ? List.of() : List.of(Setting.parse("model=" + model)));
    }

    /** @param luck 0 if the timed requests are those that the simulator draws, as with a live run's own traffic */
    static LiveFiles write(Path scenario, Path truth, Path out, int luck) throws Mistakes {
        return write(scenario, truth, out, luck, false);
    }

    /** @param old true for a run of version 0.5, whose servers timed their health checks, and counted no overheads */
    static LiveFiles write(Path scenario, Path truth, Path out, int luck, boolean old) throws Mistakes {
        Done done = Done.drydock(
                "run", scenario, "--model", truth, "--out", out, "--quiet", "--no-report", "--no-cure", "--jobs", 1);
        if (done.status() > 1) {
            throw new AssertionError(done.err());
        }
        Loaded plain = load(scenario, null);
        Loaded real = load(scenario, truth);
        RunFolder folder = new RunFolder(out);
        RunRecord run = folder.read();
        folder.write(RunRecordBuilder.builder(run)
                .scenario(LOADER.print(plain))
                .version(old ? "0.5.0" : run.version())
                .build());
        List<LiveRecord> trials = new ArrayList<>();
        LiveOverheads.Tally overheads = new LiveOverheads.Tally();
        for (int i = 0; i < run.variants().size(); i++) {
            for (TrialRecord trial : run.variants().get(i).trials()) {
                trials.add(new PretendedLiveRun(
                                real.variants().get(i).scenario(),
                                plain.variants().get(i).scenario(),
                                trial.seed() + i,
                                old,
                                overheads)
                        .measure(trial.seed() + luck));
            }
        }
        LiveFiles files = new LiveFiles(folder);
        files.write(LiveRecords.merged(trials));
        files.write(old ? LiveOverheads.NONE : overheads.overheads());
        return files;
    }

    private LiveRecord measure(long seed) {
        List<TraceEvent> events = new ArrayList<>();
        TrialRecord trial = Trials.of(
                        truth.trial(PROTOCOLS), seed, truth.nodes().isPresent() ? events::add : null, null, this)
                .run(seed, 1, () -> false)
                .record();
        events.forEach(event -> time(event, trial.faults()));
        return new LiveRecord(
                "Simulator",
                List.of(),
                timings.values().stream().map(Timings::sampled).toList(),
                List.of(),
                List.of());
    }

    /** Simulated nodes do not report their times, so each event draws one, and the faults of its moment stretch it. */
    private void time(TraceEvent event, List<FaultBand> faults) {
        long now = event.timeNanos();
        String node = event.what() == TraceEvent.What.REQUEST ? event.peer() : event.node();
        ToLongFunction<String> factor = kind -> faults.stream()
                        .anyMatch(band -> band.fromNanos() <= now
                                && now <= band.untilNanos()
                                && band.disruption().kind().equals(kind)
                                && band.disruption().nodes().contains(node))
                ? 4
                : 1;
        Nodes nodes = truth.nodes().orElseThrow();
        if (event.what() == TraceEvent.What.PERSISTED) {
            add(now, Kind.DISK_SYNC, node, draw(nodes.disk().sync()) * factor.applyAsLong("slow disk"));
        } else if (event.what() == TraceEvent.What.REQUEST) {
            add(now, Kind.STEP_REQUEST, node, draw(nodes.cpu().perRequest()) * factor.applyAsLong("slow"));
        } else if (event.what() == TraceEvent.What.DELIVER
                && node.startsWith("n")
                && event.peer().startsWith("n")) {
            String link = event.peer() + "->" + node;
            add(now, Kind.STEP_MESSAGE, node, draw(nodes.cpu().perMessage()) * factor.applyAsLong("slow"));
            add(now, Kind.DELAY_ADDED, link, draw(plain.network().jitter()));
            add(now, Kind.ONE_WAY, link, draw(truth.network().jitter()) * factor.applyAsLong("pause"));
        }
    }

    @Override
    public void arrived(long now, int service, int balancer, int request) {
        arrivals.put(List.of(service, request), now);
    }

    /** A live balancer times a request from its arrival until its first attempt is sent. */
    @Override
    public void decided(long now, int service, int request, Decision decision) {
        chosen = decision.chosen();
        Long arrived = arrivals.remove(List.of(service, request));
        if (arrived == null) {
            return;
        }
        ServiceSpec spec = truth.services().get(service);
        add(
                now,
                Kind.PROXY,
                spec.name() + "-b1",
                now
                        - arrived
                        + 2
                                * (draw(spec.balancer().latency())
                                        - draw(plain.services()
                                                .get(service)
                                                .balancer()
                                                .latency())));
    }

    @Override
    public void sent(long now, int service, int request, int attempt) {
        servers.put(List.of(service, attempt), chosen);
    }

    /**
     * Returns true if the work can be timed apart from {@link #worked}, which the calibration uses. Calls would count as work, and
     * a request that waits for a slot has no server when it is sent.
     */
    private static boolean isTimedApart(ServiceSpec spec) {
        return spec.targets().isEmpty() && spec.balancer().slots().equals(MaxconnSpec.NONE);
    }

    @Override
    public void served(long now, int service, int attempt, Ended how, long arrived, long waited) {
        ServiceSpec spec = truth.services().get(service);
        if (how == Ended.OK && isTimedApart(spec)) {
            add(
                    now,
                    Kind.WORK,
                    spec.name() + "-s" + (servers.get(List.of(service, attempt)) + 1),
                    now - arrived - waited);
        }
    }

    @Override
    public void worked(long now, int service, int server, long nanos, long size, boolean check) {
        ServiceSpec spec = truth.services().get(service);
        if (check ? old : !isTimedApart(spec)) {
            add(now, Kind.WORK, spec.name() + "-s" + (server + 1), Math.max(20_000, nanos));
        }
        if (!check && isTimed(now)) {
            long planned = planned(service, size);
            overheads.add(spec.name(), planned, size - planned, 1);
        }
    }

    /** Returns the scenario's work that has the same rank as this true work. */
    private long planned(int service, long size) {
        long[][] both = draws.computeIfAbsent(
                service,
                any -> Stream.of(truth, plain)
                        .map(each -> sortedDraws(each.services().get(service).work()))
                        .toArray(long[][]::new));
        int from = below(both[0], size);
        int equal = Math.max(1, below(both[0], size + 1) - from);
        int rank = Math.min(DRAWS - 1, from + (int) (equal * random.nextDouble()));
        return Math.round((double) size * both[1][rank] / Math.max(1, both[0][rank]));
    }

    private static long[] sortedDraws(Distribution work) {
        RandomStream same = new RandomStream(1);
        return LongStream.generate(() -> work.sample(same))
                .limit(DRAWS)
                .sorted()
                .toArray();
    }

    private static int below(long[] sorted, long value) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] < value) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean isTimed(long now) {
        return now >= truth.measure().warmupNanos().orElseThrow();
    }

    private long draw(Optional<Distribution> times) {
        return times.orElseThrow().sample(random);
    }

    private void add(long now, Kind kind, String subject, long nanos) {
        if (isTimed(now)) {
            timings.computeIfAbsent(kind + subject, any -> new Timings(kind, subject))
                    .add(nanos);
        }
    }
}
