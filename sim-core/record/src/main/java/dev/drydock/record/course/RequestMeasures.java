package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import java.util.List;
import java.util.stream.Stream;

/** Declares what {@link ServiceStats} measures. */
public final class RequestMeasures {

    private RequestMeasures() {}

    /** Declares the counts, shares and rates. */
    public static List<Measure> outcomes() {
        return Measure.group(
                "Service",
                Measure.rate(Measures.ARRIVALS, "Arrivals", "Requests per second that arrived at the service.")
                        .preferring(Better.NEITHER)
                        .phrased("arrival rate"),
                Measure.rate(Measures.GOODPUT, "Goodput", "Requests per second that were answered successfully.")
                        .ranked(60)
                        .answering(30)
                        .tolerating(0.05),
                Measure.share(
                                Measures.ERRORS,
                                "Errors",
                                "Share of requests that ended without success, for whatever reason.")
                        .phrased("error rate")
                        .stated("%s of requests failed")
                        .ranked(70)
                        .tolerating(0.02)
                        .with(traits -> traits.ifZero("no request failed").leavesOut(Measures.UNFINISHED)),
                Measure.share(
                                Measures.UNFINISHED,
                                "Never answered",
                                "Share of requests that had not ended when the trial ended.")
                        .phrased("share of unanswered requests")
                        .stated("%s of requests were never answered")
                        .ranked(72)
                        .with(traits -> traits.kind(Traits.Kind.LOSS)),
                Measure.share(Measures.LOST, "Lost requests", "Share of requests that failed or were never answered.")
                        .phrased("share of lost requests")
                        .stated("%s of requests failed or were never answered")
                        .tolerating(0.02)
                        .with(traits -> traits.kind(Traits.Kind.LOSS).ifZero("every request succeeded")),
                Measure.period(
                                Measures.OUTAGE_REQUESTS,
                                "Longest outage for users",
                                "Longest time from a moment at which a request was waiting until the next success of any, or to the end of"
                                        + " the load. Only if a service calls the group, whose own is outage.")
                        .ranked(76)
                        .answering(5)
                        .tolerating(0.25)
                        .with(traits -> traits.ifUnended(
                                "the longest outage for users was %s or more, and one outlasted its trial")),
                Measure.count(Measures.IN_SYSTEM, "Requests in progress", "Mean number of requests under way.")
                        .phrased("number of requests in progress")
                        .tolerating(0.25),
                Measure.indicator(
                                Measures.OVERLOADED,
                                "Trials with a growing backlog",
                                "1 if there is no steady state: the load is at least the capacity, here or at a service that this one"
                                        + " waits for, or the backlog kept growing in the second half of the load; otherwise 0. Without"
                                        + " services, it is about the operations of a group with open-loop clients, where a collapse counts too.")
                        .phrased("share of trials with a growing backlog")
                        .ranked(74)
                        .with(traits -> traits.ifOne("the backlog kept growing")),
                Measure.indicator(
                                Measures.RECOVERED,
                                "Recovered at the end",
                                "1 if at least 90% of the requests that arrived in the last tenth of the load succeeded, and"
                                        + " closed-loop clients lost at most 10% of that time to requests that did not; otherwise, or if it is overloaded, 0."
                                        + " If a server or group that it needs is down, frozen or slowed when the load ends, answers count for only another tenth.")
                        .preferring(Better.HIGHER)
                        .phrased("share of trials that recovered")
                        .ranked(230)
                        .with(traits -> traits.ifOne("the service recovered")));
    }

    /** Declares the statistics of times. */
    public static List<Measure> latencies() {
        return Stream.of(
                        LatencyFigures.measures(
                                Measures.SOJOURN,
                                Measures.SERVICE_FIGURES,
                                "Latency",
                                "latency of successful requests, from arrival to answer.",
                                Measures.LOST),
                        LatencyFigures.measures(
                                Measures.WAIT,
                                Measures.SERVICE_FIGURES,
                                "Waiting time at servers",
                                "waiting time of successful requests in servers' queues, without attempts that were given up.",
                                Measures.LOST))
                .flatMap(List::stream)
                .map(each -> switch (each.name()) {
                    case "sojourn.mean" -> each.ranked(80).answering(20).tolerating(0.2);
                    case "sojourn.p50" -> each.ranked(90);
                    case "sojourn.p99" -> each.ranked(100).answering(10);
                    case "sojourn.p999" -> each.ranked(110);
                    case "wait.mean" -> each.ranked(120);
                    default -> each;
                })
                .toList();
    }
}
