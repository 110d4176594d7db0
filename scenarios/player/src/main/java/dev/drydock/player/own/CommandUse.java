package dev.drydock.player.own;

import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.ScriptCommand;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.player.story.IdleCommand;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.TimerName;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that commands are complete and would do something, so that people learn at once what is wrong. */
final class CommandUse {
    private static final String START_FIRST = "; start it first";

    /** If these have no effect, what they ask for is the case already. Others, such as a write to a crashed node, fail. */
    private static final List<String> MAY_BE_IDLE = List.of("deliver", "drop", "start", "crash", "sync");

    /** Commands of plays, beside those of all scripts. */
    static final List<ScriptCommand> OWN = List.of(
            new ScriptCommand(
                    "log NODE ENTRY ...",
                    "Before the first start: the entries of a node's log; for Raft, their terms."),
            new ScriptCommand("term NODE NUMBER", "Before the first start: the term that a node has seen."),
            new ScriptCommand("run DURATION", "Lets time run: messages arrive after 15 to 19 ms, and timers fire."),
            new ScriptCommand("loss PERCENT", "From now on, run loses this share of the messages, such as 10%."),
            new ScriptCommand("disconnect NODE NODE", "Cuts the link between two nodes, in both directions."),
            new ScriptCommand("connect NODE [NODE]", "Restores all links of a node, or the one between two."),
            new ScriptCommand("partition NODE ...", "Cuts these nodes off from all others, but not from each other."),
            new ScriptCommand("expect CONDITION ...", "Fails unless the condition holds."),
            new ScriptCommand("protocol NAME", "Begins the script: the protocol that all nodes run."),
            new ScriptCommand("undo", "Takes the last command back."));

    private static final List<String> NAMES =
            ScriptCommand.ALL.stream().map(ScriptCommand::name).distinct().toList();

    private CommandUse() {}

    /** True if scripts of every protocol have this command. */
    static boolean isKnown(String name) {
        return NAMES.contains(name);
    }

    /** Returns the number in a name such as {@code n1}; 0 if it is not one. */
    static int node(String word) {
        return word.matches("n[1-9][0-9]{0,3}") ? Integer.parseInt(word.substring(1)) : 0;
    }

    /**
     * Returns the number of a node of the group.
     *
     * @throws InputException if the word names none
     */
    static int requireNode(Group<?, ?> group, String word) {
        return requireNode(group.size(), word);
    }

    static int requireNode(int nodes, String word) {
        int node = node(word);
        if (node < 1 || node > nodes) {
            throw new InputException(
                    "there is no " + (node < 1 ? "node '" + word + "'" : word) + "; the nodes are n1 to n" + nodes);
        }
        return node;
    }

    /** Returns why a word is no command, if a protocol cannot make a journal of it either. */
    static InputException unknown(String name, InputException refused) {
        if (OWN.stream().anyMatch(command -> command.name().equals(name))) {
            return refused;
        }
        return new InputException(
                "there is no command '" + name + "'"
                        + MeantCommand.of(name, all())
                                .map(near -> "; did you mean '" + near + "'?")
                                .orElse("; help lists them"),
                refused);
    }

    /** The names of all commands. */
    static List<String> all() {
        return Stream.concat(NAMES.stream(), OWN.stream().map(ScriptCommand::name))
                .toList();
    }

    /**
     * Checks the number of words of a command.
     *
     * @throws InputException if a word is missing, or there is one too many
     */
    static void checkLength(List<String> command) {
        List<ScriptCommand> forms = new ArrayList<>(ScriptCommand.ALL);
        forms.addAll(OWN);
        forms.removeIf(form -> !form.name().equals(command.get(0)));
        String last = command.getLast();
        boolean numbered = hasNewClient(command) && last.matches("#[0-9]+(\\.[0-9]+)?");
        int count = command.size() - (numbered ? 1 : 0);
        if (!forms.isEmpty() && forms.stream().noneMatch(form -> fits(form, count))) {
            throw new InputException("'" + String.join(" ", command) + "' has too "
                    + (tooFew(forms, count) ? "few" : "many")
                    + " words; the form is "
                    + Nearest.oneOf(forms.stream().map(ScriptCommand::usage).toList()));
        }
    }

    private static boolean fits(ScriptCommand form, int count) {
        return count >= least(form)
                && (form.usage().contains("...") || count <= form.words().size());
    }

    private static boolean tooFew(List<ScriptCommand> forms, int count) {
        return forms.stream().allMatch(form -> count < least(form));
    }

    private static int least(ScriptCommand form) {
        String required =
                form.usage().replaceAll("\\[.*", "").replace("...", "").strip();
        return required.split(" ").length;
    }

    /**
     * Checks that a command that a person gives now would do something.
     *
     * @throws InputException if not; the message says why
     */
    static void checkEffect(Group<?, ?> group, List<String> command) {
        String objection = Channels.objection(group, command);
        String why = objection.isEmpty() ? whyIdle(group, command) : objection;
        if (!why.isEmpty()) {
            throw objection.isEmpty() && MAY_BE_IDLE.contains(command.getFirst())
                    ? new IdleCommand(why)
                    : new InputException(why);
        }
    }

    /**
     * Returns why a command would do nothing, or which of its messages is not in flight or timers is not set; empty if it is
     * possible.
     */
    static String whyImpossible(Group<?, ?> group, List<String> command) {
        String objection = Channels.objection(group, command);
        if (!objection.isEmpty()) {
            return objection;
        }
        return switch (command.getFirst()) {
            case "timeout" ->
                isSet(group, command.get(1), command.get(2))
                        ? ""
                        : command.get(1) + (group.isUp(node(command.get(1))) ? " has not set this timer" : " is down");
            case "deliver-one", "lose-one", "duplicate-one" -> whyMissing(group, command);
            default -> whyIdle(group, command).replace(START_FIRST, "");
        };
    }

    private static String whyMissing(Group<?, ?> group, List<String> command) {
        String which = command.size() > 3 ? command.get(3) : "1";
        // Performing the command reports what is no number.
        if (!which.matches("[0-9]{1,9}")) {
            return "";
        }
        int from = requireNode(group, command.get(1));
        int to = requireNode(group, command.get(2));
        if (group.place(from, to, Integer.parseInt(which)).isPresent()) {
            return "";
        }
        return (group.place(from, to, 1).isPresent() ? "fewer than " + which + " messages are" : "no message is")
                + " under way from " + command.get(1) + " to " + command.get(2);
    }

    /** True if a node has set a timer; both are named as in commands. */
    static boolean isSet(Group<?, ?> group, String node, String timer) {
        return group.node(requireNode(group, node)).timers().stream()
                .anyMatch(each -> Transcript.of(each).equals(timer));
    }

    /** True if a command makes a new client send a request. */
    static boolean hasNewClient(List<String> command) {
        return List.of("write", "read", "cas", "administer").contains(command.getFirst());
    }

    /** Returns why a command would do nothing; empty if it would do something. */
    private static String whyIdle(Group<?, ?> group, List<String> command) {
        int node = command.size() < 2 ? 0 : node(command.get(1));
        if (node > 0) {
            requireNode(group, command.get(1));
        }
        boolean up = node > 0 && group.isUp(node);
        return switch (command.get(0)) {
            case "crash" -> node > 0 && !up ? command.get(1) + " is down already" : "";
            case "start" ->
                up
                        ? command.get(1) + " is up already"
                        : node == 0 && all(group, true) ? "all nodes are up already" : "";
            case "timeout" -> node > 0 && !up ? command.get(1) + " is down" + START_FIRST : timer(group, command);
            case "write", "read", "cas", "again", "administer" ->
                node > 0 && !up ? command.get(1) + " is down" + START_FIRST : "";
            case "sync" ->
                node > 0 && !group.node(node).awaitsSync() ? command.get(1) + " has no unfinished write" : "";
            case "deliver", "drop" -> messages(group, command);
            case "next-timer" -> all(group, false) ? "no timer is set, because all nodes are down" : "";
            default -> "";
        };
    }

    private static String messages(Group<?, ?> group, List<String> command) {
        if (command.size() == 1) {
            return group.waiting() == 0 ? "no message is under way" : "";
        }
        if (command.size() != 3) {
            throw new InputException("'" + command.get(0) + "' must name two nodes, or none");
        }
        return group.place(requireNode(group, command.get(1)), requireNode(group, command.get(2)), 1)
                        .isPresent()
                ? ""
                : "no message is under way from " + command.get(1) + " to " + command.get(2);
    }

    private static boolean all(Group<?, ?> group, boolean up) {
        for (int number = 1; number <= group.size(); number++) {
            if (group.isUp(number) != up) {
                return false;
            }
        }
        return true;
    }

    /** Throws an {@link InputException} if a command fires an unknown timer of a node that is up. */
    static void checkTimer(Group<?, ?> group, List<String> command) {
        int node = command.size() < 2 ? 0 : node(command.get(1));
        if (command.getFirst().equals("timeout") && (node == 0 || (node <= group.size() && group.isUp(node)))) {
            String unknown = timer(group, command);
            if (!unknown.isEmpty()) {
                throw new InputException(unknown);
            }
        }
    }

    private static String timer(Group<?, ?> group, List<String> command) {
        List<String> names = timers(group);
        return command.size() < 3 || names.contains(command.get(2))
                ? ""
                : "there is no timer '" + command.get(2) + "'" + Nearest.hint(command.get(2), names);
    }

    /** Returns the names of all timers that are known. */
    static List<String> timers(Group<?, ?> group) {
        List<String> names = new ArrayList<>();
        for (TimerName timer : group.words().timers()) {
            names.add(Transcript.of(timer));
        }
        return names;
    }
}
