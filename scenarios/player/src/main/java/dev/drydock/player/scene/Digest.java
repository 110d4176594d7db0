package dev.drydock.player.scene;

import dev.drydock.player.services.Figures;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Retells a stretch of a run in its key events: crashes, elections with their votes, leaders, broken laws. */
public final class Digest {
    private static final int MOST = 50;
    private static final int MOST_VOTES = 4 * MOST;

    /** A wait is listed if it takes more than this share of a time without a leader. */
    private static final double QUIET_SHARE = 0.25;

    /** How important an event is; of too many, the most important ones are kept. */
    private enum Rank {
        BROKEN,
        CONDITION,
        LEADER,
        ROLE,
        VOTE
    }

    private record Event(int step, Rank rank, String text) {}

    private final Tape tape;
    private final Scenes<?, ?> scenes;

    /** Prepares to retell a tape. */
    public Digest(Tape tape, Scenes<?, ?> scenes) {
        this.tape = tape;
        this.scenes = scenes;
    }

    /**
     * Returns the key events between two times, in order: maps with position, time, node, text and why. In a trial, a time
     * without a leader that reaches into them comes first, with {@code summary}, and its long waits are listed with {@code
     * quiet}; the node of these is empty.
     */
    public List<Map<String, Object>> of(long from, long until) {
        int first = tape.after(from - 1);
        int last = tape.after(until);
        Map<Integer, Event> events = new TreeMap<>();
        elections(first, last, events);
        for (Tape.RoleChange change : tape.roles()) {
            boolean starts = tape.kind(change.step()) == Tape.Kind.START;
            if (!starts && isIn(change.step(), first, last)) {
                Note.RoleChanged role = change.role();
                Rank rank = role.role() == Role.LEADER ? Rank.LEADER : Rank.ROLE;
                add(events, change.step(), rank, "becomes " + StepText.role(role) + " in term " + role.term());
            }
        }
        for (Tape.ConditionChange change : tape.conditions()) {
            if (change.nanos() > 0 && isIn(change.step(), first, last)) {
                String title = scenes.title(change.step());
                add(events, change.step(), Rank.CONDITION, title.substring(title.indexOf(' ') + 1));
            }
        }
        for (Tape.Violation violation : tape.violations()) {
            if (isIn(violation.step(), first, last)) {
                add(
                        events,
                        violation.step(),
                        Rank.BROKEN,
                        (violation.thrown() ? "throws " : "breaks ") + violation.law() + ": " + violation.how());
            }
        }
        List<Event> chosen = new ArrayList<>(events.values());
        if (chosen.size() > MOST) {
            chosen.sort(Comparator.comparing(Event::rank).thenComparingInt(Event::step));
            chosen = new ArrayList<>(chosen.subList(0, MOST));
            chosen.sort(Comparator.comparingInt(Event::step));
        }
        List<Map<String, Object>> digest =
                new ArrayList<>(chosen.stream().map(this::described).toList());
        List<Leaderless> gaps = tape.timers().isEmpty()
                ? List.of()
                : Leaderless.all(tape).stream()
                        .filter(gap -> gap.overlap(from, until) > 0)
                        .toList();
        gaps.stream()
                .max(Comparator.comparingLong(gap -> gap.overlap(from, until)))
                .ifPresent(gap -> {
                    // Without all events, a wait could be false.
                    if (events.size() < MOST_VOTES) {
                        addWaits(gap, first, last, new TreeSet<>(events.keySet()), digest);
                    }
                    digest.sort(Comparator.comparingInt(event -> (int) event.get("position")));
                    String why =
                            gaps.size() == 1 ? "" : "This is the longest of " + gaps.size() + " times without a leader";
                    String votes = scenes.epochName().equals("term") ? "votes" : "promises";
                    digest.add(0, remark("summary", gap.first(), gap.summary(votes), why));
                });
        return digest;
    }

    /** Adds the long waits between the key events of a time without a leader, as far as it lies between two steps. */
    private void addWaits(
            Leaderless gap, int first, int last, SortedSet<Integer> steps, List<Map<String, Object>> digest) {
        steps.add(gap.first());
        steps.add(gap.last());
        int before = -1;
        for (int step : steps.subSet(gap.first(), gap.last() + 1)) {
            boolean known = before >= first && step < last;
            if (known && tape.time(step) - tape.time(before) > QUIET_SHARE * gap.nanos()) {
                String wait = "The election does not move for " + Figures.time(tape.time(step) - tape.time(before));
                String why = switch (tape.content(step)) {
                    case Input.Timeout<?> timeout -> "The nodes wait for a timeout";
                    case Input.Receive<?> receive -> "The next message that matters has not arrived yet";
                    default -> "";
                };
                digest.add(remark("quiet", before, wait, why));
            }
            before = step;
        }
    }

    private Map<String, Object> remark(String kind, int step, String text, String why) {
        Map<String, Object> remark =
                JsonMap.of("position", step + 1, "time", tape.time(step), "node", "", "text", text, kind, true);
        if (!why.isEmpty()) {
            remark.put("why", why);
        }
        return remark;
    }

    private static boolean isIn(int step, int first, int last) {
        return step >= first && step < last;
    }

    private static void add(Map<Integer, Event> events, int step, Rank rank, String text) {
        Event known = events.get(step);
        if (known == null || rank.compareTo(known.rank()) < 0) {
            events.put(step, new Event(step, rank, text));
        }
    }

    /** Adds the messages from and to candidates: most of them are votes. */
    private void elections(int first, int last, Map<Integer, Event> events) {
        SortedSet<Integer> candidates = new TreeSet<>();
        int since = first;
        for (Tape.RoleChange change : tape.roles()) {
            if (change.step() >= last) {
                break;
            }
            votes(since, change.step(), candidates, events);
            Role role = change.role().role();
            if (role == Role.CANDIDATE || role == Role.PRE_CANDIDATE) {
                candidates.add(change.node());
            } else {
                candidates.remove(change.node());
            }
            since = Math.max(first, change.step());
        }
        votes(since, last, candidates, events);
    }

    private void votes(int from, int until, SortedSet<Integer> candidates, Map<Integer, Event> events) {
        for (int step = from; step < until && !candidates.isEmpty() && events.size() < MOST_VOTES; step++) {
            if (tape.content(step) instanceof Input.Receive<?> receive
                    && (candidates.contains(tape.node(step))
                            || candidates.contains(receive.from().number()))) {
                String title = scenes.title(step);
                add(events, step, Rank.VOTE, title.substring(title.indexOf(' ') + 1));
            }
        }
    }

    private Map<String, Object> described(Event event) {
        return JsonMap.filled(
                "position", event.step() + 1,
                "time", tape.time(event.step()),
                "node", tape.name(tape.node(event.step())),
                "text", event.text(),
                "why", String.join(". ", scenes.why(event.step())));
    }
}
