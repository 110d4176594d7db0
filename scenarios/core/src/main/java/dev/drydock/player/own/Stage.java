package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Script;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A group while the commands of a script are performed. The first ones choose the protocol and open the group. */
final class Stage {
    /** Scripts of tests name none. */
    private static final String USUAL = "raft";

    private final Protocols protocols;
    private final Function<String, ScenarioText> scenarios;
    private final int spares;
    private final Map<Integer, Outlook> outlooks = new HashMap<>();
    private Set<Outlook.Cut> cuts = Set.of();
    private boolean spoilt;
    private OwnWords<?, ?, ?> words;
    private Script<?, ?> script;

    /**
     * @param scenarios finds the scenario that a script continues
     * @param spares number of nodes that the script will add to the group
     */
    Stage(Protocols protocols, Function<String, ScenarioText> scenarios, int spares) {
        this.protocols = protocols;
        this.scenarios = scenarios;
        this.spares = spares;
    }

    boolean isOpen() {
        return words != null && words.tape() != null;
    }

    Tape tape() {
        return words.tape();
    }

    /** Number of steps so far. */
    int position() {
        return isOpen() ? tape().count() : 0;
    }

    ProtocolSpec<?, ?, ?> protocol() {
        return words.protocol();
    }

    /**
     * Lists what could happen next at a position, and after the commands there that make no node do anything. Empty
     * within a trial.
     *
     * @param value for the next write
     */
    List<Choice> choices(int position, String value) {
        Outlook outlook = outlooks.get(position);
        return outlook == null ? List.of() : Choices.of(outlook, words, value);
    }

    private void look() {
        outlooks.put(position(), Outlook.of(group(), cuts));
    }

    /** True if a command has failed after it had begun, so that the group cannot be used. */
    boolean isSpoilt() {
        return spoilt;
    }

    Group<?, ?> group() {
        return script.group();
    }

    /**
     * Performs a command and returns the lines that it causes, with the laws that it breaks.
     *
     * @throws InputException if it is invalid, or the protocol fails
     */
    List<String> perform(String command) {
        List<String> typed = Arrays.asList(command.strip().split(" +"));
        try {
            if (TrialMoment.isOpening(command)) {
                return begin(TrialMoment.of(command));
            }
            CommandUse.checkLength(typed);
            if (typed.get(0).equals("protocol")) {
                choose(typed.size() == 2 ? typed.get(1) : "");
                return List.of();
            }
            if (words == null) {
                choose(USUAL);
            }
            int broken = isOpen() ? group().violations().size() : 0;
            List<String> lines = new ArrayList<>(script.perform(String.join(" ", typed)));
            lookAround();
            List<String> violations = group().violations();
            lines.addAll(violations.subList(broken, violations.size()));
            return lines;
        } catch (InputException wrong) {
            throw wrong;
        } catch (IllegalArgumentException wrong) {
            throw new InputException(wrong.getMessage(), wrong);
        } catch (RuntimeException failure) {
            spoilt = true;
            throw new InputException(String.valueOf(failure.getMessage()), failure);
        }
    }

    private void lookAround() {
        cuts = Outlook.cuts(group());
        look();
        tape().afterEachStep(this::look);
    }

    private void requireNothing() {
        if (words != null) {
            throw new InputException("a script has one protocol, or one trial, which its first command names");
        }
    }

    private List<String> begin(TrialMoment moment) {
        requireNothing();
        Continuation trial = new Continuation(moment, scenarios.apply(moment.scenario()), protocols, spares);
        begin(trial, trial.nodes().protocol());
        lookAround();
        return trial.remarks();
    }

    private <S, M extends Message, O extends Record> void begin(Continuation trial, ProtocolSpec<S, M, O> protocol) {
        OwnWords<S, M, O> own = new OwnWords<>(protocol);
        script = new Script<>(trial.group(own), trial.clients());
        words = own;
    }

    private void choose(String name) {
        requireNothing();
        ProtocolProvider<?, ?, ?> provider = protocols.byName().get(name);
        if (provider == null) {
            throw new InputException(
                    name.isEmpty()
                            ? "`protocol` must name one of " + String.join(", ", protocols.names())
                            : "there is no protocol '" + name + "'" + Nearest.hint(name, protocols.names()));
        }
        begin(provider);
    }

    private <S, M extends Message, O extends Record> void begin(ProtocolProvider<S, M, O> provider) {
        OwnWords<S, M, O> own = new OwnWords<>(provider, spares);
        words = own;
        script = new Script<>(own);
    }
}
