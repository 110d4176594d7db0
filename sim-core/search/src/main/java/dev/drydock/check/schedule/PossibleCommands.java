package dev.drydock.check.schedule;

import dev.drydock.protocol.InputException;
import java.util.List;
import java.util.stream.IntStream;

/** Decides whether a command of a {@link Script} would do anything in a group's present state. */
public final class PossibleCommands {
    private PossibleCommands() {}

    /** Returns the number in a name such as {@code n1}; 0 if it is not one. */
    public static int node(String word) {
        return word.matches("n[1-9][0-9]{0,3}") ? Integer.parseInt(word.substring(1)) : 0;
    }

    /** Returns the number of a node in a group of this size, or throws an {@link InputException}. */
    public static int requireNode(int nodes, String word) {
        int node = node(word);
        if (node < 1 || node > nodes) {
            throw new InputException(
                    "there is no " + (node < 1 ? "node '" + word + "'" : word) + "; the nodes are n1 to n" + nodes);
        }
        return node;
    }

    /** True if a node has set a timer; both are named as in commands. */
    public static boolean isSet(Group<?, ?> group, String node, String timer) {
        return group.node(requireNode(group.size(), node)).timers().stream()
                .anyMatch(each -> Transcript.of(each).equals(timer));
    }

    /** True if a command makes a new client send a request. */
    public static boolean hasNewClient(List<String> command) {
        return List.of("write", "read", "cas", "administer").contains(command.getFirst());
    }

    /** True if a command fires a timer that the protocol cannot have. Only an enum shows all of its timers. */
    static boolean namesUnknownTimer(Group<?, ?> group, List<String> command) {
        return command.getFirst().equals("timeout")
                && command.size() > 2
                && !group.words().timers().isEmpty()
                && group.words().timers().stream()
                        .allMatch(each ->
                                each instanceof Enum && !Transcript.of(each).equals(command.get(2)));
    }

    /** Returns why a command would do nothing, or lacks its message or timer; empty if it is possible. */
    static String whyImpossible(Group<?, ?> group, List<String> command) {
        String objection = Channels.objection(group, command);
        String why = objection.isEmpty() ? whyIdle(group, command, false) : objection;
        if (!why.isEmpty() || command.size() < 3) {
            return why;
        }
        return switch (command.getFirst()) {
            case "timeout" ->
                isSet(group, command.get(1), command.get(2)) ? "" : command.get(1) + " has not set this timer";
            case "deliver-one", "lose-one", "duplicate-one" -> whyMissing(group, command);
            default -> "";
        };
    }

    /**
     * Returns why a command would do nothing; empty if it would do something.
     *
     * @param advises whether to add what a person can do instead
     */
    public static String whyIdle(Group<?, ?> group, List<String> command, boolean advises) {
        String name = command.size() < 2 ? "" : command.get(1);
        int node = node(name) == 0 ? 0 : requireNode(group.size(), name);
        boolean up = node > 0 && group.isUp(node);
        return switch (command.getFirst()) {
            case "crash" -> node > 0 && !up ? name + " is down already" : "";
            case "start" ->
                up ? name + " is up already" : node == 0 && all(group, true) ? "all nodes are up already" : "";
            case "timeout", "write", "read", "cas", "again", "administer" ->
                node > 0 && !up ? name + " is down" + (advises ? "; start it first" : "") : "";
            case "sync" -> node > 0 && !group.node(node).awaitsSync() ? name + " has no unfinished write" : "";
            case "deliver", "drop" ->
                switch (command.size()) {
                    case 1 ->
                        group.waiting() == 0
                                ? "no message is in flight" + (advises ? "; fire a timer with 'next-timer'" : "")
                                : "";
                    case 3 -> whyMissing(group, command);
                    default -> throw new InputException("'" + command.getFirst() + "' must name two nodes, or none");
                };
            case "next-timer" -> all(group, false) ? "no timer is set, because all nodes are down" : "";
            default -> "";
        };
    }

    private static String whyMissing(Group<?, ?> group, List<String> command) {
        String which = command.size() > 3 ? command.get(3) : "1";
        int from = requireNode(group.size(), command.get(1));
        int to = requireNode(group.size(), command.get(2));
        // Performing the command reports what is no number.
        if (!which.matches("[0-9]{1,9}") || Script.message(group, command).isPresent()) {
            return "";
        }
        return (group.place(from, to, 1).isPresent() ? "fewer than " + which + " messages are" : "no message is")
                + " in flight from " + command.get(1) + " to " + command.get(2);
    }

    /** True if all nodes are up, or all are down. */
    static boolean all(Group<?, ?> group, boolean up) {
        return IntStream.range(1, group.size() + 1).allMatch(node -> group.isUp(node) == up);
    }
}
