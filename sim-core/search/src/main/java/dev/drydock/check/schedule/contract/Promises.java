package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.check.schedule.Word;
import dev.drydock.check.schedule.contract.Play.Unmet;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The promises that concern a whole group over some time; each method tests one. They end with a read, so that the laws of
 * clients judge every protocol. Only the nodes of a replicated log must also have applied the writes.
 */
final class Promises<S, M extends Message, O extends Record> {
    /** Number of random events before a story ends all faults. */
    static final int EVENTS = 600;

    /** Number of events for which disks lag. */
    private static final int LAG = 100;

    /** Number of events after which a write is given up. */
    private static final int GIVEN_UP = 2_000;

    private final Subject<S, M, O> subject;
    private final Odds odds;
    private final int schedules;

    Promises(Subject<S, M, O> subject, int schedules) {
        this.schedules = schedules;
        this.subject = subject;
        this.odds = subject.odds();
    }

    private Schedules<S, M, O> each(Consumer<Play<S, M>> story) {
        return new Schedules<>(subject, () -> new EffectRules<>(subject)).stories(schedules, story);
    }

    Finding appliesOnce() {
        return each(play -> {
                    play.atRandom(odds.withRequests(60, 60), EVENTS);
                    Calm calm = new Calm(play);
                    calm.heal();
                    for (int node : play.nodes()) {
                        HashSet<String> once = new HashSet<>();
                        for (String write : applied(play, node)) {
                            if (!once.add(write)) {
                                throw new Unmet("n" + node + " applied " + write + " twice");
                            }
                        }
                    }
                    // A write that takes effect again undoes a later one.
                    calm.writes();
                    ClientRequest first = play.ask(calm.lastAsked(), play.newWrite());
                    calm.writes();
                    play.nodes().forEach(node -> play.happen(new Action.Ask(node, first)));
                    calm.reads();
                })
                .finding("");
    }

    Finding durableBeforeAnswered() {
        return each(play -> crashAtAnswer(play, List.of()))
                .also(
                        "with disks that lag",
                        size -> size == subject.sizes().getFirst() ? schedules : schedules / 4,
                        play -> crashAtAnswer(
                                play,
                                play.nodes().stream()
                                        .filter(any -> !play.dice.onceIn(3))
                                        .toList()))
                .finding("");
    }

    /**
     * Crashes all nodes when a write is acknowledged. One restarts late, so that the others may go on without it.
     *
     * @param lagging the nodes whose disks are overtaken for a while
     */
    private void crashAtAnswer(Play<S, M> play, List<Integer> lagging) {
        play.happen(new Action.SlowDisks());
        Calm calm = new Calm(play);
        if (!calm.mended().writes()) {
            throw new Play.NoProgress(play);
        }
        calm.rest(0);
        int server = play.group.leader().orElse(calm.lastAsked());
        Action.Ask ask = new Action.Ask(server, play.ask(server, play.newWrite()));
        String done = Transcript.of(ask.request().id()) + ": done";
        for (int steps = 0; !answers(play).contains(done); steps++) {
            if (steps < LAG && !lagging.isEmpty()) {
                advanceWithLag(play, lagging, ask);
            } else if (steps < GIVEN_UP) {
                advanceAtRandom(play);
            } else if (lagging.isEmpty()) {
                throw new Unmet("without any fault a write was never acknowledged");
            } else {
                return; // The lag may have deposed the leader.
            }
        }
        play.crashAll();
        play.happen(new Event.DropAll());
        int late = play.dice.onceIn(3) ? play.anyNode() : ask.node();
        play.start(node -> node != late);
        calm.tries();
        calm.mended().reads();
        calm.heal();
        requireApplied(
                play,
                List.of(ask.request().command().toString()),
                "was acknowledged, then all nodes crashed and restarted");
    }

    /** Delivers a message or finishes a write, at random, or fires the next timer. */
    private void advanceAtRandom(Play<S, M> play) {
        List<Event> choices = new ArrayList<>();
        play.nodes().stream()
                .filter(node -> play.group.node(node).awaitsSync())
                .forEach(node -> choices.add(new Action.Sync(node)));
        play.group.messages().forEach(envelope -> choices.add(oldest(Action.Fate.DELIVER, envelope)));
        if (choices.isEmpty() || !play.happen(choices.get(play.dice.below(choices.size())))) {
            play.fireNext();
        }
    }

    /** Lets messages, their copies, timers and a repeated request overtake the writes of some disks. */
    private void advanceWithLag(Play<S, M> play, List<Integer> lagging, Action.Ask again) {
        List<Envelope<M>> messages = play.group.messages();
        if (messages.isEmpty() && play.dice.onceIn(6)) {
            play.happen(again);
        } else if (!messages.isEmpty() && play.dice.onceIn(4)) {
            play.happen(oldest(Action.Fate.DUPLICATE, messages.getFirst()));
        } else if (!play.deliverOne(Play.ALL_LINKS)
                && !play.syncOne(node -> !lagging.contains(node))
                && (play.dice.onceIn(3) || !play.fireNext())) {
            int one = play.anyNode();
            play.syncOne(node -> node == one);
        }
    }

    private static Action oldest(Action.Fate fate, Envelope<?> onLink) {
        return new Action.OneMessage(fate, onLink.from().number(), onLink.to().number(), 1);
    }

    Finding recovers() {
        return each(play -> {
                    play.atRandom(odds, EVENTS);
                    Calm calm = new Calm(play);
                    calm.heal();
                    List<String> known = applied(play, 1);
                    for (int node : play.nodes()) {
                        play.happen(new Action.Crash(node));
                        play.happen(new Action.Start(node));
                    }
                    play.crashAll();
                    calm.mended().reads();
                    calm.heal();
                    requireApplied(play, known, "was applied by all, then all nodes restarted");
                })
                .finding("");
    }

    static List<String> applied(Play<?, ?> play, int node) {
        return play.group.node(node).writes(CommandText.ONLY_KEY);
    }

    /** Ends a play in which a node of a replicated log lacks one of these writes. */
    static void requireApplied(Play<?, ?> play, List<String> writes, String story) {
        for (int node : play.group.style().isLog() ? play.nodes() : List.<Integer>of()) {
            HashSet<String> held = new HashSet<>(applied(play, node));
            for (String write : writes) {
                if (!held.contains(write)) {
                    throw new Unmet(write + " " + story + "; n" + node + " lacks it"
                            + play.group
                                    .node(node)
                                    .halted()
                                    .map(why -> ", and has halted: " + why)
                                    .orElse("")
                            + ".\nEvery node of a replicated log must apply every write in the end."
                            + (play.group.leader().isPresent()
                                    ? ""
                                    : " If the protocol is\nno log, let replicatesLog() return false."));
                }
            }
        }
    }

    Finding answersEveryone() {
        return each(play -> {
                    Group<S, M> group = play.group;
                    new Calm(play).heal();
                    for (int node : play.nodes()) {
                        requireAnswer(play, node, play.newWrite(), group::acknowledged);
                        requireAnswer(play, node, Word.read(), group::answeredReads);
                        requireAnswer(play, node, new Administration.AddMember(new NodeId(1)), () -> 0);
                    }
                })
                .finding("");
    }

    /** @param served counts the requests of this kind that got a result */
    private void requireAnswer(Play<S, M> play, int node, Command command, IntSupplier served) {
        int before = served.getAsInt();
        RequestId id = play.ask(node, command).id();
        play.settle();
        // Some protocols wait a little before they send.
        for (int timers = 0; timers < Calm.ROUNDS && answer(play, id).isEmpty(); timers++) {
            play.fireNext();
            play.settle();
        }
        boolean isOperators = command instanceof Administration;
        String request =
                (isOperators ? "an operator's request to " : "a client's request to ") + CommandText.request(command);
        Optional<String> answer = answer(play, id);
        if (answer.isEmpty()) {
            throw new Unmet("n" + node + " gave no answer to " + request + ".\n"
                    + (isOperators
                            ? Advice.OPERATORS
                            : "A node that cannot serve a request must reply with Reply.NotLeader or Reply.Refused."));
        }
        boolean mustServe = subject.provider().servesAnywhere()
                && !isOperators
                && (!command.readOnly() || subject.style().servesReads());
        if (mustServe && served.getAsInt() == before) {
            throw new Unmet("servesAnywhere() says that every node serves requests, but n" + node + " answered "
                    + request + " with '" + answer.get() + "'");
        }
    }

    private static Optional<String> answer(Play<?, ?> play, RequestId id) {
        return play.nodes().stream()
                .flatMap(node -> play.group.node(node).answerTo(id).stream())
                .findFirst();
    }

    private static List<String> answers(Play<?, ?> play) {
        return play.nodes().stream()
                .flatMap(node -> play.group.node(node).answers().stream())
                .toList();
    }

    Finding haltsSafely() {
        return each(play -> {
                    play.atRandom(odds, EVENTS);
                    Calm calm = new Calm(play);
                    calm.heal();
                    int ruined = play.anyNode();
                    corrupt(play, ruined, play.group.node(ruined).journal().size() / 2);
                    calm.mended().tries();
                    calm.rest(0);
                })
                .also("in which a majority needs the node", size -> size > 1 ? schedules / 4 : 0, this::corruptWitness)
                .finding("");
    }

    /** Corrupts a journal that holds one of few copies of a write, and lets the nodes without a copy go on with it. */
    private void corruptWitness(Play<S, M> play) {
        Calm calm = new Calm(play);
        calm.mended().writes();
        List<Integer> others = new ArrayList<>(play.nodes());
        others.remove(Integer.valueOf(calm.lastAsked()));
        int ruined = play.dice.onceIn(3) ? calm.lastAsked() : others.remove(/* index */ play.dice.below(others.size()));
        List<Integer> absent = others.subList(0, (play.group.size() - 1) / 2);
        int kept = play.group.node(ruined).journal().size();
        absent.forEach(node -> play.happen(new Action.Crash(node)));
        calm.tries();
        play.crashAll();
        play.happen(new Event.DropAll());
        corrupt(play, ruined, kept);
        play.start(node -> node == ruined || absent.contains(node));
        calm.tries();
        calm.mended().tries();
    }

    private static void corrupt(Play<?, ?> play, int node, int keptRecords) {
        play.happen(new Action.Crash(node));
        play.happen(new Event.Corrupt(node, keptRecords));
    }
}
