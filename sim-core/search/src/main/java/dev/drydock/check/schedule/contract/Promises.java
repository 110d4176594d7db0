package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.check.schedule.Word;
import dev.drydock.check.schedule.guided.Driver;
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

    private Schedules<S, M, O> each(Consumer<Driver<S, M>> story) {
        return new Schedules<>(subject, () -> new EffectRules<>(subject)).stories(schedules, story);
    }

    Finding appliesOnce() {
        return each(driver -> {
                    driver.atRandom(odds.withRequests(60, 60), EVENTS);
                    Calm calm = new Calm(driver);
                    calm.heal();
                    for (int node : driver.nodes()) {
                        HashSet<String> once = new HashSet<>();
                        for (String write : applied(driver, node)) {
                            if (!once.add(write)) {
                                throw new Unmet("n" + node + " applied " + write + " twice");
                            }
                        }
                    }
                    // A write that takes effect again undoes a later one.
                    calm.writes();
                    ClientRequest first = calm.send(calm.lastAsked(), driver.clients.newWrite());
                    calm.writes();
                    driver.nodes().forEach(node -> driver.perform(new Action.Ask(node, first)));
                    calm.reads();
                })
                .finding("");
    }

    Finding durableBeforeAnswered() {
        return each(driver -> crashAtAnswer(driver, List.of()))
                .also(
                        "with disks that lag",
                        size -> size == subject.sizes().getFirst() ? schedules : schedules / 4,
                        driver -> crashAtAnswer(
                                driver,
                                driver.nodes().stream()
                                        .filter(any -> !driver.dice.onceIn(3))
                                        .toList()))
                .finding("");
    }

    /**
     * Crashes all nodes when a write is acknowledged. One restarts late, so that the others may go on without it.
     *
     * @param lagging the nodes whose disks are overtaken for a while
     */
    private void crashAtAnswer(Driver<S, M> driver, List<Integer> lagging) {
        driver.perform(new Action.SlowDisks());
        Calm calm = new Calm(driver);
        if (!calm.mended().writes()) {
            throw new Unmet.NoProgress(driver);
        }
        calm.rest(0);
        int server = driver.group.leader().orElse(calm.lastAsked());
        Action.Ask ask = new Action.Ask(server, calm.send(server, driver.clients.newWrite()));
        String done = Transcript.of(ask.request().id()) + ": done";
        for (int steps = 0; !answers(driver).contains(done); steps++) {
            if (steps < LAG && !lagging.isEmpty()) {
                advanceWithLag(driver, lagging, ask);
            } else if (steps < GIVEN_UP) {
                advanceAtRandom(driver);
            } else if (lagging.isEmpty()) {
                throw new Unmet("without any fault a write was never acknowledged");
            } else {
                return; // The lag may have deposed the leader.
            }
        }
        driver.crashAll();
        driver.perform(new Event.DropAll());
        int late = driver.dice.onceIn(3) ? driver.anyNode() : ask.node();
        driver.start(node -> node != late);
        calm.tries();
        calm.mended().reads();
        calm.heal();
        requireApplied(
                driver,
                List.of(ask.request().command().toString()),
                "was acknowledged, then all nodes crashed and restarted");
    }

    /** Delivers a message or finishes a write, at random, or fires the next timer. */
    private void advanceAtRandom(Driver<S, M> driver) {
        List<Event> choices = new ArrayList<>();
        driver.nodes().stream()
                .filter(node -> driver.group.node(node).awaitsSync())
                .forEach(node -> choices.add(new Action.Sync(node)));
        driver.group.messages().forEach(envelope -> choices.add(oldest(Action.Fate.DELIVER, envelope)));
        if (choices.isEmpty() || !driver.perform(choices.get(driver.dice.below(choices.size())))) {
            driver.fireNext(any -> true);
        }
    }

    /** Lets messages, their copies, timers and a repeated request overtake the writes of some disks. */
    private void advanceWithLag(Driver<S, M> driver, List<Integer> lagging, Action.Ask again) {
        List<Envelope<M>> messages = driver.group.messages();
        if (messages.isEmpty() && driver.dice.onceIn(6)) {
            driver.perform(again);
        } else if (!messages.isEmpty() && driver.dice.onceIn(4)) {
            driver.perform(oldest(Action.Fate.DUPLICATE, messages.getFirst()));
        } else if (!driver.deliverOldest()
                && !driver.syncOne(node -> !lagging.contains(node))
                && (driver.dice.onceIn(3) || !driver.fireNext(any -> true))) {
            int one = driver.anyNode();
            driver.syncOne(node -> node == one);
        }
    }

    private static Action oldest(Action.Fate fate, Envelope<?> onLink) {
        return new Action.OneMessage(fate, onLink.from().number(), onLink.to().number(), 1);
    }

    Finding recovers() {
        return each(driver -> {
                    driver.atRandom(odds, EVENTS);
                    Calm calm = new Calm(driver);
                    calm.heal();
                    List<String> known = applied(driver, 1);
                    for (int node : driver.nodes()) {
                        driver.perform(new Action.Crash(node));
                        driver.perform(new Action.Start(node));
                    }
                    driver.crashAll();
                    calm.mended().reads();
                    calm.heal();
                    requireApplied(driver, known, "was applied by all, then all nodes restarted");
                })
                .finding("");
    }

    static List<String> applied(Driver<?, ?> driver, int node) {
        return driver.group.node(node).writes(CommandText.ONLY_KEY);
    }

    /** Ends a schedule in which a node of a replicated log lacks one of these writes. */
    static void requireApplied(Driver<?, ?> driver, List<String> writes, String story) {
        for (int node : driver.group.style().isLog() ? driver.nodes() : List.<Integer>of()) {
            HashSet<String> held = new HashSet<>(applied(driver, node));
            for (String write : writes) {
                if (!held.contains(write)) {
                    throw new Unmet(write + " " + story + "; n" + node + " lacks it"
                            + driver.group
                                    .node(node)
                                    .halted()
                                    .map(why -> ", and has halted: " + why)
                                    .orElse("")
                            + ".\nEvery node of a replicated log must apply every write in the end."
                            + (driver.group.leader().isPresent()
                                    ? ""
                                    : " If the protocol is\nno log, let replicatesLog() return false."));
                }
            }
        }
    }

    Finding answersEveryone() {
        return each(driver -> {
                    Group<S, M> group = driver.group;
                    new Calm(driver).heal();
                    for (int node : driver.nodes()) {
                        requireAnswer(driver, node, driver.clients.newWrite(), group::acknowledged);
                        requireAnswer(driver, node, Word.read(), group::answeredReads);
                        requireAnswer(driver, node, new Administration.AddMember(new NodeId(1)), () -> 0);
                    }
                })
                .finding("");
    }

    /** @param served counts the requests of this kind that got a result */
    private void requireAnswer(Driver<S, M> driver, int node, Command command, IntSupplier served) {
        int before = served.getAsInt();
        Calm calm = new Calm(driver);
        RequestId id = calm.send(node, command).id();
        calm.settle();
        // Some protocols wait a little before they send.
        for (int timers = 0; timers < Calm.ROUNDS && answer(driver, id).isEmpty(); timers++) {
            calm.fireNext();
        }
        boolean isOperators = command instanceof Administration;
        String request =
                (isOperators ? "an operator's request to " : "a client's request to ") + CommandText.request(command);
        Optional<String> answer = answer(driver, id);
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

    private static Optional<String> answer(Driver<?, ?> driver, RequestId id) {
        return driver.nodes().stream()
                .flatMap(node -> driver.group.node(node).answerTo(id).stream())
                .findFirst();
    }

    private static List<String> answers(Driver<?, ?> driver) {
        return driver.nodes().stream()
                .flatMap(node -> driver.group.node(node).answers().stream())
                .toList();
    }

    Finding haltsSafely() {
        return each(driver -> {
                    driver.atRandom(odds, EVENTS);
                    Calm calm = new Calm(driver);
                    calm.heal();
                    int ruined = driver.anyNode();
                    corrupt(driver, ruined, driver.group.node(ruined).journal().size() / 2);
                    calm.mended().tries();
                    calm.rest(0);
                })
                .also("in which a majority needs the node", size -> size > 1 ? schedules / 4 : 0, this::corruptWitness)
                .finding("");
    }

    /** Corrupts a journal that holds one of few copies of a write, and lets the nodes without a copy go on with it. */
    private void corruptWitness(Driver<S, M> driver) {
        Calm calm = new Calm(driver);
        calm.mended().writes();
        List<Integer> others = new ArrayList<>(driver.nodes());
        others.remove(Integer.valueOf(calm.lastAsked()));
        int ruined =
                driver.dice.onceIn(3) ? calm.lastAsked() : others.remove(/* index */ driver.dice.below(others.size()));
        List<Integer> absent = others.subList(0, (driver.group.size() - 1) / 2);
        int kept = driver.group.node(ruined).journal().size();
        absent.forEach(node -> driver.perform(new Action.Crash(node)));
        calm.tries();
        driver.crashAll();
        driver.perform(new Event.DropAll());
        corrupt(driver, ruined, kept);
        driver.start(node -> node == ruined || absent.contains(node));
        calm.tries();
        calm.mended().tries();
    }

    private static void corrupt(Driver<?, ?> driver, int node, int keptRecords) {
        driver.perform(new Action.Crash(node));
        driver.perform(new Event.Corrupt(node, keptRecords));
    }
}
