package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.RealCommands;
import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The clients and operators of a schedule. No two writes have the same value. A strategy either chooses a request, which a
 * new client then sends, or gives a turn to one of a few regular clients. Each of those sends one request after the other in
 * its session, and repeats a request until it is answered. One that gives up begins a new session.
 */
public final class Clients {
    /** The number of choices for an operator's request; common kinds have several. */
    static final int ADMINISTRATIONS = 8;

    /** The laws judge the whole history after each answer, which takes quadratic time. */
    private static final int MOST_REQUESTS = 48;

    private static final class Client {
        long session;
        int writes;

        /** Counts down, as the numbers of reads do. */
        int reads;

        /** Null before the first. */
        ClientRequest latest;

        /** The node that it asked last. */
        int node;
    }

    private final Driver<?, ?> driver;
    private final Group<?, ?> group;
    private final Dice dice;
    private final List<Client> clients = new ArrayList<>();
    private final List<ClientRequest> sent = new ArrayList<>();
    private final List<Word> written = new ArrayList<>();
    private int keys = 1;

    /** Draws whether a write is a compare-and-set. */
    private BooleanSupplier swaps = () -> false;

    // Percentages: of the requests of regular clients, and of the turns of one that waits.
    private int reads;
    private int retries;

    /** The percentage of requests that go to any node, instead of one that is likely to serve them. */
    private int stray;

    /** The percentage of turns in which a client acts as if the answer to its write had been lost. */
    private int lostAnswers;

    // The highest numbers so far.
    private long sessions;
    private long values;

    /** The node that answered last. */
    private int server = 1;

    Clients(Driver<?, ?> driver) {
        this.driver = driver;
        this.group = driver.group;
        this.dice = driver.dice;
    }

    /** Sets the number of keys of further requests, and how often writes are compare-and-sets. */
    void choose(int keyCount, BooleanSupplier isSwap) {
        keys = keyCount;
        swaps = isSwap;
    }

    /** Takes note of the requests among the first events of the schedule, which came from elsewhere. */
    void continueAfter(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Action.Ask(int node, ClientRequest request)
                    && request.id().session() > sessions) {
                sessions = request.id().session();
                sent.add(request);
                switch (RealCommands.of(request.command())) {
                    case KeyValueCommand.Put put -> written.add(Word.write(put.value()));
                    case KeyValueCommand.Cas cas -> written.add(Word.write(cas.value()));
                    default -> {}
                }
            }
        }
    }

    /** Returns the request of a new client. */
    public ClientRequest newRequest(Command command) {
        return next(new Client(), command);
    }

    /** Returns a write of a new value to the first key. */
    public Word newWrite() {
        return newWrite(0);
    }

    private Word newWrite(int key) {
        values = Math.max(values, sessions) + 1;
        written.add(Word.write((key == 0 ? "w" : key(key) + ":w") + values));
        return written.getLast();
    }

    /** Lets a new client send a request, unless the node is down; returns whether it did. */
    boolean ask(int node, Command command) {
        return turnTo(node) && driver.perform(new Action.Ask(node, newRequest(command)));
    }

    /** Makes a node the latest actor, at which strategies aim their faults; returns whether it runs. */
    private boolean turnTo(int node) {
        driver.observer.begin(node);
        return group.isUp(node);
    }

    /** Lets a new client send a write or a compare-and-set. */
    void write(int node) {
        int key = dice.below(keys);
        Optional<Word> expected = swaps.getAsBoolean() ? expected(node, key(key)) : Optional.empty();
        if (turnTo(node)) {
            ask(node, expected.isEmpty() ? newWrite(key) : RealCommands.swap(expected.get(), newWrite(key)));
        }
    }

    /** Returns a value that a key may well have: the one in the node's state machine, or one of the last written. */
    private Optional<Word> expected(int node, String key) {
        List<String> applied = group.node(node).writes(key);
        if (!applied.isEmpty() && dice.below(2) == 0) {
            return Optional.of(Word.write(applied.getLast()));
        }
        List<Word> asked = written(key);
        return asked.isEmpty()
                ? Optional.empty()
                : Optional.of(asked.get(Math.max(0, asked.size() - Mix.any(dice, 1, 1, 2, 3))));
    }

    private List<Word> written(String key) {
        return written.stream().filter(each -> each.part().equals(key)).toList();
    }

    /** Returns the keys that clients have asked to write, the latest last. */
    List<String> writtenKeys() {
        List<String> names = new ArrayList<>();
        for (Word word : written) {
            names.remove(word.part());
            names.add(word.part());
        }
        return names;
    }

    /** Returns the name of a key; they are numbered from 0. */
    static String key(int part) {
        return part == 0 ? Word.read().part() : part == 1 ? "k" : "k" + part;
    }

    void read(int node) {
        ask(node, readOf(key(dice.below(keys))));
    }

    /** Reads the key of the latest write. */
    void readLatest(int node) {
        ask(node, readOf(written.isEmpty() ? key(0) : written.getLast().part()));
    }

    /** Repeats any earlier request. */
    void retry(int node) {
        if (!sent.isEmpty()) {
            driver.inflict(Fault.RETRY, new Action.Ask(node, sent.get(dice.below(sent.size()))));
        }
    }

    /** @param kind one of the {@link #ADMINISTRATIONS}; negative for any */
    void administer(int node, int kind) {
        int size = group.size();
        NodeId any = new NodeId(1 + dice.below(size));
        Administration command = switch (kind < 0 ? dice.below(ADMINISTRATIONS) : kind) {
            case 0 -> new Administration.AddMember(any);
            case 1 -> new Administration.AddMember(new NodeId(size));
            case 2, 3, 4 -> new Administration.RemoveMember(any);
            case 5 -> new Administration.TransferLeadership(dice.below(4) == 0 ? Optional.empty() : Optional.of(any));
            default -> new Administration.ChangeMembers(someWith(any));
        };
        if (ask(node, command)) {
            driver.count(Fault.OPERATOR);
        }
    }

    private List<NodeId> someWith(NodeId member) {
        List<NodeId> some = new ArrayList<>();
        int quarters = dice.below(4);
        for (int number = 1; number <= group.size(); number++) {
            if (number == member.number() || dice.below(4) < quarters) {
                some.add(new NodeId(number));
            }
        }
        return some;
    }

    /** Draws the regular clients and their habits. Only stress schedules have them. */
    void addRegulars(Limits limits) {
        for (int count = Mix.any(dice, 3, 3, 5); count > 0; count--) {
            clients.add(new Client());
        }
        keys = Mix.any(dice, 1, 1, Math.min(2, limits.keys()), limits.keys(), limits.keys());
        reads = Mix.any(dice, 30, 50, 70);
        int swapped = limits.swaps() ? Mix.any(dice, 0, 30, 70) : 0;
        swaps = () -> dice.below(100) < swapped;
        retries = limits.faults().contains(Fault.RETRY) ? Mix.any(dice, 0, 50, 90, 90) : 0;
        lostAnswers = Mix.any(dice, 0, 20, 60);
        stray = Mix.any(dice, 5, 30, 80);
    }

    /** Takes note that a node has just answered a client. */
    void servedBy(int node) {
        server = node;
    }

    /** Gives one regular client its turn. */
    void act() {
        act(target(), retries > 0);
    }

    /** Gives one regular client its turn, in which it asks only this node. */
    void actAt(int node) {
        act(node, false);
    }

    private void act(int node, boolean goesOn) {
        Client client = clients.get(dice.below(clients.size()));
        if (retries > 0 && !awaitsWrite(client)) {
            // A second draw, because a repeated write can do more harm than a repeated read.
            client = clients.get(dice.below(clients.size()));
        }
        boolean waits = client.latest != null
                && (!group.isAnswered(client.session)
                        || (!client.latest.command().readOnly() && dice.below(100) < lostAnswers));
        if (waits && dice.below(100) < retries) {
            send(client, node, goesOn);
        } else if (retries > 0 && !sent.isEmpty() && dice.below(16) == 0) {
            // An earlier attempt that the network has delayed.
            driver.inflict(Fault.RETRY, new Action.Ask(node, recent(sent, 8)));
        } else if (sent.size() < MOST_REQUESTS) {
            begin(client, node, command(), goesOn);
        }
    }

    private boolean awaitsWrite(Client client) {
        return client.latest != null && !client.latest.command().readOnly() && !group.isAnswered(client.session);
    }

    /** Lets a new client read each key that was written at this node, unless it is sent elsewhere. */
    void readAll(int node) {
        for (String key : written.stream().map(Word::part).distinct().toList()) {
            ask(node, readOf(key));
            if ((driver.observer.news() & Observer.REDIRECTED) != 0) {
                return;
            }
        }
    }

    private void begin(Client client, int node, Command command, boolean goesOn) {
        if (group.isUp(node)) {
            next(client, command);
            send(client, node, goesOn);
        }
    }

    /** Returns the next request of a client. */
    private ClientRequest next(Client client, Command command) {
        if (client.latest == null || !group.isAnswered(client.session)) {
            client.session = ++sessions;
            client.writes = 0;
            client.reads = 0;
        }
        long sequence = command.readOnly() ? --client.reads : ++client.writes;
        client.latest = new ClientRequest(new RequestId(client.session, sequence), command);
        client.node = 0;
        sent.add(client.latest);
        return client.latest;
    }

    /** Sends the latest request of a client, which may go on to the next node if it is redirected at once. */
    private void send(Client client, int first, boolean goesOn) {
        for (int step = 0; step < group.size(); step++) {
            int node = 1 + (first - 1 + step) % group.size();
            if (driver.perform(new Action.Ask(node, client.latest))) {
                if (client.node > 0) {
                    driver.count(Fault.RETRY);
                }
                client.node = node;
                if (!goesOn || (driver.observer.news() & Observer.REDIRECTED) == 0) {
                    return;
                }
            }
        }
    }

    private Command command() {
        int key = dice.below(keys);
        if (dice.below(100) < reads) {
            return readOf(key(key));
        }
        List<Word> earlier = written(key(key));
        Word word = newWrite(key);
        return !earlier.isEmpty() && swaps.getAsBoolean()
                ? RealCommands.swap(recent(earlier, Mix.any(dice, 1, 2, 4)), word)
                : word;
    }

    static Word readOf(String key) {
        return key.equals(key(0)) ? Word.read() : Word.read(key);
    }

    private <T> T recent(List<T> all, int count) {
        return all.get(all.size() - 1 - dice.below(Math.min(count, all.size())));
    }

    private int target() {
        int any = driver.anyNode();
        return dice.below(100) < stray ? any : leader(any);
    }

    /** Returns a node that takes itself for the leader, rightly or not; or else the one that answered last. */
    int leader(int first) {
        int leader = driver.firstFrom(first, node -> group.node(node).leads().isPresent());
        return leader > 0 ? leader : server;
    }
}
