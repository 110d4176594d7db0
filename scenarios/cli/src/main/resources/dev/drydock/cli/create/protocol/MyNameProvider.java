package mypackage;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes the protocol available in scenario files. META-INF/services names this class. */
public final class MyNameProvider implements ProtocolProvider<MyName.State, MyName.MyMessage, MyNameProvider.Options> {

    /** The options; in a scenario file, {@code nodes: { my-name: { repeat: 100ms } }}. */
    public record Options(
            @About("Time after which n1 repeats what was not acknowledged.")
            Duration repeat) {
        public Options {
            if (!repeat.isPositive()) {
                throw new IllegalArgumentException("repeat must be longer than 0, not " + repeat);
            }
        }
    }

    /** A law of the protocol: Drydock checks it after every step of every node. */
    private static final class CommittedForEver implements Invariant<MyName.State> {
        @Override
        public String name() {
            return "Committed For Ever";
        }

        @Override
        public Optional<String> started(NodeId node, MyName.State state) {
            return Optional.empty();
        }

        @Override
        public Optional<String> stepped(NodeId node, MyName.State before, MyName.State after) {
            return after.committed() < before.committed()
                    ? Optional.of(node + " went back from " + before.committed() + " to " + after.committed())
                    : Optional.empty();
        }
    }

    @Override
    public String name() {
        return "my-name";
    }

    @Override
    public String summary() {
        return "n1 always leads, and copies its log to a majority";
    }

    @Override
    public Options defaults() {
        return new Options(Duration.ofMillis(50));
    }

    @Override
    public Protocol<MyName.State, MyName.MyMessage> create(Options options) {
        return new MyName(options);
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(MyName.Entry.class);
    }

    @Override
    public Display<MyName.State, MyName.MyMessage> display() {
        return new MyNameDisplay();
    }

    @Override
    public List<Invariant<MyName.State>> invariants() {
        return List.of(new CommittedForEver());
    }
}
