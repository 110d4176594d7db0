package dev.drydock.check.schedule;

import java.util.Arrays;
import java.util.List;

/**
 * One form of a command of a {@link Script}, for help and completion.
 *
 * @param usage its words, such as {@code timeout NODE TIMER}: those in capitals stand for a value, those in brackets can
 *     be left out, and the last one can be repeated if dots follow it
 * @param about what it does, in one sentence
 */
public record ScriptCommand(String usage, String about) {

    /** All commands that scripts of every protocol have. */
    public static final List<ScriptCommand> ALL = List.of(
            new ScriptCommand("deliver [NODE NODE]", "Delivers all messages, or those from one node to another."),
            new ScriptCommand("deliver-one NODE NODE [NUMBER]", "Delivers one message: the oldest, the second ..."),
            new ScriptCommand("drop [NODE NODE]", "Loses all messages, or those from one node to another."),
            new ScriptCommand("lose-one NODE NODE [NUMBER]", "Loses one message."),
            new ScriptCommand("duplicate-one NODE NODE [NUMBER]", "Sends one message once more."),
            new ScriptCommand("timeout NODE TIMER", "Fires a timer, even if it is not set."),
            new ScriptCommand("next-timer", "Fires the timer that is due first."),
            new ScriptCommand("write NODE TEXT", "A new client writes."),
            new ScriptCommand("read NODE [KEY]", "A new client reads."),
            new ScriptCommand("cas NODE OLD NEW", "A new client writes NEW if the value is OLD (compare-and-set)."),
            new ScriptCommand("again NODE CLIENT", "A client, by its number, repeats its request."),
            new ScriptCommand("start [NODE]", "Starts a node, or all that are down."),
            new ScriptCommand("crash NODE", "Crashes a node."),
            new ScriptCommand(
                    "corrupt NODE NUMBER", "Keeps only the first NUMBER records of a crashed node's journal."),
            new ScriptCommand("wipe NODE", "Crashes a node and empties its disk."),
            new ScriptCommand("lying-disk NODE", "From now on, a crash also loses synced writes."),
            new ScriptCommand("honest-disk NODE", "The disk writes all that it has confirmed."),
            new ScriptCommand("isolate NODE", "Cuts a node off from all others."),
            new ScriptCommand("cut NODE NODE", "Cuts the link from one node to another, in one direction."),
            new ScriptCommand("heal", "Restores all links."),
            new ScriptCommand("mend", "The same as heal."),
            new ScriptCommand("channels KIND ...", "Sets the channels: any, ordered, lossless."),
            new ScriptCommand("slow-disks", "From now on, writes become durable only by sync."),
            new ScriptCommand("slow-writes", "The same, but clocks and snapshots do not wait for sync."),
            new ScriptCommand("sync NODE", "Finishes a node's oldest write."),
            new ScriptCommand("administer NODE add NODE", "An operator adds a member."),
            new ScriptCommand("administer NODE remove NODE", "An operator removes a member."),
            new ScriptCommand("administer NODE members NODE ...", "An operator replaces the members."),
            new ScriptCommand("administer NODE transfer [NODE]", "An operator hands the leadership to another node."),
            new ScriptCommand("jump-clock NODE NANOSECONDS", "Makes a node's clock jump forward, or back."),
            new ScriptCommand("pass NANOSECONDS", "Advances all clocks without firing timers."),
            new ScriptCommand("show", "Shows every node's state."),
            new ScriptCommand("spare", "Adds a node that is not a member."),
            new ScriptCommand("group NUMBER [OPTION ...]", "Opens a group of this number of nodes."));

    /** The first word. */
    public String name() {
        return words().get(0);
    }

    /** The words of the usage, without brackets. */
    public List<String> words() {
        return Arrays.asList(usage.replace("[", "").replace("]", "").split(" "));
    }
}
