package dev.drydock.cli.run;

import dev.drydock.check.explore.Watchdog;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.ShortStory;
import dev.drydock.scenario.failure.ShortStories;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Runs one search for a story, says now and then that it is at work, and ends it when its time is up or a signal arrives. */
final class StoryWatch {
    private static final long LINE_EVERY_NANOS = Duration.ofSeconds(10).toNanos();

    /** A search that must stop has this long to hand over its story. One in a slow step is then left behind. */
    private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Duration limit;
    private final Consumer<String> notes;
    private final LongSupplier nanoTime;
    private final long began;

    /** Slow steps are no error here, and the limit ends one that does not return. */
    private final Watchdog watchdog = new Watchdog(Duration.ofDays(365));

    private volatile boolean interrupted;
    private volatile boolean late;
    private volatile boolean cutShort;
    private long ranOnNanos;
    private long shownNanos;

    StoryWatch(Duration limit, Consumer<String> notes, LongSupplier nanoTime) {
        this.limit = limit;
        this.notes = notes;
        this.nanoTime = nanoTime;
        this.began = nanoTime.getAsLong();
    }

    /** Makes the search end soon. Any thread may call it. */
    void interrupt() {
        interrupted = true;
    }

    /** Returns what the search has to say. If it was ended early, the story says so. */
    Optional<ShortStory> run(ShortStories.Search search) {
        Optional<ShortStory> found;
        try {
            found = watchdog.run(() -> search.until(this::mustStop), this::meanwhile);
        } catch (CancellationException leftBehind) {
            return Optional.of(ShortStory.none(whyStopped()));
        }
        if (!cutShort) {
            return found;
        }
        return Optional.of(found.filter(ShortStory::isTold)
                .map(story -> story.withRemark("It may not be minimal, because " + whyStopped() + "."))
                .orElseGet(() -> ShortStory.none(whyStopped())));
    }

    private boolean mustStop() {
        watchdog.alive();
        if (interrupted || late) {
            cutShort = true;
        }
        return cutShort;
    }

    private void meanwhile() {
        long nanos = nanoTime.getAsLong() - began;
        if (interrupted || late) {
            if (nanos - ranOnNanos >= GRACE_NANOS) {
                throw new CancellationException();
            }
            return;
        }
        ranOnNanos = nanos;
        late = Duration.ofNanos(nanos).compareTo(limit) >= 0;
        if (!late && nanos - shownNanos >= LINE_EVERY_NANOS) {
            shownNanos = nanos;
            notes.accept("Still reducing, after " + nanos / 1_000_000_000 + " s.");
        }
    }

    private String whyStopped() {
        return late
                ? "the search timed out. To search longer, repeat the command with --story-time "
                        + words(limit.multipliedBy(4)) + " in place of " + words(limit)
                : "the search was interrupted. To search again, repeat the command";
    }

    /** Returns a time as the option takes it. */
    static String words(Duration time) {
        return TimeText.whole(TimeUnit.NANOSECONDS.convert(time), "m", "s", "ms");
    }
}
