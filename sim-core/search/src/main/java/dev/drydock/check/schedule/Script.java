package dev.drydock.check.schedule;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a script. Lines that begin with {@code $} are commands, and the lines after each show everything that it caused.
 * Empty lines and those that begin with {@code #} are comments and stay unchanged; all others are generated. A test
 * compares the script with the result of {@link #run}. A tool performs the commands one by one, without {@code $}: see
 * {@link #perform}.
 *
 * <pre>
 * $ group 5 option option                     opens a group of five nodes; the options depend on the protocol
 * $ spare                                     adds a node that is not a member
 * $ start [n1]                                starts a node, or all
 * $ crash n1
 * $ corrupt n1 3                              while it is down: keeps only 3 records of its journal
 * $ wipe n1                                   crashes it, and empties its disk
 * $ lying-disk n1 / $ honest-disk n1          in between, a crash loses writes that were confirmed
 * $ timeout n1 election                       fires a timer, even if it is not set
 * $ next-timer                                fires the timer that is due first
 * $ write n1 x / $ write n1 k:x               a new client writes, to part k
 * $ read n1 / $ read n1 k                     a new client reads, part k
 * $ cas n1 x y / $ cas n1 k:x k:y             a new client writes y if the value is x
 * $ again n2 3                                the third client repeats its request, to another node
 * $ administer n1 add n4 | remove n4 | members n1 n2 n4 | transfer [n2]
 * $ deliver [n1 n2]                           delivers messages from n1 to n2; or all, until none are left
 * $ deliver-one n1 n2 [2]                     delivers the second message from n1 to n2
 * $ drop [n1 n2]                              loses the messages in flight
 * $ lose-one n1 n2 [2] / $ duplicate-one n1 n2 [2]
 * $ cut n1 n2 / $ isolate n1 / $ mend         cuts one direction, or all links of a node; restores all
 * $ channels ordered lossless / $ channels any   replaces the {@link Channels} that the protocol assumes
 * $ slow-disks / $ sync n1                    makes writes durable only by sync
 * $ slow-writes                               the same, but clocks and snapshots do not wait for sync
 * $ jump-clock n1 1000000 / $ pass 1000000    one clock jumps, all clocks advance; in nanoseconds
 * $ show                                      shows every node's state
 * </pre>
 *
 * <p>Clients are numbered from 1 in the order of the commands that created them; {@code #7} at the end of such a
 * command gives the client another number. If that client exists and has its answer, this is its next request; {@code
 * #7.2} is its second write, or its second read, in any case.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 */
public final class Script<S, M extends Message> {
    private final Words<S, M> words;
    private final List<String> transcript = new ArrayList<>();
    private final Map<Long, List<ClientRequest>> requests = new LinkedHashMap<>();
    private Optional<Group<S, M>> opened = Optional.empty();
    private long clients;

    /** Begins a script without a group, which its first command opens. */
    public Script(Words<S, M> words) {
        this.words = words;
    }

    /**
     * Begins a script with a group that exists.
     *
     * @param clients number of clients that it has had
     */
    public Script(Group<S, M> group, long clients) {
        this(group.words());
        this.clients = clients;
        use(group);
    }

    /**
     * Runs the commands. Returns the script with everything that they cause now, and the violations at the end. In
     * a {@linkplain Failure#script regression test}, commands that are not possible are skipped.
     *
     * @throws IllegalArgumentException if a line is invalid; the message says which
     */
    public static <S, M extends Message> String run(Words<S, M> words, List<String> lines) {
        return new ScriptRun(words, lines).transcript();
    }

    /**
     * Performs a command, such as {@code timeout n1 election}, and returns the lines that it causes.
     *
     * @throws IllegalArgumentException if the command is invalid; the message is for the user
     */
    public List<String> perform(String command) {
        transcript.clear();
        interpret(command);
        return List.copyOf(transcript);
    }

    /**
     * Returns the group.
     *
     * @throws IllegalArgumentException if no command has opened one
     */
    public Group<S, M> group() {
        return opened.orElseThrow(() -> new IllegalArgumentException("a script must begin with $ group"));
    }

    private void interpret(String line) {
        List<String> command = Arrays.asList(line.trim().split(" +"));
        if (command.get(0).equals("group")) {
            use(words.open(count(command, 1), command.subList(2, command.size())));
            return;
        }
        String objection = Channels.objection(group(), command);
        if (!objection.isEmpty()) {
            throw new IllegalArgumentException(objection);
        } else if (!words.perform(group(), command)) {
            perform(command);
        }
    }

    private void use(Group<S, M> group) {
        group.transcribe(transcript::add);
        opened = Optional.of(group);
    }

    private void perform(List<String> command) {
        switch (command.get(0)) {
            case "write", "read", "cas", "again", "administer" -> ask(command);
            case "deliver", "drop", "deliver-one", "lose-one", "duplicate-one", "cut", "isolate", "heal", "mend" ->
                move(command);
            case "start" -> start(command);
            case "spare" -> group().addSpare();
            case "crash" -> group().crash(node(command, 1));
            case "corrupt" -> group().corrupt(node(command, 1), count(command, 2));
            case "wipe" -> new Event.Wipe(node(command, 1)).perform(group());
            case "lying-disk" -> new Event.LyingDisk(node(command, 1), true).perform(group());
            case "honest-disk" -> new Event.LyingDisk(node(command, 1), false).perform(group());
            case "timeout" -> group().timeout(node(command, 1), timer(word(command, 2)));
            case "next-timer" -> group().fireNext();
            case "channels" -> group().channels(Channels.read(command.subList(1, command.size())));
            case "slow-disks" -> group().slowDisks();
            case "slow-writes" -> group().slowWrites();
            case "sync" -> group().sync(node(command, 1));
            case "jump-clock" -> group().jumpClock(node(command, 1), number(command, 2));
            case "pass" -> group().pass(number(command, 1));
            case "show" -> show();
            default -> throw new IllegalArgumentException("unknown command");
        }
    }

    private void start(List<String> command) {
        if (command.size() == 1) {
            group().startAll();
        } else {
            group().start(node(command, 1));
        }
    }

    private void move(List<String> command) {
        boolean all = command.size() == 1;
        switch (command.get(0)) {
            case "deliver" -> {
                if (all) {
                    group().deliverAll();
                } else {
                    group().deliver(node(command, 1), node(command, 2));
                }
            }
            case "drop" -> {
                if (all) {
                    group().loseAll();
                } else {
                    group().lose(node(command, 1), node(command, 2));
                }
            }
            case "deliver-one" -> group().deliver(place(command));
            case "lose-one" -> group().lose(place(command));
            case "duplicate-one" -> group().duplicate(place(command));
            case "cut" -> group().cut(node(command, 1), node(command, 2));
            case "isolate" -> group().isolate(node(command, 1));
            default -> group().mend();
        }
    }

    private int place(List<String> command) {
        return message(group(), command)
                .orElseThrow(() -> new IllegalArgumentException("there is no such message in flight"));
    }

    /** Returns the index of the message that a command acts on. */
    static Optional<Integer> message(Group<?, ?> group, List<String> command) {
        int which = command.size() == 3 ? 1 : count(command, 3);
        return group.place(node(group, command, 1), node(group, command, 2), which);
    }

    private void ask(List<String> command) {
        int node = node(command, 1);
        if (command.get(0).equals("again")) {
            List<ClientRequest> before = requests.get(number(command, 2));
            if (before == null) {
                throw new IllegalArgumentException("there is no such request");
            }
            group().request(node, before.getLast());
            return;
        }
        String last = command.get(command.size() - 1);
        boolean named = last.startsWith("#");
        List<String> name = named ? Arrays.asList(last.substring(1).split("\\.", 2)) : List.of();
        long session = named ? number(name, 0) : clients + requests.size() + 1;
        Command what = command(named ? command.subList(0, command.size() - 1) : command);
        long sequence = name.size() == 2 ? number(name, 1) : sequence(session, what);
        if (sequence < 1) {
            throw new IllegalArgumentException("a client's requests count from 1, as in #1.1; not '" + last + "'");
        }
        ClientRequest request = new ClientRequest(new RequestId(session, what.readOnly() ? -sequence : sequence), what);
        List<ClientRequest> own = requests.computeIfAbsent(session, any -> new ArrayList<>());
        if (!own.contains(request)) {
            own.add(request);
        }
        group().request(node, request);
    }

    /** Returns the place of a command among the writes or the reads of a client. One that it has sent before is repeated. */
    private long sequence(long session, Command command) {
        long latest = 0;
        for (ClientRequest earlier : requests.getOrDefault(session, List.of())) {
            if (earlier.command().equals(command)) {
                return Math.abs(earlier.id().sequence());
            } else if (earlier.command().readOnly() == command.readOnly()) {
                latest = Math.max(latest, Math.abs(earlier.id().sequence()));
            }
        }
        return latest == 0 || group().laws().isAnswered(session) ? latest + 1 : latest;
    }

    private Command command(List<String> command) {
        return switch (command.get(0)) {
            case "read" -> words.read(command.size() == 2 ? Optional.empty() : Optional.of(command.get(2)));
            case "cas" -> RealCommands.swap(words.write(word(command, 2)), words.write(word(command, 3)));
            case "write" -> words.write(word(command, 2));
            default -> administration(command.subList(Math.min(2, command.size()), command.size()));
        };
    }

    private static Administration administration(List<String> command) {
        return switch (word(command, 0)) {
            case "add" -> new Administration.AddMember(name(command, 1));
            case "remove" -> new Administration.RemoveMember(name(command, 1));
            case "transfer" ->
                new Administration.TransferLeadership(
                        command.size() == 1 ? Optional.empty() : Optional.of(name(command, 1)));
            case "members" -> {
                List<NodeId> members = new ArrayList<>();
                for (int place = 1; place < command.size(); place++) {
                    members.add(name(command, place));
                }
                yield new Administration.ChangeMembers(members);
            }
            default -> throw new IllegalArgumentException("unknown operator command");
        };
    }

    private TimerName timer(String word) {
        for (TimerName timer : words.timers()) {
            if (Transcript.of(timer).equals(word)) {
                return timer;
            }
        }
        throw new IllegalArgumentException("unknown timer '" + word + "'");
    }

    private void show() {
        for (int number = 1; number <= group().size(); number++) {
            transcript.add("  n" + number + " "
                    + group().node(number).state().map(words::state).orElse("is down"));
        }
    }

    private int node(List<String> command, int place) {
        return node(group(), command, place);
    }

    private static int node(Group<?, ?> group, List<String> command, int place) {
        return PossibleCommands.requireNode(group.size(), word(command, place));
    }

    private static NodeId name(List<String> command, int place) {
        int node = PossibleCommands.node(word(command, place));
        if (node == 0) {
            throw new IllegalArgumentException("expected a node such as n1, not '" + command.get(place) + "'");
        }
        return new NodeId(node);
    }

    private static int count(List<String> command, int place) {
        long number = number(command, place);
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "a number must be between 0 and " + Integer.MAX_VALUE + ", not " + number);
        }
        return (int) number;
    }

    private static long number(List<String> command, int place) {
        String word = word(command, place);
        try {
            return Long.parseLong(word);
        } catch (NumberFormatException problem) {
            throw new IllegalArgumentException("expected a number, not '" + word + "'", problem);
        }
    }

    private static String word(List<String> command, int place) {
        if (place >= command.size()) {
            throw new IllegalArgumentException("an argument is missing");
        }
        return command.get(place);
    }
}
