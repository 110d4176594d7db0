package dev.drydock.live.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Longs;
import dev.drydock.protocol.balance.Ended;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobCallsTest {
    private final Map<String, Consumer<Ended>> sent = new LinkedHashMap<>();
    private final List<Ended> ends = new ArrayList<>();

    /** Starts a call that needs two of three answers, and a single one. */
    private JobCalls start(boolean inTurn) {
        CallsPlan.Target any = new CallsPlan.ToGroup(Optional.empty(), false);
        List<CallsPlan.Call> both =
                List.of(new CallsPlan.Call(3, 2, Longs.NONE, any), new CallsPlan.Call(1, 1, Longs.NONE, any));
        JobCalls calls = new JobCalls(
                new CallsPlan(both, inTurn, false, false, 1, Optional.empty()),
                (call, part, then) -> sent.put(call + "." + part, then));
        calls.start(ends::add);
        return calls;
    }

    private void end(Ended how, String... requests) {
        Stream.of(requests).forEach(each -> sent.get(each).accept(how));
    }

    @Test
    void callsInParallelSucceedWithTheLastAnswerThatIsNeeded() {
        start(false);
        end(Ended.OK, "1.0", "0.0");
        end(Ended.TIMED_OUT, "0.1");
        assertThat(ends).isEmpty();
        end(Ended.OK, "0.2");
        assertThat(ends).containsExactly(Ended.OK);
    }

    @Test
    void theyFailOnceAsSoonAsOneCannotSucceed() {
        start(false);
        end(Ended.REJECTED, "0.0", "0.1");
        assertThat(ends).containsExactly(Ended.FAILED);
        end(Ended.FAILED, "0.2", "1.0");
        assertThat(ends).hasSize(1);
    }

    @Test
    void inTurnEachWaitsForTheOneBefore() {
        start(true);
        end(Ended.OK, "0.0");
        assertThat(sent).doesNotContainKey("1.0");
        end(Ended.OK, "0.1", "1.0");
        assertThat(ends).containsExactly(Ended.OK);
    }

    @Test
    void anAbandonedJobStartsNoFurtherCall() {
        start(true).abandon();
        end(Ended.OK, "0.0", "0.1");
        assertThat(sent).doesNotContainKey("1.0");
        assertThat(ends).isEmpty();
    }
}
