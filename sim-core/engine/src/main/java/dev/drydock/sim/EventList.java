package dev.drydock.sim;

/**
 * The future event list: entries of four words, taken in the order of (time, sequence).
 *
 * <p>A lazily sorted structure: an event is put in order only when it is about to happen.
 *
 * <pre>
 *   time:   now ............ nearLast ................ windowLast ................... 2^63 - 1
 *            |     near         |        middle            |             far             |
 *            |  a sorted run,   |  narrow buckets of one   |  unsorted buckets of chunks |
 *            |  and a heap of   |  power-of-two width, all |  by the digits of the time; |
 *            |  what intrudes   |  in cache, half an       |  only the first is ever     |
 *            |  far ahead in it |  event each or less      |  refined                    |
 * </pre>
 *
 * <p>When near is empty, the next bucket of middle is sorted into it, or its only event is taken at once. When middle is
 * empty, the first buckets of far become the next middle, or are refined if they hold too many events. Up to
 * {@value #FEW} events are kept in near alone. Near reaches too far in time when events have become denser, so that many
 * intrude into it; then everything is moved back to far and new windows are cut. So no density and no ties make an
 * operation cost more than a heap's logarithm, amortised.
 *
 * <p>Times are not negative.
 *
 * <p>Sizes were chosen by measuring this list alone: nanoseconds to take an event and add another, with exponential delays, by
 * the number of pending events (best of eight, one core with 1 MiB of L2).
 *
 * <pre>
 *                                                          100   1,000  10,000  100,000  1,000,000
 *   4-ary heap                                              50      78     109      190        543
 *   4,096 buckets, each sorted before it is used            29      35      44       51         83
 *   the same, an event alone in its bucket taken at once    21      28      33       39
 *   the same with 8,192 buckets                             21      26      29       38
 *   the same with 16,384 buckets                            19      22      29       38         60
 *   32,768 buckets, a quarter of an event in each           16      20      28       35         67
 *   the same, digits of 8 bits instead of 6: this list      17      22      29       31         56
 *   digits of 7 bits, 16,384 buckets                        22      24      34       40         72
 *   digits of 9 bits, 16,384 buckets                        22      22      29       39         67
 * </pre>
 *
 * <p>Loads that ruin ladder and calendar queues do not ruin it. With up to a million entries it takes 7 ns an operation when all
 * times are equal (the heap 52), because chunks keep the order of scheduling, the middle reverses it and the run is filled from
 * its front; 6 ns for ascending times (42), 23 for filling and draining at random (171), 9 for bursts of 20,000 in a microsecond
 * over sparse timers (65), 15 when delays grow or shrink by e^20 during the run (44 to 48), 28 when the number of events wanders
 * between 0 and 100,000 (73). Filling in descending order and draining is the worst: 47 (44).
 *
 * <ol>
 *   <li>R. Rönngren, J. Riboe, R. Ayani: "Lazy queue: an efficient implementation of the pending-event set", 1991.
 *   <li>W. T. Tang, R. S. M. Goh, I. L.-J. Thng: "Ladder queue: an O(1) priority queue structure for large-scale discrete
 *       event simulation", ACM TOMACS 15(3), 2005.
 *   <li>R. Brown: "Calendar queues: a fast O(1) priority queue implementation for the simulation event set problem", CACM
 *       31(10), 1988.
 *   <li>R. K. Ahuja, K. Mehlhorn, J. B. Orlin, R. E. Tarjan: "Faster algorithms for the shortest path problem", JACM
 *       37(2), 1990: the radix heap.
 * </ol>
 */
final class EventList {
    /** Number of words per entry: time, sequence, what, argument. */
    static final int WORDS = 4;

    private static final int FEW = 32;
    /** A bucket of far with more events than this is refined before they reach the middle rung. */
    private static final int MANY = MiddleRung.BUCKETS / 4;
    /** A bucket of far with at most this number of events goes directly to near. */
    private static final int HANDFUL = 8;
    /** Number of intruders in the heap at which the windows are cut again. */
    private static final int INTRUDERS = 64;

    /** The entry taken last. */
    long time;

    long sequence;
    long what;
    long argument;

    private final EventRun run = new EventRun();
    private final EventHeap heap = new EventHeap();
    private final MiddleRung middle = new MiddleRung();
    private final FarBuckets far;
    private long nearLast = Long.MAX_VALUE;
    private long windowLast = Long.MAX_VALUE;
    private int size;
    /** Size of the heap at which the windows are cut again. */
    private int intruders = HANDFUL;
    /**
     * Number of events in the last window, and its length: an estimate of the density of the next one. The pending
     * events do not show it after the end of a digit, when most events of the next window are not scheduled yet.
     */
    private int windowCount;

    private long windowSpan = 1;

    /** Creates an empty list for the entries of these timers and of other events. */
    EventList(TimerTable timers) {
        this.far = new FarBuckets(timers);
    }

    static boolean precedes(long time, long sequence, long[] words, int at) {
        return time < words[at] || (time == words[at] && sequence < words[at + 1]);
    }

    static void put(long[] words, int at, long time, long sequence, long what, long argument) {
        // Both ends first, so that the compiler checks only two indexes.
        words[at] = time;
        words[at + 3] = argument;
        words[at + 1] = sequence;
        words[at + 2] = what;
    }

    /** Copies an entry into the registers. */
    void load(long[] words, int at) {
        time = words[at];
        argument = words[at + 3];
        sequence = words[at + 1];
        what = words[at + 2];
    }

    int size() {
        return size;
    }

    void add(long time, long sequence, long what, long argument) {
        size++;
        if (time <= nearLast) {
            addNear(time, sequence, what, argument);
        } else if (time <= windowLast) {
            middle.add(time, sequence, what, argument);
        } else {
            far.add(time, sequence, what, argument);
        }
    }

    private void addNear(long time, long sequence, long what, long argument) {
        if (!run.addAtEitherEnd(time, sequence, what, argument) && !run.addLate(time, sequence, what, argument)) {
            heap.add(time, sequence, what, argument);
            if (heap.size() > intruders) {
                cutAnew();
            }
        }
    }

    /** Removes the first entry and copies it into the registers; returns false if there is none up to the limit. */
    boolean take(long limit) {
        if (heap.size() > 0 || !(run.isEmpty() ? takeFromMiddle(limit) : run.take(this, limit))) {
            return takeFromAny(limit);
        }
        size--;
        return true;
    }

    private boolean takeFromMiddle(long limit) {
        if (!middle.takeOnly(this, limit)) {
            return false;
        }
        nearLast = time;
        windowCount++;
        return true;
    }

    /** Is apart from the two usual cases in {@link #take}, so that those are small enough to be inlined. */
    private boolean takeFromAny(long limit) {
        if (run.isEmpty() && heap.size() == 0) {
            if (size == 0) {
                return false;
            }
            refill();
        }
        if (heapFirst()) {
            if (heap.time() > limit) {
                return false;
            }
            heap.take(this);
        } else if (!run.take(this, limit)) {
            return false;
        }
        size--;
        return true;
    }

    /** Shows the first entries of the middle rung. */
    void preview(int most, MiddleRung.Viewer viewer) {
        middle.preview(most, viewer);
    }

    private boolean heapFirst() {
        if (heap.size() == 0) {
            return false;
        }
        return run.isEmpty()
                || heap.time() < run.time()
                || (heap.time() == run.time() && heap.sequence() < run.sequence());
    }

    /** Moves the next events into near, which is empty while the list is not. */
    private void refill() {
        run.restart();
        while (run.isEmpty() && heap.size() == 0) {
            if (middle.count() > 0) {
                nearLast = middle.takeFirst(run, heap);
                windowCount += run.size();
            } else {
                nearLast = windowLast;
                nextWindow();
            }
        }
        // Enough intruders to pay for moving all the entries.
        int paying = (run.size() + middle.count()) / 2;
        boolean few = nearLast == Long.MAX_VALUE;
        intruders = Math.max(few ? HANDFUL : Math.max(INTRUDERS, paying), 2 * heap.size());
    }

    /** Moves the first events of far into middle, or directly into near if they are few. */
    private void nextWindow() {
        if (size <= FEW) {
            while (!far.isEmpty()) {
                far.moveTo(run, heap, far.firstBucket());
            }
            nearLast = Long.MAX_VALUE;
            windowLast = Long.MAX_VALUE;
            return;
        }
        int bucket = far.firstBucket();
        int bits = FarBuckets.widthBits(bucket);
        long expected = expected(bucket);
        while (expected > MANY && bits > 0) {
            far.refine(bucket);
            bucket = far.firstBucket();
            bits = FarBuckets.widthBits(bucket);
            expected = expected(bucket);
        }
        long start = far.startOf(bucket);
        windowCount = 0;
        if (expected <= HANDFUL || bits == 0) {
            far.moveTo(run, heap, bucket);
            windowLast = start + (1L << bits) - 1;
            nearLast = windowLast;
            windowCount = run.size();
            windowSpan = 1L << bits;
            return;
        }
        fillMiddle(bucket, expected);
    }

    private void fillMiddle(int firstBucket, long expected) {
        int bucket = firstBucket;
        int bits = FarBuckets.widthBits(bucket);
        long start = far.startOf(bucket);
        // Two to four times as many buckets as events, as far as the bucket's width can be cut.
        int cut = Math.min(bits, 66 - Long.numberOfLeadingZeros(expected - 1));
        middle.restart(start, bits - cut);
        far.moveTo(middle, bucket);
        int buckets = 1 << cut;
        windowLast = start + (1L << bits) - 1;
        while (buckets + (1 << cut) <= MiddleRung.BUCKETS
                && windowLast < Long.MAX_VALUE
                && !FarBuckets.isLastOfItsLevel(bucket)
                && far.count(bucket + 1) <= 2 * expected) {
            bucket++;
            far.moveTo(middle, bucket);
            buckets += 1 << cut;
            windowLast += 1L << bits;
        }
        windowSpan = windowLast - start + 1;
    }

    /** Estimates the number of events that a bucket of far will have held by its end. */
    private long expected(int bucket) {
        double arriving = (double) windowCount / windowSpan * (1L << FarBuckets.widthBits(bucket));
        return Math.max(far.count(bucket), (long) arriving);
    }

    /** Moves everything back to far, so that new windows are cut. */
    private void cutAnew() {
        long earliest = heapFirst() ? heap.time() : run.time();
        far.rebase(earliest);
        run.spill(far);
        heap.spill(far);
        while (middle.count() > 0) {
            middle.takeFirst(run, heap);
            run.spill(far);
            heap.spill(far);
        }
        nearLast = earliest - 1;
        windowLast = nearLast;
        intruders = INTRUDERS;
    }
}
