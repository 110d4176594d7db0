package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.player.story.Passage;
import java.util.Arrays;
import java.util.List;

/** Divides a command that makes several things happen into commands for one thing each. */
final class Singles {
    private final Group<?, ?> group;
    private final List<String> command;
    private final long until;
    private Passage rest;
    private int left;

    /**
     * @param group as it was before the command
     * @param until the time up to which a command lets it run
     */
    Singles(Passage whole, Group<?, ?> group, long until) {
        this.group = group;
        this.command = Arrays.asList(whole.command().split(" +"));
        this.until = until;
        this.rest = whole;
        this.left = count();
    }

    private int count() {
        return switch (command.get(0)) {
            case "deliver" ->
                command.size() == 1
                        ? Integer.MAX_VALUE
                        : (int) group.messages().stream().filter(this::isMeant).count();
            case "start" -> command.size() == 1 ? group.size() : 1;
            default -> 1;
        };
    }

    private boolean isMeant(Envelope<?> envelope) {
        return command.size() == 1
                || (envelope.from().toString().equals(command.get(1))
                        && envelope.to().toString().equals(command.get(2)));
    }

    /** True unless all has happened. */
    boolean hasNext() {
        return left > 0;
    }

    /** Returns the next command, which must be performed before the one after it. The first has the text of the whole. */
    Passage next() {
        Passage next = rest.before(command());
        rest = Passage.of(rest.command());
        left--;
        return next;
    }

    private String command() {
        if (command.get(0).equals("run")) {
            return Times.run(Math.max(1, until - group.nowNanos()));
        } else if (command.get(0).equals("deliver")) {
            for (Envelope<?> envelope : group.messages()) {
                if (isMeant(envelope)) {
                    return "deliver-one " + envelope.from() + " " + envelope.to();
                }
            }
        } else if (command.get(0).equals("start") && command.size() == 1) {
            for (int node = 1; node <= group.size(); node++) {
                if (!group.isUp(node)) {
                    return "start n" + node;
                }
            }
        }
        return rest.command();
    }
}
