package dev.drydock.scenario.recount;

import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.RequestEvents.Request;
import dev.drydock.scenario.recount.RequestEvents.Server;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The requests, attempts and servers of balanced services. */
final class RequestRecount implements Recount {

    private static final String[] FIGURES = {"mean", "p50", "p90", "p95", "p99", "p999", "max"};

    /** Under processor sharing, each job's times are rounded to nanoseconds. */
    private static final double ROUNDED_SHARE = 1e-6;

    @Override
    public List<String> measures() {
        return List.of(
                "arrivals",
                "goodput",
                "errors",
                "unfinished",
                "lost",
                "outage.requests",
                "inSystem",
                "recovered",
                "(sojourn|wait)[.].*",
                "utilisation",
                "down",
                "imbalance",
                "attempts",
                "extraAttempts",
                "rejected",
                "timedOut",
                "wastedWork");
    }

    @Override
    public int scenarios() {
        return 400;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        RequestEvents events = new RequestEvents();
        TrialRun run = Trials.of(spec, seed, null, null, events);
        CoreTimes.run(run, events, counted);
        TrialRecord trial = run.outcome(seed, 1).record();
        for (int i = 0; i < events.services.size(); i++) {
            ServiceSpec service = spec.services().orElseThrow().services().get(i);
            // Each service needs those after it. Nodes only crash, so the group is down exactly if it has no leader.
            boolean down = trial.censored().containsKey("leaderless.total")
                    || events.services.stream()
                            .skip(i)
                            .anyMatch(each -> each.servers.stream()
                                    .map(server -> server.speaks.floorEntry(counted.end))
                                    .anyMatch(last -> last != null && !last.getValue()));
            new Count(service, i == 0 ? "" : service.name() + ".", events.services.get(i), counted).all(trial, down);
        }
        return trial;
    }

    private record Count(ServiceSpec spec, String prefix, RequestEvents.Service seen, Counted counted) {

        void all(TrialRecord trial, boolean down) {
            List<Request> requests = spec.fanOut().map(this::wholes).orElse(seen.requests);
            outcomes(requests);
            servers();
            if (spec.withdraws() || spec.servers().admission().isPresent()) {
                calls();
            }
            recovered(requests, trial.measures().getOrDefault(prefix + "overloaded", 0.0) == 1, down);
            if (spec.calls().toGroup()) {
                List<Asked> asked = requests.stream()
                        .map(each -> new Asked(each.start, each.end, each.how == Ended.OK))
                        .toList();
                Asked.countLongest(
                        prefix + "outage.requests",
                        Asked.outages(asked, false),
                        !measured(requests).isEmpty(),
                        counted);
            }
        }

        /** A request ends with the part that gives it enough answers, or too many failures. */
        private List<Request> wholes(FanOutSpec fanOut) {
            List<Request> wholes = new ArrayList<>();
            for (int first = 0; first < seen.requests.size(); first += fanOut.count()) {
                List<Request> parts = new ArrayList<>(seen.requests.subList(first, first + fanOut.count()));
                parts.sort(Comparator.comparingInt(part -> part.order));
                wholes.add(Stream.concat(
                                parts.stream()
                                        .filter(part -> part.how == Ended.OK)
                                        .skip(fanOut.needed() - 1L),
                                parts.stream()
                                        .filter(part -> part.how != Ended.OK)
                                        .skip((long) fanOut.count() - fanOut.needed()))
                        .findFirst()
                        .orElseThrow());
            }
            return wholes;
        }

        private List<Request> measured(List<Request> all) {
            return all.stream().filter(each -> counted.isMeasured(each.start)).toList();
        }

        private void share(String name, List<Request> all, Predicate<Ended> which) {
            counted.ratio(
                    prefix + name,
                    (double) all.stream().filter(each -> which.test(each.how)).count(),
                    all.size());
        }

        private void outcomes(List<Request> all) {
            List<Request> measured = measured(all);
            counted.put(prefix + "arrivals", measured.size() * 1e9 / counted.span());
            counted.put(
                    prefix + "goodput",
                    all.stream()
                                    .filter(each -> each.how == Ended.OK && counted.isMeasured(each.end))
                                    .count()
                            * 1e9
                            / counted.span());
            share("errors", measured, how -> how != null && how != Ended.OK);
            share("unfinished", measured, how -> how == null);
            share("lost", measured, how -> how != Ended.OK);
            counted.put(
                    prefix + "inSystem",
                    all.stream()
                                    .mapToLong(each -> counted.measured(each.start, each.end))
                                    .sum()
                            / counted.span());
            List<Request> ok =
                    measured.stream().filter(each -> each.how == Ended.OK).toList();
            counted.figures(
                    prefix + "sojourn",
                    ok.stream().map(each -> each.end - each.start).toList(),
                    FIGURES);
            List<Long> waits = ok.stream()
                    .map(each -> each.attempts.stream()
                            .filter(attempt -> !attempt.givenUp)
                            .mapToLong(attempt -> Math.round(attempt.waited))
                            .sum())
                    .toList();
            counted.figures(prefix + "wait", waits, FIGURES);
        }

        private void calls() {
            List<Request> parts = measured(seen.requests);
            counted.ratio(
                    prefix + "attempts",
                    parts.stream().mapToInt(each -> each.decisions).sum(),
                    parts.size());
            counted.ratio(
                    prefix + "extraAttempts",
                    parts.stream()
                            .mapToInt(each -> Math.max(0, each.decisions - 1))
                            .sum(),
                    parts.size());
            share("rejected", parts, how -> how == Ended.REJECTED);
            share("timedOut", parts, how -> how == Ended.TIMED_OUT);
            double wasted = seen.requests.stream()
                    .flatMap(each -> each.attempts.stream())
                    .filter(attempt -> attempt.givenUp)
                    .mapToDouble(attempt -> attempt.worked)
                    .sum();
            double busy = sum(server -> server.busy);
            if (busy > 0) {
                counted.within(prefix + "wastedWork", wasted / busy, ROUNDED_SHARE);
            }
        }

        private double sum(ToDoubleFunction<Server> of) {
            return seen.servers.stream().mapToDouble(of).sum();
        }

        private void servers() {
            boolean containers = spec.servers().containers().isPresent();
            double mean = sum(server -> server.busy)
                    / Math.max(1, sum(server -> server.cores * (containers ? server.up(counted) : counted.span())));
            counted.put(prefix + "utilisation", mean);
            if (!containers) {
                counted.ratio(
                        prefix + "imbalance",
                        seen.servers.stream()
                                .mapToDouble(server -> server.busy / server.cores / counted.span())
                                .max()
                                .orElseThrow(),
                        mean);
            }
            if (spec.servers().faults().stream().anyMatch(fault -> fault.trouble() instanceof Trouble.Crash)) {
                counted.put(
                        prefix + "down", 1 - sum(server -> server.up(counted)) / counted.span() / seen.servers.size());
            }
        }

        private void recovered(List<Request> all, boolean overloaded, boolean down) {
            Predicate<Request> served =
                    each -> each.how == Ended.OK && !(down && each.end > counted.end + counted.end / 10);
            Counted tenth = new Counted(counted.end - counted.end / 10, counted.end);
            List<Request> last =
                    all.stream().filter(each -> tenth.isMeasured(each.start)).toList();
            long lostTime = all.stream()
                    .filter(served.negate())
                    .mapToLong(each -> tenth.measured(each.start, each.end))
                    .sum();
            boolean stuck = spec.traffic().isPresent()
                    && spec.traffic().get().arrivals() instanceof ArrivalSpec.Closed loop
                    && 10 * lostTime > loop.clients() * tenth.span();
            if (stuck || !last.isEmpty()) {
                boolean most = 10 * last.stream().filter(served).count() >= 9L * last.size();
                counted.put(prefix + "recovered", most && !stuck && !overloaded ? 1 : 0);
            }
        }
    }
}
