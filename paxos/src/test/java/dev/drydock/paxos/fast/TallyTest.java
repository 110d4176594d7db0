package dev.drydock.paxos.fast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Word;
import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Checks that a tally counts like a map from acceptors to their latest votes, and which value is picked. */
class TallyTest {
    private static final Quorums QUORUMS = Quorums.of(5, 0, 0);
    private static final Ballot BALLOT = new Ballot(1, 1);
    private static final List<Round> ROUNDS =
            List.of(Round.classic(BALLOT), Round.fast(BALLOT), Round.recovery(BALLOT));

    /** Each number stands for one of five acceptors, one of three values and one of three rounds. */
    @Property(tries = 200)
    void countsTheLatestVoteOfEachAcceptor(@ForAll @Size(max = 20) List<@IntRange(min = 0, max = 44) Integer> casts) {
        Tally tally = Tally.EMPTY;
        Map<NodeId, Vote> latest = new LinkedHashMap<>();
        for (int cast : casts) {
            NodeId acceptor = new NodeId(1 + cast % 5);
            Round round = ROUNDS.get(cast / 15);
            Vote vote = new Vote(
                    round, new Value.Asked(new ClientRequest(new RequestId(cast / 5 % 3, 1), Word.write("x"))));
            if (!latest.containsKey(acceptor)
                    || latest.get(acceptor).round().kind().compareTo(round.kind()) < 0) {
                latest.remove(acceptor);
                latest.put(acceptor, vote);
            }
            tally = tally.with(acceptor, vote);
            List<Vote> inRound = latest.values().stream()
                    .filter(each -> each.round().equals(round))
                    .toList();
            int most = inRound.stream()
                    .mapToInt(each -> Collections.frequency(inRound, each))
                    .max()
                    .orElse(0);
            assertThat(tally.in(round)).isEqualTo(inRound);
            assertThat(tally.has(acceptor, round))
                    .isEqualTo(latest.get(acceptor).round().equals(round));
            assertThat(tally.voters(round)).isEqualTo(inRound.size());
            assertThat(tally.agreement(round)).isEqualTo(most);
            assertThat(Vote.mostFrequent(inRound))
                    .isEqualTo(inRound.stream()
                            .filter(each -> Collections.frequency(inRound, each) == most)
                            .findFirst());
            assertThat(tally.chooses(vote, QUORUMS))
                    .isEqualTo(Collections.frequency(inRound, vote) >= QUORUMS.of(round));
            if (latest.size() >= QUORUMS.classic()) {
                assertThat(QUORUMS.pick(latest.values())).contains(pickAsInThePaper(List.copyOf(latest.values())));
            }
        }
    }

    /** Returns the value of the highest round that satisfies O4, or else the first of the most frequent ones. */
    private static Value pickAsInThePaper(List<Vote> answers) {
        Round k = answers.stream().map(Vote::round).max(Round::compareTo).orElseThrow();
        List<Value> values = answers.stream()
                .filter(vote -> vote.round().equals(k))
                .map(Vote::value)
                .toList();
        int outside = QUORUMS.members() - answers.size();
        return values.stream()
                .filter(value -> Collections.frequency(values, value) + outside >= QUORUMS.fast())
                .findFirst()
                .or(() -> values.stream()
                        .reduce((a, b) -> Collections.frequency(values, b) > Collections.frequency(values, a) ? b : a))
                .orElseThrow();
    }
}
