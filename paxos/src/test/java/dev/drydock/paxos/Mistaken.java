package dev.drydock.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SeededMistake;
import java.util.Optional;
import java.util.function.IntFunction;

/** Searches for the law that a mistake breaks. */
public final class Mistaken {
    private Mistaken() {}

    /** Creates a provider's protocol with one of its seeded mistakes. */
    public static <S, M extends Message, O extends Record> Protocol<S, M> create(
            ProtocolProvider<S, M, O> provider, String mistake, O options) {
        return provider.mistakes().stream()
                .filter(each -> each.name().equals(mistake))
                .findFirst()
                .orElseThrow()
                .create(options);
    }

    /** Returns the law that guided schedules find broken by a protocol that takes the place of the provider's. */
    public static <S, M extends Message, O extends Record> Optional<String> searched(
            ProtocolProvider<S, M, O> provider, Protocol<S, M> protocol, int members, int schedules) {
        var mistake = new SeededMistake<S, M, O>("unnamed", "an invariant", "A mistake.", "A rule.", any -> protocol);
        Limits limits = Limits.of(members).without(Fault.CORRUPTION);
        return new GuidedSearch<>(mistake.in(provider), provider.defaults(), limits, 1)
                .run(schedules)
                .map(Failure::law);
    }

    /** Runs random schedules until a law is broken, which must be this one. The size of the group varies. */
    public static <S, M extends Message> void assertBreaks(
            String law, int schedules, Odds odds, IntFunction<Group<S, M>> group) {
        for (int seed = 0; seed < schedules; seed++) {
            Group<S, M> one = group.apply(3 + seed % 3);
            new RandomSchedule(one, odds, seed).run(2_000);
            if (!one.isSound()) {
                assertThat(one.violations().get(0)).startsWith(law);
                return;
            }
        }
        fail("none of " + schedules + " schedules broke " + law);
    }
}
