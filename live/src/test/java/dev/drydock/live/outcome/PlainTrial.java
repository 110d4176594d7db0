package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.course.Window;
import java.util.List;
import java.util.Optional;

/** A live trial without clients of a group. */
public record PlainTrial(long beganNanos, Window window, List<LiveEvent> events, List<ControllerAction> actions) {
    /** Returns a service named api, with one balancer and no calls. */
    static Served api(List<TrialData.Request> requests, TrialData.Server... servers) {
        return new Served(
                "api",
                requests,
                List.of(servers),
                List.of("api-b1"),
                requests.size(),
                0,
                Optional.empty(),
                TrialData.Calls.NONE,
                tooMuch -> List.of());
    }

    /** Returns its outcome if it has only nodes. */
    public LiveOutcome ofNodes(List<String> nodes) {
        return outcome(nodes, List.of(), List.of());
    }

    LiveOutcome ofServices(List<CounterReading> counted, Served... services) {
        return outcome(List.of(), List.of(services), counted);
    }

    private LiveOutcome outcome(List<String> nodes, List<Served> services, List<CounterReading> counted) {
        return LiveOutcome.of(new TrialData(
                1,
                1,
                beganNanos,
                window,
                nodes,
                nodes,
                events,
                actions,
                Optional.empty(),
                services,
                List.of(),
                counted,
                0,
                Optional.empty(),
                TrialData.Layout.NONE,
                List.of()));
    }
}
