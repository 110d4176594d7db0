package dev.drydock.scenario.recount;

import dev.drydock.protocol.CommitCounts;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.sim.disk.CheckpointRecord;
import dev.drydock.sim.node.SimNode;
import dev.drydock.trial.TrialSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the messages, writes and commits of a group. */
final class CostRecount implements Recount {

    @Override
    public List<String> measures() {
        return List.of(
                "(messages|bytes)(\\.[A-Z]\\w*)?",
                "(messages|bytes|syncs)PerOperation",
                "fastCommits",
                "(journal|checkpoint)\\.bytes");
    }

    @Override
    public int scenarios() {
        return 18;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        List<GroupTrial> shards = GroupTrial.ofShards(spec, seed);
        Map<String, Double> sums =
                new TreeMap<>(Map.of("messages", 0.0, "bytes", 0.0, "journal.bytes", 0.0, "checkpoint.bytes", 0.0));
        Set<Object> syncs = new HashSet<>();
        double fast = 0;
        double slow = 0;
        for (GroupTrial trial : shards) {
            watchSyncs(trial);
            trial.run(() -> {});
            for (Event event : trial.untilEnd()) {
                double weight = trial.isMeasured(event) ? 1 : 0;
                if (event.is("SEND")) {
                    for (String type :
                            List.of("", "." + event.detail().getClass().getSimpleName())) {
                        sums.merge("messages" + type, weight, Double::sum);
                        sums.merge("bytes" + type, weight * ((Message) event.detail()).bytes(), Double::sum);
                    }
                } else if (event.is("PERSIST")) {
                    sums.merge(
                            event.detail() instanceof CheckpointRecord ? "checkpoint.bytes" : "journal.bytes",
                            weight * ((JournalRecord) event.detail()).bytes(),
                            Double::sum);
                }
            }
            trial.measured("synced").map(Event::detail).forEach(syncs::add);
            fast += (double) trial.measured(CommitCounts.FAST).count();
            slow += (double) trial.measured(CommitCounts.SLOW).count();
        }
        GroupTrial any = shards.getFirst();
        double succeeded = (double) any.outcome.history().operations().stream()
                .filter(each -> each.outcome() == Outcome.OK && any.isMeasured(each.completedNanos()))
                .count();
        sums.forEach(counted::put);
        counted.ratio("messagesPerOperation", sums.get("messages"), succeeded);
        counted.ratio("bytesPerOperation", sums.get("bytes"), succeeded);
        counted.ratio("syncsPerOperation", syncs.size(), succeeded);
        counted.ratio("fastCommits", fast, fast + slow);
        return any.outcome.record();
    }

    /** Adds an event {@code synced} for each sync, whose detail is equal for the shards that share it. */
    static void watchSyncs(GroupTrial trial) {
        for (SimNode<?, ?> node : trial.nodes) {
            node.disk().attach(records -> {
                trial.add("synced", node.index(), trial.simulation.events());
                node.durable(records);
            });
        }
        // A disk that takes no time syncs after each step that wrote.
        Set<Integer> wrote = new HashSet<>();
        trial.listener = trial.listener.andThen(event -> {
            if (event.is("PERSIST") && trial.nodes.get(event.node()).disk().instant()) {
                wrote.add(event.node());
            } else if (event.is("stepped") && wrote.remove(event.node())) {
                trial.add("synced", event.node(), new Object());
            }
        });
    }
}
