package dev.drydock.course.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: the lab tries only requests that agree with all that a follower knows of its leader's log. */
class OtherLeadersTest {
    private static List<Entry> entries(int... terms) {
        return Arrays.stream(terms)
                .mapToObj(term -> new Entry(term, Command.NONE))
                .toList();
    }

    private static Server follower(int currentTerm, int... terms) {
        return new Server(
                2, List.of(1, 3), Role.FOLLOWER, currentTerm, null, entries(terms), 0, 0, List.of(), List.of(), null);
    }

    private static AppendEntries request(int prevLogIndex, int prevLogTerm, int... terms) {
        return new AppendEntries(7, 1, prevLogIndex, prevLogTerm, entries(terms), 2);
    }

    @Test
    void aConflictGetsEntriesBeforeAndAfterIt() {
        assertThat(OtherLeaders.batches(request(3, 3, 5), follower(7, 1, 2, 3, 4, 4)))
                .containsExactly(request(1, 1, 2, 3, 5, 7, 7), request(1, 1, 2), request(5, 7, 7));
    }

    @Test
    void aLateRequestGetsNoEntryThatWouldConflictWithTheLeadersOwn() {
        assertThat(OtherLeaders.batches(request(1, 1, 2), follower(7, 1, 2, 3)))
                .containsExactly(request(0, 0, 1, 2), request(0, 0, 1), request(1, 1, 2));
    }

    @Test
    void aNewBatchIsRepeatedAfterALongerOneIsCommitted() {
        assertThat(OtherLeaders.repetition(request(1, 1, 2, 3), follower(7, 1)))
                .containsExactly(request(1, 1, 2, 3, 7), new AppendEntries(7, 1, 1, 1, entries(2, 3), 4));
        assertThat(OtherLeaders.repetition(request(1, 1, 2, 3), follower(7, 1, 2, 3)))
                .isEmpty();
    }

    @Test
    void aRequestThatMustBeRefusedSaysNothingOfTheLeadersLog() {
        assertThat(OtherLeaders.batches(request(1, 2, 5), follower(7, 1))).isEmpty();
        assertThat(OtherLeaders.batches(request(2, 1, 5), follower(7, 1))).isEmpty();
        assertThat(OtherLeaders.batches(request(1, 1, 5), follower(8, 1))).isEmpty();
    }
}
