package dev.drydock.paxos.epaxos;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.paxos.FamilyWords;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.TimerName;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;

/** EPaxos in scripts and schedules. {@code $ group 3 checkpoints} opens a group that writes a checkpoint at each command. */
public final class EPaxosWords implements FamilyWords<EPaxosState, EPaxosMessage> {
    private static final EPaxosWords WORDS = new EPaxosWords();

    /** Frequencies of events with which EPaxos makes progress between faults. */
    static final Odds ODDS = Odds.STANDARD
            .withTimer(EPaxosTimer.RESEND, 8)
            .withTimer(EPaxosTimer.RECOVERY, 3)
            .withRequests(30, 4);

    /** Far more crashes, and recoveries of unfinished instances. */
    static final Odds TROUBLE = Odds.STANDARD
            .withTimer(EPaxosTimer.RESEND, 25)
            .withTimer(EPaxosTimer.RECOVERY, 25)
            .withCrashes(14, 14)
            .withRequests(30, 4);

    /** Timeouts several of which pass while a schedule heals, and checkpoints that are due in that time. */
    static final EPaxosOptions OPTIONS = EPaxosOptions.DEFAULTS
            .withResend(Duration.ofMillis(100))
            .withRecoveryTimeout(TimeRange.millis(100, 200))
            .with()
            .checkpointEvery(5)
            .maxRetained(5)
            .build();

    /** Opens a group that runs EPaxos, or a variant of it, and checks all laws. */
    static Group<EPaxosState, EPaxosMessage> group(int size, Protocol<EPaxosState, EPaxosMessage> protocol) {
        return group(size, protocol, new EPaxosProvider().invariants());
    }

    /** Opens a group that checks only these laws. */
    static Group<EPaxosState, EPaxosMessage> group(
            int size, Protocol<EPaxosState, EPaxosMessage> protocol, List<Invariant<EPaxosState>> laws) {
        return new Group<>(size, protocol, laws, WORDS);
    }

    @Override
    public ProtocolProvider<EPaxosState, EPaxosMessage, ?> provider() {
        return new EPaxosProvider();
    }

    @Override
    public NodeId self(EPaxosState state) {
        return state.replicas().self();
    }

    @Override
    public Protocol<EPaxosState, EPaxosMessage> protocol(List<String> options) {
        EPaxosOptions chosen =
                OPTIONS.with().checkpointEvery(1_000).maxRetained(0).build();
        for (String option : options) {
            if (!option.equals("checkpoints")) {
                throw new IllegalArgumentException("EPaxos has no option " + option);
            }
            chosen = chosen.with().checkpointEvery(1).maxRetained(0).build();
        }
        return new EPaxos(chosen);
    }

    @Override
    public List<? extends TimerName> timers() {
        return List.of(EPaxosTimer.values());
    }

    @Override
    public String state(EPaxosState state) {
        StringJoiner instances = new StringJoiner(", ");
        for (int place = 0; place < state.replicas().size(); place++) {
            for (long number = 1; number <= state.space(place).highest(); number++) {
                Instance instance = new Instance(state.replicas().all().get(place), number);
                instances.add(instance + " "
                        + (number <= state.space(place).trimmed()
                                ? "dropped"
                                : EPaxosDisplay.text(state.instance(instance))));
            }
        }
        return instances.toString();
    }
}
