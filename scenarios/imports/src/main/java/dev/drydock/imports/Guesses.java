package dev.drydock.imports;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.imports.fit.Threads;
import dev.drydock.protocol.InputException;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Fills in what no file says, so that a service is busy enough for its policy to matter, but within its limits. */
final class Guesses {
    private static final String ARRIVALS = "traffic.arrivals";
    private static final int CORES = 4;
    private static final double BUSY = 0.7;
    private static final double WORK_SECONDS = 0.05;
    /** The shortest timeout is at least this multiple of the mean work. */
    private static final int TIMEOUT_MARGIN = 20;
    /** A limit on requests is at least this multiple of the mean number in service. */
    private static final int LIMIT_MARGIN = 5;

    private static final int REQUESTS_PER_TRIAL = 10_000;
    /** A trial fails if no request arrives at a service with traffic. */
    private static final int FEWEST_REQUESTS = 15;

    /** An entry that causes a smaller share of the known requests would make trials three times as long. */
    private static final double RARE = FEWEST_REQUESTS / (3.0 * REQUESTS_PER_TRIAL);

    /** The manual's fault at 20 s must come after the warm-up, and leave time for its effects. */
    private static final int SHORTEST_SECONDS = 40;

    private static final int WARMUP_SECONDS = 10;

    private Guesses() {}

    /** Adds what every service needs. */
    static void structure(Draft draft) {
        for (DraftService service : draft.services()) {
            service.settings().setIfAbsent("balancer.policy", "round-robin", Source.guess("no file names it"));
            if (service.servers().stream()
                            .map(each ->
                                    each.get("weight").map(Settings.Value::yaml).orElse("1"))
                            .distinct()
                            .count()
                    > 1) {
                service.settings().set("servers.speed", "1", Source.guess("equal, although the weights differ"));
            }
            if (service.servers().isEmpty() && !service.settings().has("servers.groups")) {
                service.settings().setIfAbsent("servers.count", "1", Source.guess("no file lists the servers"));
            }
        }
    }

    /** Adds the traffic, the duration, and the work of services whose latency was not measured. */
    static void load(Draft draft, boolean mayLeaveOut) {
        for (DraftService service : draft.services()) {
            if (service.rate().isPresent() || !draft.isCalled(service)) {
                service.settings().set(ARRIVALS, poisson(service.rate().orElse(1), 4), Source.MEASURED);
            }
        }
        Map<String, Double> visits = new HashMap<>();
        Map<String, ServiceSpec> specs = new HashMap<>();
        DraftText.load(draft).services().forEach(spec -> specs.put(spec.name(), spec));
        for (DraftService service : draft.services()) {
            if (service.settings().isGiven(ARRIVALS)) {
                specs.get(service.name()).traffic().orElseThrow().perSecond().ifPresent(service::rate);
            }
        }
        ToDoubleFunction<DraftService> caused =
                each -> each.rate().orElse(0) * visits(specs.get(each.name()), specs, visits);
        if (mayLeaveOut && !draft.settings().has("duration")) {
            leaveOutRare(draft, caused);
        }
        double requests = 0;
        double slowest = 0;
        for (DraftService service : draft.services()) {
            ServiceSpec spec = specs.get(service.name());
            if (service.latency().isEmpty() && service.ownTime().isEmpty()) {
                unmeasured(service, spec);
            }
            requests += caused.applyAsDouble(service);
            slowest = Math.max(
                    slowest,
                    service.latency()
                            .map(each -> each.mean())
                            .orElse(spec.work().mean() / 1e9));
        }
        if (!draft.settings().has("duration")) {
            double rarest = draft.services().stream()
                    .flatMapToDouble(each -> each.rate().stream())
                    .min()
                    .orElse(1);
            double seconds = Math.max(REQUESTS_PER_TRIAL / requests, Math.max(FEWEST_REQUESTS / rarest, 100 * slowest));
            long tenth = Math.clamp(Math.round(seconds / 10), SHORTEST_SECONDS / 10, 360);
            long warmup = Math.min(tenth, Math.max(WARMUP_SECONDS, Math.round(10 * slowest)));
            draft.settings()
                    .set("duration", 10 * tenth + "s", Source.MEASURED)
                    .set("measure.warmup", warmup + "s", Source.MEASURED);
        }
        draft.settings().set("measure.trials", "10", Source.MEASURED);
    }

    /** Leaves out rarely used entries, and the services that only they call. */
    private static void leaveOutRare(Draft draft, ToDoubleFunction<DraftService> caused) {
        double least = RARE * draft.services().stream().mapToDouble(caused).sum();
        Set<String> kept = new HashSet<>();
        draft.services().stream()
                .filter(each -> each.rate().isPresent() ? caused.applyAsDouble(each) >= least : !draft.isCalled(each))
                .forEach(each -> reach(each, draft, kept));
        List<String> rare = draft.services().stream()
                .map(DraftService::name)
                .filter(name -> !kept.contains(name))
                .toList();
        if (!rare.isEmpty()) {
            draft.notes()
                    .add("Left out " + Words.few(rare)
                            + ", with too few requests for a short trial. To simulate that part, add --only "
                            + rare.getFirst() + ".");
            rare.forEach(name -> draft.ignored()
                    .add(new Ignored(
                            "rarely used " + name,
                            draft.find(name).orElseThrow().place())));
            draft.keepOnly(kept);
        }
    }

    private static void reach(DraftService service, Draft draft, Set<String> reached) {
        if (reached.add(service.name())) {
            service.calls().forEach(call -> reach(draft.find(call.service()).orElseThrow(), draft, reached));
        }
    }

    /** Returns the number of requests that one request causes, including itself. */
    private static double visits(ServiceSpec service, Map<String, ServiceSpec> all, Map<String, Double> known) {
        if (!known.containsKey(service.name())) {
            known.put(
                    service.name(),
                    1
                            + service.calls().calls().stream()
                                    .filter(call -> all.containsKey(call.service()))
                                    .mapToDouble(call -> call.count() * visits(all.get(call.service()), all, known))
                                    .sum());
        }
        return known.get(service.name());
    }

    private static void unmeasured(DraftService service, ServiceSpec spec) {
        Settings keys = service.settings();
        double servers = Threads.fullShares(spec.servers());
        double work = keys.has("work")
                ? spec.work().mean() / 1e9
                : Stream.of(
                                "caller.timeout",
                                "caller.deadline",
                                "balancer.queueTimeout",
                                "balancer.health.active.timeout")
                        .flatMap(key -> keys.get(key).stream())
                        .mapToDouble(value -> Quantity.DURATION.parse(value.yaml()) / 1e9 / TIMEOUT_MARGIN)
                        .filter(seconds -> seconds > 0)
                        .reduce(WORK_SECONDS, Math::min);
        if (work <= 0 || !Double.isFinite(work)) {
            throw new InputException("--set: the work of " + service.name() + " must have a finite mean above 0");
        }
        long cores = spec.servers().servers().getFirst().cores();
        if (!keys.has("servers.cores") && !keys.has("servers.groups")) {
            cores = Math.max(CORES, (long) Math.ceil(service.rate().orElse(0) * work / servers / BUSY));
            keys.set("servers.cores", String.valueOf(cores), Source.guess("threads of a server"));
        }
        double limit = Math.min(
                limit(keys, "caller.limit.requests"),
                servers * Math.min(limit(keys, "balancer.maxconn"), limit(keys, "balancer.connections.size")));
        double inService = Math.min(BUSY * cores * servers, limit / LIMIT_MARGIN);
        if (service.rate().isPresent()) {
            work = Math.min(work, inService / service.rate().orElseThrow());
        } else if (spec.traffic().isPresent()) {
            service.rate(inService / work);
            keys.set(
                    ARRIVALS,
                    poisson(inService / work, 2),
                    keys.has("traffic.load") ? Source.MEASURED : Source.guess("busy, not overloaded"));
        }
        keys.setIfAbsent(
                "work",
                "{ exponential: " + Settings.digits(Math.max(work * 1e3, 0.001), 2) + "ms }",
                Source.guess("no latency was measured"));
    }

    private static double limit(Settings keys, String key) {
        return keys.get(key)
                .map(Settings.Value::yaml)
                .filter(text -> text.matches("[1-9]\\d*"))
                .map(Double::valueOf)
                .orElse(Double.POSITIVE_INFINITY);
    }

    private static String poisson(double rate, int digits) {
        return "{ poisson: " + Settings.digits(rate, digits) + "/s }";
    }
}
