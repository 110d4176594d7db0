package dev.drydock.imports;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.imports.fit.Threads;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.HashMap;
import java.util.Map;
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
    static void load(Draft draft) {
        for (DraftService service : draft.services()) {
            if (service.rate().isPresent() || !draft.isCalled(service)) {
                service.settings().set(ARRIVALS, poisson(service.rate().orElse(1), 4), Source.MEASURED);
            }
        }
        Map<String, Double> visits = new HashMap<>();
        Map<String, ServiceSpec> specs = new HashMap<>();
        DraftText.load(draft).services().forEach(spec -> specs.put(spec.name(), spec));
        double requests = 0;
        double slowest = 0;
        for (DraftService service : draft.services()) {
            ServiceSpec spec = specs.get(service.name());
            if (service.settings().isGiven(ARRIVALS)) {
                spec.traffic().orElseThrow().perSecond().ifPresent(service::rate);
            }
            if (service.latency().isEmpty() && service.ownTime().isEmpty()) {
                unmeasured(service, spec);
            }
            requests += service.rate().orElse(0) * visits(spec, specs, visits);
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
            long warmup = Math.clamp(Math.round(seconds / 10), 1, 360);
            draft.settings()
                    .set("duration", 10 * warmup + "s", Source.MEASURED)
                    .set("measure.warmup", warmup + "s", Source.MEASURED);
        }
        draft.settings().set("measure.trials", "10", Source.MEASURED);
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
