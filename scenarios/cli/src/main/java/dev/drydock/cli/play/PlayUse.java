package dev.drydock.cli.play;

import dev.drydock.check.schedule.ScriptCommand;
import dev.drydock.player.own.MeantCommand;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.scene.Landmarks;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.stream.Stream;

/** The commands of a session, for help and completion. */
final class PlayUse {
    private static final String LOGS =
            "In the logs, x=1 (2) is the command x=1 of term 2, and a bar follows what is committed.";

    private static final String KINDS = String.join(", ", Landmarks.NAMES);

    /** Commands that look around; all others change what happens. */
    static final List<ScriptCommand> LOOKING = List.of(
            new ScriptCommand("step", "Goes forward one step; Enter alone also picks the likely next event."),
            new ScriptCommand("back [NUMBER]", "Goes back one step, or this many."),
            new ScriptCommand("goto PLACE", "Goes to a step such as 214, or to a time such as 21.3s."),
            new ScriptCommand("next EVENT", "Goes to the next event of a kind: " + KINDS + ", or a node such as n2."),
            new ScriptCommand("previous EVENT", "Goes to the previous event of that kind."),
            new ScriptCommand("why", "Explains the last step, with everything that the node did."),
            new ScriptCommand("show [NODE]", "Shows the whole state of a node, or of all."),
            new ScriptCommand("entry NUMBER", "Lists what happened to an entry of the log."),
            new ScriptCommand("tell PLACE PLACE", "Lists the key events between two steps or times."),
            new ScriptCommand("choices", "Lists the possible next events; type a number to pick one."),
            new ScriptCommand("goal", "Shows the task of the chapter, and what is still missing."),
            new ScriptCommand("hint", "Gives the next hint for the goal."),
            new ScriptCommand("chapter [NUMBER]", "Goes to the next chapter, or to this one."),
            new ScriptCommand("undo", "Undoes the last command."),
            new ScriptCommand(
                    "save [FILE]", "Saves all chapters as a script; without a name, shows the command that opens it."),
            new ScriptCommand("help", "Shows this list."),
            new ScriptCommand("quit", "Quits the player."));

    private PlayUse() {}

    private static Stream<ScriptCommand> deciding() {
        return OwnPlay.commands().stream()
                .filter(command ->
                        LOOKING.stream().noneMatch(other -> other.name().equals(command.name())));
    }

    /** Returns all commands. */
    static List<ScriptCommand> all() {
        return Stream.concat(LOOKING.stream(), deciding()).toList();
    }

    /** Throws an exception if there is no such command, before it has any effect. */
    static void requireKnown(String command) {
        String name = command.split("\\s+", 2)[0];
        List<String> names = all().stream().map(ScriptCommand::name).distinct().toList();
        if (!names.contains(name)) {
            throw new InputException("there is no command '" + name + "'"
                    + MeantCommand.of(name, names)
                            .map(near -> "; did you mean '" + near + "'?")
                            .orElse("; see 'help'"));
        }
    }

    /** Throws an exception if a command to look around has more words than its usage. */
    static void checkLength(TypedLine line) {
        for (ScriptCommand command : LOOKING) {
            if (command.name().equals(line.name())
                    && line.size() > command.words().size()) {
                throw new InputException("'" + line.text() + "' has too many words; the form is " + command.usage());
            }
        }
    }

    static String help(int width) {
        return "To look around:\n" + table(LOOKING, width) + "\nTo decide what happens:\n"
                + table(deciding().toList(), width) + "\n"
                + TextStyle.wrap(LOGS, width, "") + "\n";
    }

    /** Returns the help of a chapter about services, which has neither nodes nor logs to look at. */
    static String helpForServices(int width) {
        List<ScriptCommand> commands = LOOKING.stream()
                .filter(command -> !command.name().matches("next|previous|why|entry|tell"))
                .map(command -> switch (command.name()) {
                    case "goto" -> new ScriptCommand("goto NUMBER", "Goes to a step.");
                    case "show" -> new ScriptCommand("show", "Describes the services as they are now.");
                    case "choices" -> new ScriptCommand("choices", "Lists the sliders and choices that can be set.");
                    default -> command;
                })
                .toList();
        return "To look around:\n" + table(commands, width) + "\n"
                + TextStyle.wrap("Any other line is a command of the script, such as 'set load 80%'.", width, "")
                + "\n";
    }

    private static String table(List<ScriptCommand> commands, int width) {
        Block table = new Block.Table(
                List.of(Column.text("command"), Column.text("what it does")),
                commands.stream()
                        .map(command -> List.of(Cell.of(command.usage()), Cell.of(command.about())))
                        .toList());
        return BlockText.of(List.of(table), "  ", new TextStyle(false, true, width));
    }
}
