package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.ScriptCommand;
import dev.drydock.player.own.Story.Part;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A group of nodes in which nothing happens by itself: a script says what happens, and every further command belongs to
 * it. The same script always gives the same steps, so a command is taken back by playing the others again.
 */
public final class OwnPlay {
    private final Protocols protocols;
    private final Function<String, ScenarioText> scenarios;
    private final String title;
    private final String about;
    private final List<Played> played = new ArrayList<>();

    /** The text after the last command. */
    private Passage end;

    private Stage stage;
    private List<String> remarks = List.of();

    /** A command that has been performed, between two positions. */
    private record Played(Passage passage, int from, int until) {}

    private OwnPlay(
            Protocols protocols, Function<String, ScenarioText> scenarios, String title, String about, Passage end) {
        this.protocols = protocols;
        this.scenarios = scenarios;
        this.title = title;
        this.about = about;
        this.end = end;
    }

    /**
     * Plays a script or a story to its end.
     *
     * @throws InputException if a line is invalid; the message names it
     */
    public static OwnPlay open(Protocols protocols, String script) {
        return open(protocols, script, name -> {
            throw new InputException("there is no scenario '" + name + "' here to continue");
        });
    }

    /**
     * Plays a script, which may continue a trial; see {@link TrialMoment}.
     *
     * @param scenarios finds a scenario by the name in the script; may throw an InputException
     * @throws InputException if a line is invalid; the message names it
     */
    public static OwnPlay open(Protocols protocols, String script, Function<String, ScenarioText> scenarios) {
        ScriptText text = ScriptText.read(script);
        List<Passage> passages = text.passages();
        OwnPlay play = new OwnPlay(protocols, scenarios, text.title(), text.about(), passages.getLast());
        play.replay(passages.subList(0, passages.size() - 1));
        if (!play.stage.isOpen()) {
            throw new InputException("a script must open a group: $ protocol raft, then $ group 3");
        }
        play.checkQuestions();
        return play;
    }

    /** Plays these commands in a new group. */
    private void replay(List<Passage> passages) {
        played.clear();
        stage = new Stage(protocols, scenarios, spares(passages));
        for (Passage passage : passages) {
            try {
                add(passage);
            } catch (InputException wrong) {
                throw passage.line() == 0
                        ? wrong
                        : new InputException(
                                "line " + passage.line() + ": $ " + passage.command() + ": " + wrong.getMessage(),
                                wrong);
            }
        }
    }

    private static int spares(List<Passage> passages) {
        return (int) passages.stream()
                .filter(passage -> passage.command().equals("spare"))
                .count();
    }

    private List<String> add(Passage passage) {
        int from = stage.position();
        List<String> lines = stage.perform(passage.command());
        remarks = TrialMoment.isOpening(passage.command()) ? lines : remarks;
        played.add(new Played(passage, from, stage.position()));
        return lines;
    }

    /** What has happened so far. It is another object after each call of {@link #undo} and {@link #forkAt}. */
    public Tape tape() {
        return stage.tape();
    }

    /** The protocol that all nodes run, with its options. */
    public ProtocolSpec<?, ?, ?> protocol() {
        return stage.protocol();
    }

    /** What a play that continues a trial lacks, in sentences that begin with a small letter. */
    public List<String> remarks() {
        return remarks;
    }

    /** The group as it is now, to look at. */
    public Group<?, ?> group() {
        return stage.group();
    }

    /** All commands, for help. */
    public static List<ScriptCommand> commands() {
        return Stream.concat(ScriptCommand.ALL.stream(), CommandUse.OWN.stream())
                .toList();
    }

    /** Returns the names of the timers that the protocol is known to have, as commands write them. */
    public List<String> timers() {
        return CommandUse.timers(group());
    }

    /**
     * Performs a command, such as {@code timeout n1 election}, or {@code undo}, and returns the lines that it causes.
     *
     * @throws InputException if that is not possible; the message says why, and nothing has happened
     */
    public List<String> perform(String command) {
        String line = command.strip().replaceFirst("^\\$\\s*", "");
        if (line.isEmpty()) {
            return List.of();
        }
        if (line.equals("undo")) {
            undo();
            return List.of();
        }
        List<String> words = List.of(line.split(" +"));
        CommandUse.checkEffect(group(), words);
        List<Passage> before = passages();
        try {
            if (words.equals(List.of("show"))) {
                return stage.perform(line);
            }
            Passage passage = end.before(String.join(" ", words));
            List<String> lines = List.of();
            if (passage.command().equals("spare")) {
                // The tape has as many nodes as the group will ever have.
                List<Passage> all = new ArrayList<>(before);
                all.add(passage);
                replay(all);
            } else {
                lines = add(passage);
            }
            end = Passage.of("");
            return lines;
        } catch (InputException wrong) {
            if (stage.isSpoilt()) {
                replay(before);
            }
            throw wrong;
        }
    }

    /**
     * Performs a command at an earlier position, after which everything else is taken back.
     *
     * @throws InputException if that is not possible; nothing has changed then
     */
    public List<String> performAt(int position, String command) {
        if (position >= stage.position()) {
            return perform(command);
        }
        List<Passage> before = passages();
        Passage after = end;
        forkAt(position);
        try {
            return perform(command);
        } catch (InputException wrong) {
            replay(before);
            end = after;
            throw wrong;
        }
    }

    private List<Passage> passages() {
        return played.stream().map(Played::passage).toList();
    }

    /**
     * Takes the last command back.
     *
     * @throws InputException if only those are left that open the group
     */
    public void undo() {
        List<Passage> passages = new ArrayList<>(passages());
        Passage last = passages.removeLast();
        if (last.command().startsWith("group") || TrialMoment.isOpening(last.command())) {
            throw new InputException("there is no command to take back");
        }
        replay(passages);
        end = last.before("");
    }

    /**
     * Takes back everything that happened after a position, and returns the position; it is a later one if the next
     * steps follow at once, because a write is durable or a clock is read.
     */
    public int forkAt(int position) {
        if (position >= stage.position()) {
            return stage.position();
        }
        List<Played> all = List.copyOf(played);
        int next = 0;
        while (all.get(next).until() <= Math.max(0, position)) {
            next++;
        }
        List<Passage> kept = new ArrayList<>(passages().subList(0, next));
        Played cut = all.get(next);
        if (TrialMoment.isOpening(cut.passage().command())) {
            TrialMoment earlier = TrialMoment.of(cut.passage().command()).at(position);
            kept.add(cut.passage().before(earlier.toString()));
            replay(kept);
            end = Passage.of("");
            return stage.position();
        }
        replay(kept);
        if (cut.from() < position) {
            Singles singles = new Singles(cut.passage(), stage.group());
            while (stage.position() < position && singles.hasNext()) {
                add(singles.next());
            }
            end = Passage.of("");
        } else {
            end = cut.passage().before("");
        }
        return stage.position();
    }

    /** Everything that a person could do next, in the order of what it happens to: messages, timers, nodes, clients. */
    public List<Choice> choices() {
        return choices(stage.position());
    }

    /**
     * Everything that a person could do at a position, after {@link #forkAt}; empty for the positions of a trial before
     * the moment from which the play continues it.
     */
    public List<Choice> choices(int position) {
        long writes = played.stream()
                .filter(each ->
                        each.until() <= position && each.passage().command().startsWith("write "))
                .count();
        String value = (char) ('a' + writes % 26) + (writes < 26 ? "" : "" + writes / 26);
        return stage.choices(position, value);
    }

    /** Returns the script with all commands and the text between them; it opens again with the same result. */
    public String script() {
        StringBuilder script = new StringBuilder();
        for (Passage passage : passages()) {
            passage.text().forEach(line -> script.append(line).append('\n'));
            script.append("$ ").append(passage.command()).append('\n');
        }
        end.text().forEach(line -> script.append(line).append('\n'));
        return script.toString();
    }

    /** Returns what the script tells; without parts if it has only commands. */
    public Story story() {
        List<Part> parts = new ArrayList<>();
        played.forEach(each -> tell(each.passage(), each.from(), parts));
        tell(end, stage.position(), parts);
        return new Story(title, about, parts);
    }

    /** Adds a text; texts at the same position are one part. */
    private static void tell(Passage passage, int position, List<Part> parts) {
        if (!passage.tells()) {
            return;
        }
        List<String> say = new ArrayList<>();
        Optional<Story.Question> question = passage.question();
        if (!parts.isEmpty() && parts.getLast().position() == position) {
            Part before = parts.removeLast();
            say.addAll(before.say());
            question = question.or(before::question);
        }
        say.addAll(passage.say());
        parts.add(new Part(position, say, question));
    }

    /** Two questions at the same position would hide each other. */
    private void checkQuestions() {
        int last = -1;
        for (Played each : played) {
            if (each.passage().question().isPresent()) {
                if (each.from() == last) {
                    throw new InputException("line " + each.passage().line()
                            + ": a node must do something between two questions; the commands before this one only change"
                            + " links or messages");
                }
                last = each.from();
            }
        }
    }
}
