package dev.drydock.course.raft;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.course.grade.Inspecting;
import dev.drydock.course.grade.LabOptions;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RaftLaws;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A student's {@link RaftNode} as the protocol {@code lab-raft}. Students do not use this class.
 *
 * <p>It looks for the class {@code Raft} with the loader of its own class. So it is not registered: {@code drydock grade} compiles
 * an empty subclass beside the student's classes, and registers that.
 */
public class LabRaftProvider
        implements ProtocolProvider<State, Packet, LabRaftProvider.Options>,
                LabOptions<LabRaftProvider.Options>,
                Inspecting {
    /** A server that is alone needs special cases that Figure 2 does not teach, and two tolerate no fault. */
    private static final int FEWEST_SERVERS = 3;

    /** What becomes of clients' requests. */
    public enum Clients {
        /** They are applied and answered. */
        SERVED,
        /** They reach the log, but no state machine. So no law of clients breaks in a check that is about one rule. */
        UNANSWERED,
        /** They never reach the student's code, which need only elect leaders. */
        REFUSED
    }

    /** The options. Each check of the lab chooses its own. */
    public record Options(
            @About("The rules for single steps that are checked: all, none, elections, or one, such as higher-terms.")
            String rules,

            @About("Whether requests are served, only reach the log, or are refused.")
            Clients clients,

            @About("Adds heartbeats that a different correct leader might send. Their replies are dropped.")
            boolean extraHeartbeats,

            @About("Only what the student's code saves survives a crash.")
            boolean studentSaves,

            @About("The range from which each election timeout is drawn.")
            TimeRange electionTimeout,

            @About("The time between a leader's heartbeats.")
            Duration heartbeat) {}

    private Student student;

    /** Creates the provider. It loads the student's class when it is first needed. */
    public LabRaftProvider() {}

    @Override
    public String name() {
        return "lab-raft";
    }

    @Override
    public String summary() {
        return "A student's Raft, checked against Figure 2 of the paper";
    }

    @Override
    public Options defaults() {
        return new Options("all", Clients.SERVED, false, false, TimeRange.millis(150, 300), Duration.ofMillis(50));
    }

    @Override
    public void checkOptions(Options options) {
        if (!options.heartbeat().isPositive()
                || options.heartbeat().toNanos() >= options.electionTimeout().minNanos()) {
            throw new InputException("heartbeat must be above 0, and shorter than the shortest electionTimeout");
        }
        Rule.judged(options.rules(), options.studentSaves());
    }

    @Override
    public Optional<String> lackingFor(String law, Options options) {
        if (List.of(ClientLaws.WRITES, ClientLaws.READS).contains(law) && options.clients() != Clients.SERVED) {
            return Optional.of("clients=served");
        } else if (law.equals(Rule.CLIENT_REQUESTS.title()) && options.clients() == Clients.REFUSED) {
            return Optional.of("clients=unanswered or clients=served");
        }
        for (Rule rule : Rule.values()) {
            if (rule.title().equals(law) && (Rule.judged(options.rules(), options.studentSaves()) & rule.bit()) == 0) {
                boolean isChosen = (Rule.judged(options.rules(), true) & rule.bit()) != 0;
                return Optional.of(isChosen ? "studentSaves=true" : "rules=" + rule.word() + " or rules=all");
            }
        }
        return Optional.empty();
    }

    /** @throws InputException also if the lab cannot run the student's class; the message is for the student */
    @Override
    public Protocol<State, Packet> create(Options options) {
        checkOptions(options);
        return new Harness(student(), options);
    }

    private synchronized Student student() {
        if (student == null) {
            Student found = Student.in(getClass().getClassLoader(), Surroundings.FIXED);
            found.boot(1, List.of(2, 3), Disk.EMPTY);
            student = found;
        }
        return student;
    }

    @Override
    public List<String> inspect(Runnable onStep) {
        return HiddenState.inspect(getClass().getClassLoader(), student(), onStep);
    }

    @Override
    public void check(Options options, int members) {
        if (members < FEWEST_SERVERS || members > Tally.MOST_SERVERS) {
            throw new InputException("a group of lab-raft must have from " + FEWEST_SERVERS + " to "
                    + Tally.MOST_SERVERS + " members, not " + members);
        }
    }

    @Override
    public Display<State, Packet> display() {
        return new LabDisplay();
    }

    /** The rules come first, so that a step that breaks both is reported by its decision. */
    @Override
    public List<Invariant<State>> invariants() {
        List<Invariant<State>> all = new ArrayList<>();
        for (Rule rule : Rule.values()) {
            all.add(new RuleWatch(rule));
        }
        all.addAll(RaftLaws.of(display()));
        return all;
    }

    @Override
    public boolean switchesOff(Options options, String invariant) {
        int judged = Rule.judged(options.rules(), options.studentSaves());
        return Arrays.stream(Rule.values())
                .anyMatch(rule -> rule.title().equals(invariant) && (rule.bit() & judged) == 0);
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(SearchBounds.Bound.WRITES, 1);
    }

    @Override
    public boolean inspectsCommands() {
        return false;
    }
}
