package dev.drydock.check.schedule;

import dev.drydock.check.schedule.Copies.CopiesMessage;
import dev.drydock.check.schedule.Copies.Mistake;
import dev.drydock.check.schedule.Copies.State;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import java.time.Duration;
import java.util.List;

/** Offers the toy protocol like any other. */
class CopiesProvider implements ProtocolProvider<State, CopiesMessage, CopiesProvider.Options> {
    static final Options DEFAULTS = new Options(Duration.ofMillis(10));

    /**
     * The options.
     *
     * @param period time between two copies of the same entries; more than 0
     */
    record Options(
            @About("Time between two copies of the same entries.")
            Duration period) {
        Options {
            if (!period.isPositive()) {
                throw new IllegalArgumentException("period must be longer than 0");
            }
        }
    }

    @Override
    public String name() {
        return "copies";
    }

    @Override
    public String summary() {
        return "A toy: n1 leads for ever";
    }

    @Override
    public Options defaults() {
        return DEFAULTS;
    }

    @Override
    public Protocol<State, CopiesMessage> create(Options options) {
        return new Copies(Mistake.NONE, options);
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(Copies.Entry.class);
    }

    @Override
    public List<Invariant<State>> invariants() {
        return List.of(new CopiesWords.CommittedIsForEver());
    }
}
