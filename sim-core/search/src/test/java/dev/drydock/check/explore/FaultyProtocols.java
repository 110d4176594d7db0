package dev.drydock.check.explore;

import dev.drydock.check.schedule.Transcript;
import dev.drydock.protocol.ProtocolProvider;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The faulty protocols of these tests, as rows for the benchmark {@code FindMistakes}. */
public final class FaultyProtocols implements Supplier<Map<String, ProtocolProvider<?, ?, ?>>> {
    @Override
    public Map<String, ProtocolProvider<?, ?, ?>> get() {
        Map<String, ProtocolProvider<?, ?, ?>> all = new LinkedHashMap<>();
        for (LeaderPaxos.Flaw flaw : EnumSet.complementOf(EnumSet.of(LeaderPaxos.Flaw.NONE))) {
            all.put("leader-paxos " + Transcript.word(flaw.name()), new LeaderPaxos(flaw, false));
        }
        for (Zab.Bug bug : EnumSet.complementOf(EnumSet.of(Zab.Bug.NONE))) {
            all.put("zab " + Transcript.word(bug.name()), new Zab(bug));
        }
        return all;
    }
}
