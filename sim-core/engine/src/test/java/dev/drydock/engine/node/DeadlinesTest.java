package dev.drydock.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private final Deadlines timers = new Deadlines();
    private final List<String> fired = new ArrayList<>();

    private record Name(int ordinal, String name) implements TimerName {}

    private static Name name(int ordinal) {
        return new Name(ordinal, "T" + ordinal);
    }

    private void fire(long now) {
        timers.fire(now, timer -> fired.add(timer.name()));
    }

    @Property(tries = 200)
    void firesWhatIsDueInTheOrderOfTime(@ForAll @Size(min = 1, max = 20) List<@IntRange(max = 50) Integer> times) {
        timers.clear();
        fired.clear();
        for (int i = 0; i < times.size(); i++) {
            timers.set(name(i), times.get(i));
        }
        fire(25);
        assertThat(fired)
                .hasSize((int) times.stream().filter(time -> time <= 25).count());
        assertThat(fired.stream().map(text -> times.get(Integer.parseInt(text.substring(1)))))
                .isSorted();
        assertThat(timers.next())
                .isEqualTo(times.stream()
                        .filter(time -> time > 25)
                        .mapToLong(i -> i)
                        .min()
                        .orElse(Deadlines.NEVER));
        assertThat(timers.names()).hasSize(times.size() - fired.size());
    }

    @Test
    void settingAgainReplacesAndCancellingClears() {
        timers.set(name(3), 10);
        timers.set(name(3), 50);
        timers.cancel(name(99));
        fire(20);
        assertThat(fired).isEmpty();
        fire(50);
        fire(90);
        assertThat(fired).containsExactly("T3");
        timers.set(name(3), 110);
        timers.cancel(name(3));
        fire(1_000);
        assertThat(fired).containsExactly("T3");
        assertThat(timers.next()).isEqualTo(Deadlines.NEVER);
    }

    @Test
    void aTimerThatSetsItselfWithoutDelayDoesNotHoldUpTheRest() {
        timers.set(name(0), 0);
        int[] times = new int[1];
        timers.fire(0, timer -> {
            times[0]++;
            timers.set(timer, 0);
        });
        assertThat(times[0]).isBetween(1, 8);
        assertThat(timers.next()).isZero();
    }
}
