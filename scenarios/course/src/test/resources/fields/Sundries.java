import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;

/** A student's helper class with fields of every kind. Each call changes all of them, and returns what they hold. */
class Sundries {
    enum Mood {
        CALM, BUSY;
        int visits;
    }

    record Ballot(Set<Integer> voters, int[] counts) {}

    class Peer {
        final int number = count;
        int sent;
        Peer next = this;

        public String toString() {
            return number + ":" + sent + ">" + next.number + "@" + count;
        }
    }

    static class Counting extends ArrayList<Integer> {
        int adds;

        public boolean add(Integer item) {
            adds++;
            return super.add(item);
        }
    }

    static final int[] STEPS = {1, 2, 4};
    static final List<Integer> HISTORY = new LinkedList<>();
    static final Comparator<Peer> BUSIEST = Comparator.<Peer>comparingInt(peer -> -peer.sent).thenComparing(peer -> peer.number);
    static long lines;

    transient int count;
    Mood mood = Mood.CALM;
    final Object lock = new Object();
    final int[][] grid = new int[2][3];
    final Peer[] peers = {new Peer(), null, null};
    final Set<Peer> known = new HashSet<>();
    final TreeSet<Peer> ranking = new TreeSet<>(BUSIEST);
    final Map<Integer, List<Peer>> lists = new ConcurrentHashMap<>();
    final Set<Integer> keys = lists.keySet();
    final Map<Mood, Integer> moods = new EnumMap<>(Mood.class);
    final Map<Integer, Integer> recent = new LinkedHashMap<>(16, 1, true);
    final Queue<Integer> urgent = new PriorityQueue<>(Comparator.comparing(recent::containsKey).thenComparing(any -> -(int) any));
    final Deque<IntSupplier> later = new ArrayDeque<>();
    final Counting counting = new Counting();
    final List<Integer> readOnly = Collections.unmodifiableList(counting);
    final List<Integer> fixed = Arrays.asList(0, 0, 0);
    final Set<Integer> guarded = Collections.synchronizedSet(new HashSet<>());
    final Map.Entry<String, Integer> pair = new AbstractMap.SimpleEntry<>("", 0);
    final BitSet bits = new BitSet();
    final AtomicInteger atomic = new AtomicInteger();
    final AtomicIntegerArray atomics = new AtomicIntegerArray(3);
    final AtomicReference<Optional<Peer>> last = new AtomicReference<>(Optional.empty());
    final LongAdder sum = new LongAdder();
    final StringBuilder text = new StringBuilder();
    final Random random = new Random(7);
    Ballot ballot = new Ballot(new HashSet<>(), grid[0]);

    String change(int by) {
        assert by < 0 : "assertions are off";
        int at = by % 3;
        count += STEPS[at];
        mood = switch (mood) {
            case CALM -> Mood.BUSY;
            case BUSY -> Mood.CALM;
        };
        Peer peer = new Peer();
        peer.next = peers[0];
        ranking.remove(peers[0]);
        peers[0].sent += by;
        peers[0].next = peer;
        ranking.add(peers[0]);
        peers[at] = peer;
        known.add(peer);
        lists.computeIfAbsent(at, any -> new ArrayList<>()).add(peer);
        moods.merge(mood, by, Integer::sum);
        recent.put(by, count);
        urgent.add(by);
        int[] calls = {by};
        later.addFirst(() -> calls[0]++ + peer.sent);
        ballot = at == 0 ? new Ballot(new TreeSet<>(Comparator.reverseOrder()), grid[1]) : ballot;
        ballot.counts()[at]++;
        List.of(HISTORY, counting, guarded, ballot.voters()).forEach(all -> all.add(by));
        fixed.set(at, count);
        bits.flip(by);
        sum.add(by);
        return List.of(lines++, HISTORY, mood, mood.visits++, Arrays.deepToString(grid), known, ranking, lists, keys, moods,
                        recent, urgent, later.stream().map(IntSupplier::getAsInt).toList(), counting.adds, readOnly, fixed,
                        guarded, pair.setValue(by), bits, atomic.addAndGet(by), atomics.addAndGet(at, by),
                        last.getAndSet(Optional.of(peer)), sum, text.append(by), random.nextInt(), ballot.voters())
                .toString();
    }
}
