package dev.drydock.live.transport;

import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.process.Timings;
import dev.drydock.live.transport.Transport.Impairment;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;

/** The way of bytes from one node of a real system to another: its delay, and whether it is cut. Thread-safe. */
final class StreamLink {
    private final Shaper shaper;
    private final Timings wanted;
    private final Timings added;
    private Impairment impairment = Impairment.NONE;

    /** Is at zero unless the link is cut. */
    private volatile CountDownLatch healed = new CountDownLatch(0);

    private volatile long healedAt = System.nanoTime();

    /** @param name such as {@code n1->n2} */
    StreamLink(String name, LinkPlan plan) {
        this.shaper = new Shaper(plan, new SplittableRandom(name.hashCode()), System.nanoTime());
        this.wanted = new Timings(Kind.DELAY_WANTED, name);
        this.added = new Timings(Kind.DELAY_ADDED, name);
    }

    /** Returns when bytes that were sent at this time are to arrive, by {@link System#nanoTime}. */
    synchronized long due(long sent, int bytes) {
        return shaper.due(shaper.leaves(sent, bytes), impairment);
    }

    /** Waits until bytes are due and the link is not cut. Their delay is measured unless a cut held them. */
    void await(long sent, long due) throws InterruptedException {
        Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
        healed.await();
        if (sent - healedAt >= 0) {
            wanted.add(due - sent);
            added.add(System.nanoTime() - sent);
        }
    }

    boolean isCut() {
        return healed.getCount() > 0;
    }

    synchronized void cut(boolean cut) {
        if (cut && !isCut()) {
            healed = new CountDownLatch(1);
        } else if (!cut && isCut()) {
            healedAt = System.nanoTime();
            healed.countDown();
        }
    }

    synchronized void slow(double factor) {
        impairment = new Impairment(0, 0, 0, factor);
    }

    List<Sampled> sampled() {
        return List.of(wanted.sampled(), added.sampled()).stream()
                .filter(each -> each.count() > 0)
                .toList();
    }

    void forget() {
        wanted.forget();
        added.forget();
    }
}
