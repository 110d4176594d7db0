package dev.drydock.scenario.recount;

import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts elections and the time without a leader. */
final class LeadersRecount implements Recount {

    private static final long SECOND = 1_000_000_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** A time with one leader in one term, or without any. */
    private static final class Reign {
        int leader = -1;
        long term = -1;
        long from;
        long until = NEVER;
        long age;
        long ageAtEnd = NEVER;
        boolean inTrial;
        long messages;
        long bytes;
    }

    @Override
    public List<String> measures() {
        return List.of(
                "leaderless\\..*",
                "firstTimeout",
                "firstLeader",
                "lastingLeader",
                "elections",
                "leader.elsewhere",
                "terms",
                "splitVotes",
                "split");
    }

    @Override
    public int scenarios() {
        return 30;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        List<GroupTrial> shards = GroupTrial.ofShards(spec, seed);
        Map<String, Long> counts = new TreeMap<>();
        boolean open = false;
        for (GroupTrial trial : shards) {
            trial.run(() -> {});
            boolean neverRan = trial.all("START").findAny().isEmpty()
                    && trial.spec.group().protocol().electsLeader();
            if (!neverRan && terms(trial.events, Role.values()).isEmpty()) {
                continue;
            }
            List<Reign> reigns = reigns(trial).stream()
                    .filter(reign -> reign.from < counted.end)
                    .toList();
            List<Reign> gaps = reigns.stream().filter(reign -> reign.leader < 0).toList();
            boolean namedRegistry = GroupModel.read(trial.group, "hastened");
            if (namedRegistry && gaps.getFirst().until < SECOND) {
                gaps.getFirst().until = 0;
            }
            LongSummaryStatistics lengths = gaps.stream()
                    .mapToLong(gap -> counted.measured(gap.from, gap.until))
                    .summaryStatistics();
            open |= gaps.getLast().until > counted.end;
            NavigableSet<Long> stood = terms(trial.untilEnd(), Role.CANDIDATE);
            Set<Long> led = terms(trial.untilEnd(), Role.LEADER);
            counts.merge("leaderless.total", lengths.getSum(), Math::max);
            counts.merge("leaderless.longest", lengths.getMax(), Math::max);
            counts.merge(
                    "terms", terms(trial.untilEnd(), Role.values()).stream().reduce(0L, Math::max), Math::max);
            counts.merge("elections", (long) stood.size(), Long::sum);
            counts.merge(
                    "splitVotes",
                    stood.stream()
                            .filter(term -> !led.contains(term) && stood.higher(term) != null)
                            .count(),
                    Long::sum);
            if (shards.size() == 1) {
                countLosses(gaps.stream().filter(gap -> gap.inTrial).toList(), counted);
                countPlace(
                        GroupModel.<ClusterSpec>read(trial.group, "cluster", "spec")
                                .group()
                                .leaders(),
                        reigns,
                        counted);
                if (namedRegistry) {
                    continue;
                }
                countFirsts(trial, reigns, counted);
                if (!stood.isEmpty() && (stood.size() > 1 || led.contains(stood.first()))) {
                    counted.put("split", led.contains(stood.first()) ? 0 : 1);
                }
            }
        }
        for (String name : counts.keySet()) {
            counted.put(name, counts.get(name).doubleValue(), open && name.startsWith("leaderless"));
        }
        return shards.getFirst().outcome.record();
    }

    private static List<Reign> reigns(GroupTrial trial) {
        List<Reign> reigns = new ArrayList<>(List.of(new Reign()));
        GroupRoles roles = new GroupRoles();
        for (Event event : trial.events) {
            roles.take(event);
            Reign last = reigns.getLast();
            if (event.is("SEND")) {
                last.messages++;
                last.bytes += ((Message) event.detail()).bytes();
            } else if (roles.leader() != last.leader || roles.highestLed != last.term) {
                last.until = event.time();
                last.ageAtEnd = event.age();
                Reign next = new Reign();
                next.leader = roles.leader();
                next.term = roles.highestLed;
                next.from = event.time();
                next.age = last.leader >= 0 && last.term == next.term ? last.age : event.age();
                next.inTrial = !event.inPrelude() && event.age() > 0;
                reigns.add(next);
            }
        }
        return reigns;
    }

    private static void countLosses(List<Reign> losses, Counted counted) {
        if (!losses.isEmpty()) {
            Map<String, ToLongFunction<Reign>> parts = Map.of(
                    "mean",
                    gap -> Math.min(gap.until, counted.end) - gap.from,
                    "messages",
                    gap -> gap.messages,
                    "bytes",
                    gap -> gap.bytes);
            parts.forEach((name, part) -> counted.put(
                    "leaderless." + name,
                    losses.stream().mapToLong(part).average().orElseThrow(),
                    losses.getLast().until > counted.end));
        }
    }

    private static void countPlace(List<NodeId> asked, List<Reign> reigns, Counted counted) {
        double led = 0;
        double elsewhere = 0;
        for (Reign reign : reigns) {
            if (reign.leader >= 0 && !asked.isEmpty()) {
                double time = (double) counted.measured(reign.from, reign.until);
                led += time;
                elsewhere += asked.contains(new NodeId(reign.leader + 1)) ? 0 : time;
            }
        }
        counted.ratio("leader.elsewhere", elsewhere, led);
    }

    private static void countFirsts(GroupTrial trial, List<Reign> reigns, Counted counted) {
        long ageAtEnd = counted.end + trial.ofNodes.now() - trial.simulation.now();
        BiConsumer<String, Optional<Long>> put =
                (name, age) -> counted.put(name, age.orElse(ageAtEnd).doubleValue(), age.isEmpty());
        Optional<Long> led = changes(trial.events, Role.LEADER).map(Event::age).findFirst();
        Optional<Long> stood = changes(trial.events, Role.CANDIDATE, Role.PRE_CANDIDATE)
                .map(Event::age)
                .findFirst();
        put.accept("firstLeader", led);
        if (stood.isPresent() || led.isEmpty()) {
            put.accept("firstTimeout", stood);
        }
        put.accept(
                "lastingLeader",
                reigns.stream()
                        .filter(reign -> reign.leader >= 0
                                && (reign.ageAtEnd - reign.age >= SECOND || reign.until >= counted.end))
                        .map(reign -> reign.age)
                        .findFirst());
    }

    private static Stream<Event> changes(List<Event> events, Role... roles) {
        return events.stream()
                .filter(event -> event.detail() instanceof Note.RoleChanged change
                        && List.of(roles).contains(change.role()));
    }

    private static NavigableSet<Long> terms(List<Event> events, Role... roles) {
        return changes(events, roles)
                .map(event -> ((Note.RoleChanged) event.detail()).term())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
