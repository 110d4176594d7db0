package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.imports.draft.Timings;
import dev.drydock.protocol.InputException;
import dev.drydock.report.wording.MeasuredWords;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.MeasuredLoad;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives each service of a draft that has a measured latency its work, its cores and the key {@code measured}. */
public final class Fit {
    private static final String CORES = "servers.cores";
    /** Requests of one simulation of each service: together, and the limits for one. */
    private static final int REQUESTS = 120_000;

    private static final int FEWEST = 1_000;
    private static final int MOST = 40_000;
    /** Fewer measured requests have less than five above their p99. */
    private static final int ENOUGH = 500;

    private final Draft draft;
    private final Scenario scenario;
    private final Map<String, ServiceSpec> specs = new LinkedHashMap<>();
    private final Map<String, Double> rates;
    private final Set<String> visited = new HashSet<>();
    private final List<String> guessed = new ArrayList<>();
    private final int requests;
    private final boolean allTraced;

    private Fit(Draft draft, int services, boolean allTraced) {
        this.allTraced = allTraced;
        this.draft = draft;
        this.scenario = DraftText.load(draft);
        scenario.services().forEach(spec -> specs.put(spec.name(), MeasuredLoad.asMeasured(spec)));
        this.rates = MeasuredLoad.rates(List.copyOf(specs.values()));
        this.requests = Math.clamp(REQUESTS / services, FEWEST, MOST);
    }

    /**
     * Fits a draft that is a valid scenario, and notes what the data cannot tell and where the fit is poor.
     *
     * @param allTraced whether traces have every request
     * @throws InputException if the load of a measurement is unknown
     */
    public static void apply(Draft draft, boolean allTraced) {
        List<DraftService> measured = draft.services().stream()
                .filter(each -> each.latency().isPresent())
                .toList();
        if (measured.isEmpty()) {
            return;
        }
        measured.forEach(service -> describe(service, draft));
        Fit fit = new Fit(draft, measured.size(), allTraced);
        measured.forEach(fit::visit);
        List<String> few = measured.stream()
                .filter(each -> each.latency().orElseThrow().count() < ENOUGH)
                .map(DraftService::name)
                .toList();
        if (!few.isEmpty()) {
            draft.notes()
                    .add("The p99 of " + Words.few(few) + " is unknown: it takes " + ENOUGH + " measured requests.");
        }
        if (!fit.guessed.isEmpty()) {
            draft.notes()
                    .add(
                            "The data cannot tell the number of threads, which decides the capacity. To fit again with the true number, add --set services."
                                    + fit.guessed.getLast() + "." + CORES + "=N to this import.");
        }
        MeasuredLoad.checks(DraftText.load(draft), Rig.PROTOCOLS).stream()
                .filter(check -> !check.agrees())
                .map(MeasuredWords::mismatch)
                .forEach(draft.notes()::add);
    }

    private static void describe(DraftService service, Draft draft) {
        if (service.rate().isEmpty() && !draft.isCalled(service)) {
            throw new InputException("the latency of " + service.name()
                    + " needs the load at which it was measured: add its requests per second, such as --rate "
                    + (draft.services().size() > 1 ? service.name() + "=" : "") + "200/s");
        }
        Timings times = service.latency().orElseThrow();
        List<String> keys = new ArrayList<>();
        service.rate().ifPresent(rate -> keys.add("rate: " + Settings.digits(rate, 4) + "/s"));
        keys.add("mean: " + Work.time(times.mean()));
        if (times.quantile(0.5) > 0) {
            keys.add("p50: " + Work.time(times.quantile(0.5)));
        }
        if (times.count() >= ENOUGH) {
            keys.add("p99: " + Work.time(times.quantile(0.99)));
        }
        service.settings().set("measured", "{ " + String.join(", ", keys) + " }", Source.MEASURED);
    }

    /** Fits a service after those that it calls. */
    private void visit(DraftService service) {
        if (visited.add(service.name())) {
            specs.get(service.name())
                    .targets()
                    .forEach(callee -> draft.find(callee).ifPresent(this::visit));
            if (service.latency().isPresent() && !service.settings().isGiven("work")) {
                fit(service);
            }
        }
    }

    private void fit(DraftService service) {
        String name = service.name();
        ServiceSpec spec = specs.get(name);
        List<ServiceSpec> others = specs.values().stream()
                .filter(each -> !each.name().equals(name))
                .toList();
        Rig whole = new Rig(scenario, spec, others, rates.get(name), requests);
        // The wait for a thread that is held during calls depends on those calls.
        Optional<Timings> own = service.ownTime().filter(any -> !spec.calls().holdsCore());
        Timings times = own.or(service::latency).orElseThrow();
        Rig rig = (own.isPresent() ? whole.ofOwnTime() : whole).alone(rates);
        Settings keys = service.settings();
        boolean known = keys.isGiven(CORES) || keys.has("servers.groups");
        WorkSearch found =
                known ? WorkSearch.of(rig, Slices.of(times)) : Threads.fit(rig, times, Threads.of(spec), allTraced);
        Work work = found.simplest(times.count());
        keys.set("work", work.yaml(), Source.MEASURED);
        int cores = Threads.of(found.rig().service());
        if (!known) {
            String shown = Threads.of(spec) > 1
                    ? "traces show at least " + Threads.of(spec) + " threads"
                    : "latency does not show the threads";
            keys.set(
                    CORES,
                    Integer.toString(cores),
                    Source.guess(shown + "; " + Math.round(100 * found.busy()) + " % busy"));
            guessed.add(name);
        }
        specs.put(name, (known ? spec : Threads.set(spec, cores)).withWork(new Drawn(work.shape())));
    }
}
