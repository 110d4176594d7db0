package dev.drydock.report.chart;

import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Mark;
import dev.drydock.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Timeline of a trial with one lane for each node, which shows the node's state over time. */
public final class Lanes {

    /** State of a node. */
    public enum State {
        /** Running, without a role or with an unknown one. */
        UP,
        LEARNER,
        FOLLOWER,
        PRE_CANDIDATE,
        CANDIDATE,
        LEADER,
        PAUSED,
        DOWN,
        /** A server that is dead, but on a balancer's list. */
        STALE,
        /** A server that answers, but is missing from a balancer's list. */
        UNLISTED
    }

    /**
     * State of a node over a half-open time range, with its term (0 if unknown). Only the last segment can be empty.
     */
    public record Segment(long fromNanos, long untilNanos, State state, long term) {}

    /** Note about a node, or about the whole cluster, at one moment. */
    record Remark(long timeNanos, String text) {}

    /** States and notes of one node. Segments are ordered by time and do not overlap. */
    public record Lane(String node, List<Segment> segments, List<Remark> remarks) {}

    private static final String WORLD = "-";
    private static final Pattern NODE = Pattern.compile("n\\d+");

    private Lanes() {}

    /** Lanes of a trial, with {@code n2} before {@code n10}, and servers after nodes. Nodes without events have no lane. */
    public static List<Lane> of(TrialRecord trial) {
        Map<String, Builder> builders = new TreeMap<>(
                Comparator.comparing((String node) -> !NODE.matcher(node).matches())
                        .thenComparingInt(Lanes::trailingNumber)
                        .thenComparing(Comparator.naturalOrder()));
        for (TimelineEvent event : trial.timeline()) {
            if (!event.node().equals(WORLD)) {
                builders.computeIfAbsent(event.node(), ignored -> new Builder()).add(event);
            }
        }
        List<Lane> lanes = new ArrayList<>();
        builders.forEach((node, builder) -> lanes.add(builder.finish(node, trial.simulatedNanos())));
        return lanes;
    }

    /** Notes about the whole cluster. */
    static List<Remark> worldRemarks(TrialRecord trial) {
        return trial.timeline().stream()
                .filter(event -> event.node().equals(WORLD))
                .map(event -> new Remark(event.timeNanos(), worldRemark(event)))
                .toList();
    }

    private static String worldRemark(TimelineEvent event) {
        return switch (event.kind()) {
            case ASKED -> "the operator asks: " + event.text();
            case DONE -> "done: " + event.text();
            case REFUSED -> "refused: " + event.text();
            case GIVEN_UP -> "given up: " + event.text();
            default -> event.text();
        };
    }

    private static int trailingNumber(String node) {
        int digits = node.length();
        while (digits > 0 && Character.isDigit(node.charAt(digits - 1))) {
            digits--;
        }
        String number = node.substring(digits);
        return number.isEmpty() || number.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt(number);
    }

    private static final class Builder {
        private final List<Segment> segments = new ArrayList<>();
        private final List<Remark> remarks = new ArrayList<>();
        /** What is shown: the state of the process, unless a list is wrong about it. */
        private State state;

        private State process;
        private State beforePause = State.UP;
        private long since;
        private long term;

        void add(TimelineEvent event) {
            if (event.kind() == TimelineEvent.Kind.MEMBERS) {
                remarks.add(new Remark(event.timeNanos(), "members: " + event.text()));
                return;
            }
            State next;
            if (event.kind() != TimelineEvent.Kind.REMARK) {
                process = next(event.kind());
                next = state == State.STALE || state == State.UNLISTED ? state : process;
            } else if (event.mark() == Mark.RIGHT_AGAIN) {
                next = process == null ? State.UP : process;
            } else if (event.mark() == Mark.STALE || event.mark() == Mark.UNLISTED) {
                next = event.mark() == Mark.STALE ? State.STALE : State.UNLISTED;
            } else {
                remarks.add(new Remark(event.timeNanos(), event.text()));
                return;
            }
            long nextTerm = event.term() == 0 ? term : event.term();
            if (next != state || nextTerm != term) {
                close(event.timeNanos());
            }
            state = next;
            term = nextTerm;
        }

        private State next(TimelineEvent.Kind kind) {
            return switch (kind) {
                case LEARNER -> State.LEARNER;
                case STARTED -> State.UP;
                case FOLLOWER -> State.FOLLOWER;
                case PRE_CANDIDATE -> State.PRE_CANDIDATE;
                case CANDIDATE -> State.CANDIDATE;
                case LEADER -> State.LEADER;
                case CRASHED, HALTED -> State.DOWN;
                case PAUSED -> {
                    beforePause = process == null ? State.UP : process;
                    yield State.PAUSED;
                }
                case RESUMED -> beforePause;
                case MEMBERS, REMARK, ASKED, DONE, REFUSED, GIVEN_UP ->
                    throw new IllegalArgumentException("a remark changes nothing");
            };
        }

        private void close(long now) {
            if (state != null && now > since) {
                segments.add(new Segment(since, now, state, term));
            }
            since = now;
        }

        private Segment last() {
            return segments.get(segments.size() - 1);
        }

        Lane finish(String node, long end) {
            close(end);
            if (state != null && since == end && (segments.isEmpty() || last().state() != state)) {
                // A trial can end at the moment a leader is elected; the empty segment shows that leader.
                segments.add(new Segment(end, end, state, term));
            }
            return new Lane(node, List.copyOf(segments), List.copyOf(remarks));
        }
    }
}
