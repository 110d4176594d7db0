package dev.drydock.scenario.recount;

import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;

/** Whether a backlog grows. Near the capacity that is a judgement, so the loads here are far below or above it. */
final class BacklogRecount implements Recount {

    @Override
    public List<String> measures() {
        return List.of("overloaded", "overloaded.operations");
    }

    @Override
    public int scenarios() {
        return 30;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        RequestEvents events = new RequestEvents();
        TrialOutcome outcome = Trials.of(spec, seed, null, null, events).run(seed, 1, () -> false);
        for (int i = 0; i < events.services.size(); i++) {
            String prefix = i == 0
                    ? ""
                    : spec.services().orElseThrow().services().get(i).name() + ".";
            count(
                    prefix + "overloaded",
                    events.services.get(i).requests.stream()
                            .map(each -> new Asked(each.start, each.end, true))
                            .toList(),
                    counted);
        }
        if (spec.cluster().isPresent()) {
            count(
                    events.services.isEmpty() ? "overloaded" : "overloaded.operations",
                    outcome.history().operations().stream()
                            .map(each -> new Asked(each.intendedNanos(), each.completedNanos(), true))
                            .toList(),
                    counted);
        }
        return outcome.record();
    }

    /** It grows if, in the second half, at least a quarter fewer requests end than begin. */
    private static void count(String name, List<Asked> all, Counted counted) {
        Counted half = new Counted(counted.end / 2, counted.end);
        long begun = all.stream().filter(each -> half.isMeasured(each.start())).count();
        long ended = all.stream().filter(each -> half.isMeasured(each.end())).count();
        counted.put(name, 4 * ended < 3 * begun ? 1 : 0);
    }
}
