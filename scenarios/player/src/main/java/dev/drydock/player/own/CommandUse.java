package dev.drydock.player.own;

import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.check.schedule.ScriptCommand;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.player.story.IdleCommand;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that commands are complete and would do something, so that people learn at once what is wrong. */
final class CommandUse {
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
        boolean numbered = PossibleCommands.hasNewClient(command) && last.matches("#[0-9]+(\\.[0-9]+)?");
        int count = command.size() - (numbered ? 1 : 0);
        if (!forms.isEmpty() && forms.stream().noneMatch(form -> fits(form, count))) {
            throw new InputException("'" + String.join(" ", command) + "' has too "
                    + (forms.stream().allMatch(form -> count < least(form)) ? "few" : "many")
                    + " words; the form is "
                    + Nearest.oneOf(forms.stream().map(ScriptCommand::usage).toList()));
        }
    }

    private static boolean fits(ScriptCommand form, int count) {
        return count >= least(form)
                && (form.usage().contains("...") || count <= form.words().size());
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
        if (!objection.isEmpty()) {
            throw new InputException(objection);
        }
        String why = PossibleCommands.whyIdle(group, command, true);
        if (!why.isEmpty()) {
            throw MAY_BE_IDLE.contains(command.getFirst()) ? new IdleCommand(why) : new InputException(why);
        }
        checkTimer(group, command);
    }

    /** Throws an {@link InputException} if a command fires an unknown timer of a node that is up. */
    static void checkTimer(Group<?, ?> group, List<String> command) {
        if (!command.getFirst().equals("timeout") || command.size() < 3) {
            return;
        }
        int node = PossibleCommands.node(command.get(1));
        String timer = command.get(2);
        if ((node == 0 || (node <= group.size() && group.isUp(node)))
                && !timers(group).contains(timer)) {
            throw new InputException("there is no timer '" + timer + "'" + Nearest.hint(timer, timers(group)));
        }
    }

    /** Returns the names of all timers that are known. */
    static List<String> timers(Group<?, ?> group) {
        return group.words().timers().stream().map(Transcript::of).toList();
    }
}
