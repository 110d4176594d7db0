package dev.drydock.scenario.recount;

import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.scenario.recount.QueueLevel.Stretch;
import dev.drydock.scenario.recount.QueueLog.Event;
import dev.drydock.scenario.recount.QueueLog.Stay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Works out the measures of one queue from its log. */
final class QueueCount {

    private final QueueLog log;
    private final QueueSamples samples;
    private final String prefix;
    private final Counted counted;
    /** The first stay of each message that came here before it had ended. */
    private final List<Stay> arrived = new ArrayList<>();

    private final List<Stay> measured;

    QueueCount(QueueLog log, String prefix, Counted counted) {
        this.log = log;
        this.samples = log.samples;
        this.prefix = prefix;
        this.counted = counted;
        Set<QueueMessage> seen = new HashSet<>();
        for (Stay stay : log.stays) {
            if (seen.add(stay.message) && stay.message.isOpenAt(stay.place)) {
                arrived.add(stay);
            }
        }
        this.measured =
                arrived.stream().filter(stay -> counted.isMeasured(stay.since)).toList();
    }

    void arrivals() {
        counted.put(prefix + "arrivals", measured.size() * 1e9 / counted.span());
    }

    void outcomes() {
        long inTime = arrived.stream()
                .filter(stay -> stay.message.succeeded() && counted.isMeasured(stay.message.end.time()))
                .count();
        counted.put(prefix + "goodput", (double) inTime * 1e9 / counted.span());
        List<Long> times = measured.stream()
                .filter(stay -> stay.message.succeeded())
                .map(stay -> stay.message.end.time() - stay.since)
                .toList();
        counted.figures(prefix + "sojourn", times, "mean", "p50", "p90", "p95", "p99", "p999", "max");
        double open = (double)
                measured.stream().filter(stay -> stay.message.end == null).count();
        counted.ratio(prefix + "errors", measured.size() - times.size() - open, measured.size());
        counted.ratio(prefix + "unfinished", open, measured.size());
        counted.ratio(prefix + "lost", measured.size() - times.size(), measured.size());
        double underWay = arrived.stream()
                .mapToDouble(stay -> (double) counted.measured(stay.since, endOr(stay, counted.end)))
                .sum();
        counted.put(prefix + "inSystem", underWay / counted.span());
        counted.ratio(prefix + "busy", samples.busy.area(counted), samples.running.area(counted));
    }

    private static long endOr(Stay stay, long otherwise) {
        return stay.message.end == null ? otherwise : stay.message.end.time();
    }

    private boolean hasLeftovers() {
        return arrived.stream().anyMatch(stay -> stay.message.end == null);
    }

    void age(long trialEnd) {
        double oldest = arrived.stream()
                .filter(stay -> endOr(stay, trialEnd) >= counted.warmup)
                .mapToDouble(stay -> (double) (endOr(stay, trialEnd) - stay.since))
                .max()
                .orElse(0);
        counted.put(prefix + "age.max", oldest, hasLeftovers());
    }

    void levels() {
        counted.put(prefix + "length.mean", log.waiting.area(counted) / counted.span());
        counted.put(prefix + "length.max", log.waiting.max(counted));
        if (samples.isKafka()) {
            counted.put(prefix + "lag.mean", samples.lag.area(counted) / counted.span());
            counted.put(prefix + "lag.max", samples.lag.max(counted));
            pauses();
        } else {
            counted.put(prefix + "unacked.mean", log.delivered.area(counted) / counted.span());
        }
    }

    private void pauses() {
        List<Stretch> pauses = samples.paused.stream()
                .flatMap(each -> each.stretches().stream())
                .filter(each -> each.value() == 1)
                .toList();
        boolean open = pauses.stream().anyMatch(each -> each.from() < counted.end && each.until() > counted.end);
        var lengths = pauses.stream()
                .mapToDouble(each -> (double) counted.measured(each.from(), each.until()))
                .summaryStatistics();
        counted.put(prefix + "pause.max", Math.max(0, lengths.getMax()), open);
        counted.put(prefix + "pause.total", lengths.getSum() / samples.paused.size(), open);
    }

    /** Follows docs/queues.md, which has the details. */
    void catchUp(boolean overloaded) {
        QueueLevel backlog = samples.backlog;
        long from = log.spec.contents().backlog() > 0 ? 0 : counted.warmup;
        List<Long> moments = Stream.of(backlog, samples.busy)
                .flatMap(level -> level.stretches().stream())
                .map(each -> Math.max(from, each.from()))
                .filter(time -> time < counted.end)
                .sorted()
                .toList();
        long peak = moments.stream().mapToLong(backlog::at).max().orElseThrow();
        long peakAt = moments.stream()
                .filter(time -> backlog.at(time) == peak)
                .findFirst()
                .orElseThrow();
        long gone = moments.stream()
                .filter(time -> time >= peakAt
                        && 100 * backlog.at(time) <= peak
                        && backlog.at(time) <= 5 * samples.busy.at(time))
                .findFirst()
                .orElse(counted.end);
        long fellBehind = backlog.stretches().stream()
                .filter(each -> each.value() <= 1 && each.from() < counted.end)
                .mapToLong(Stretch::until)
                .reduce(from, Math::max);
        long start = gone == counted.end && overloaded ? Math.min(peakAt, fellBehind) : peakAt;
        counted.put(
                prefix + "catchUp",
                (double) (gone - start),
                gone == counted.end || (hasLeftovers() && backlog.last() > 0));
    }

    /** Counts events, given each in which a message became a dead letter of this queue. */
    void events(List<Event> deadLetters) {
        afterWarmup(
                "redelivered",
                log.stays.stream()
                        .flatMap(stay -> stay.all(Step.DELIVERED).stream().skip(1)));
        afterWarmup("duplicates", all(Step.DONE).filter(done -> done.place() > done.stay().message.firstDone));
        afterWarmup("refused", all(Step.REFUSED));
        afterWarmup("losses", all(Step.LOST));
        Set<QueueMessage> seen = new HashSet<>();
        afterWarmup("deadLetters", deadLetters.stream().filter(event -> seen.add(event.stay().message)));
        if (samples.isKafka()) {
            count("rebalances", log.rebalances.stream().filter(time -> time >= counted.warmup));
        }
    }

    void detours() {
        count("handledLater", measured.stream().filter(QueueCount::isHandledLater));
        count(
                "delayedRetries",
                measured.stream()
                        .flatMap(stay ->
                                stay.message.moves().filter(move -> move.isRejection() && move.place() >= stay.place)));
        if (log.spec.broker().orElseThrow().hashesKeys()) {
            count(
                    "reordered",
                    measured.stream().filter(stay -> isHome(stay) && isHandledLater(stay) && isOvertaken(stay)));
        }
    }

    private static boolean isHome(Stay stay) {
        return stay.equals(stay.message.stays.getFirst());
    }

    private static boolean isHandledLater(Stay stay) {
        return stay.message.succeeded()
                && stay.message
                        .moves()
                        .anyMatch(move -> move.stay().queue.equals(stay.queue) && stay.message.isOpenAt(move.place()));
    }

    private boolean isOvertaken(Stay stay) {
        int left = stay.message.moves().findFirst().orElseThrow().place();
        return arrived.stream()
                .filter(other -> other.key == stay.key && isHome(other))
                .map(other -> other.message)
                .anyMatch(other -> other.serial > stay.message.serial
                        && other.succeeded()
                        && other.end.place() > left
                        && other.end.place() < stay.message.end.place());
    }

    void forwarded() {
        count("forwarded", measured.stream());
    }

    private Stream<Event> all(Step step) {
        return log.stays.stream().flatMap(stay -> stay.all(step).stream());
    }

    private void afterWarmup(String name, Stream<Event> events) {
        count(name, events.filter(event -> event.time() >= counted.warmup));
    }

    private void count(String name, Stream<?> things) {
        counted.put(prefix + name, (double) things.count());
    }
}
