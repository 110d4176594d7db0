package dev.drydock.scenario.recount;

import dev.drydock.protocol.Message;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.sim.node.SimNode;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Counts the rejections that follow messages which arrived before earlier ones. */
final class OvertakingRecount implements Recount {

    @Override
    public List<String> measures() {
        return List.of("rejectedOutOfOrder");
    }

    @Override
    public int scenarios() {
        return 6;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        GroupTrial trial = new GroupTrial(spec, seed, 0);
        List<Map<Object, Deque<Long>>> arrivals = new ArrayList<>();
        for (SimNode<?, ?> node : trial.nodes) {
            arrivals.add(new IdentityHashMap<>());
            trial.group.network().attach(node.index(), (from, message) -> {
                arrivals.get(node.index())
                        .computeIfAbsent(message, any -> new ArrayDeque<>())
                        .add(trial.ofNodes.now());
                node.receive(from, message);
            });
        }
        trial.run(() -> {});
        // Lets the last messages arrive.
        trial.simulation.runFor(1_000_000_000);

        int size = trial.nodes.size();
        long[][] latest = new long[size][size];
        int[][] unanswered = new int[size][size];
        boolean overtook = false;
        int rejected = 0;
        for (Event sent :
                trial.all("SEND").filter(each -> each.time() <= counted.end).toList()) {
            int from = sent.node();
            int to = GroupTrial.index(sent.peer());
            long arrival = arrivals.get(to).get(sent.detail()).remove();
            if (arrival < latest[from][to]) {
                unanswered[from][to]++;
                overtook |= trial.isMeasured(sent);
            }
            latest[from][to] = Math.max(latest[from][to], arrival);
            if (((Message) sent.detail()).asksAgain() && unanswered[to][from] > 0) {
                unanswered[to][from]--;
                rejected += trial.isMeasured(sent) ? 1 : 0;
            }
        }
        if (overtook) {
            counted.put("rejectedOutOfOrder", rejected);
        }
        return trial.outcome.record();
    }
}
