package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Counters.Count;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.Verdict.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Laws that were written for one run at a time are searched as they are, or the answer names them. */
class LawMemoryTest {

    /** Is broken by one order of steps, which leads to the same nodes and messages as others do. */
    private static class Order extends Counters.Law {
        private final List<Integer> seen;

        Order(List<Integer> seen) {
            super("Order");
            this.seen = seen;
        }

        @Override
        boolean breaks(NodeId node, int value) {
            seen.add(node.number());
            return seen.equals(List.of(3, 2, 1));
        }
    }

    private static final class Static extends Counters.Law {
        private static int highest;

        Static() {
            super("Order");
        }

        @Override
        boolean breaks(NodeId node, int value) {
            return ++highest > 20;
        }
    }

    private static class Opaque extends Order {
        @SuppressWarnings("UnusedVariable") // The search reads it.
        final Iterator<Integer> opaque = List.of(1).iterator();

        Opaque(List<Integer> seen) {
            super(seen);
        }
    }

    private static Exploration search(Supplier<Invariant<Count>> law) {
        return Explorer.of(Counters.with(() -> List.of(law.get(), Counters.atMost(3))))
                .run();
    }

    private static void assertBroken(Exploration result) {
        assertThat(result.violations().getFirst().failure().violation()).startsWith("Order: n1");
        assertThat(result.violations().getFirst().steps()).isEqualTo(3);
    }

    private static void assertNamed(Exploration result, String why) {
        assertThat(result.status()).isEqualTo(Status.UNDECIDED);
        assertThat(result.gaps())
                .singleElement()
                .asString()
                .startsWith("Order cannot be searched")
                .contains(why);
        assertThat(result.laws().get(1).status()).as("the other invariant").isEqualTo(Status.HELD);
    }

    @Test
    void statesWithDifferentMemoriesAreDifferent() {
        assertBroken(search(() -> new Order(new ArrayList<>())));
    }

    @Test
    void lawsThatShareAMemoryAreSearchedTogether() {
        assertBroken(Explorer.of(Counters.with(() -> {
                    List<Integer> seen = new ArrayList<>();
                    return List.of(
                            new Counters.Law("Writer") {
                                @Override
                                boolean breaks(NodeId node, int value) {
                                    return !seen.add(node.number());
                                }
                            },
                            new Counters.Law("Order") {
                                @Override
                                boolean breaks(NodeId node, int value) {
                                    return seen.equals(List.of(3, 2, 1));
                                }
                            });
                }))
                .run());
    }

    @Test
    void aLawWithAFieldThatCannotBeReadIsNamed() {
        assertNamed(search(() -> new Opaque(new ArrayList<>())), "override memory()");
    }

    @Test
    void suchALawCanSayWhatItRemembers() {
        assertBroken(search(() -> {
            List<Integer> seen = new ArrayList<>();
            return new Opaque(seen) {
                @Override
                public Object memory() {
                    return seen;
                }
            };
        }));
    }

    @Test
    void aLawThatRemembersOutsideItsInstanceIsNamed() {
        assertNamed(search(Static::new), "static field");
        List<Integer> shared = new ArrayList<>();
        assertNamed(search(() -> new Order(shared)), "new instances");
    }

    @Test
    void contentsAreEqualExactlyIfTheyHoldTheSame() throws Contents.Unreadable {
        List<Supplier<Object>> all = List.of(
                () -> null,
                () -> List.of(List.of(1), List.of()),
                () -> List.of(List.of(), List.of(1)),
                () -> new long[] {1, 0},
                () -> new long[] {0, 1},
                () -> new long[] {1},
                () -> new Object[] {null, "a"},
                () -> new HashMap<>(Map.of(1, new int[] {2})),
                () -> new HashMap<>(Map.of(1, new int[] {3})),
                () -> new LinkedHashSet<>(List.of(1, 2)),
                () -> new LinkedHashSet<>(List.of(2, 1)),
                () -> Optional.of(new StringBuilder("a")),
                () -> new AtomicLong(1),
                () -> new Order(new ArrayList<>(List.of(1))),
                () -> {
                    List<Object> cycle = new ArrayList<>();
                    cycle.add(cycle);
                    return cycle;
                });
        for (int one = 0; one < all.size(); one++) {
            for (int other = 0; other < all.size(); other++) {
                assertThat(Contents.of(all.get(one).get())
                                .equals(Contents.of(all.get(other).get())))
                        .as("%d and %d", one, other)
                        .isEqualTo(one == other);
            }
        }
    }
}
