package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Measures;
import dev.drydock.record.SeriesPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the counts, which are made in batches, with counts of single requests. */
class ServiceStatsTest {
    private record Request(long arrived, long ended, boolean ok) {}

    private static long count(List<Request> requests, Predicate<Request> which) {
        return requests.stream().filter(which).count();
    }

    @Property(tries = 100)
    void everyRequestCountsForItsPartOfTheTrial(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        long end = random.nextLong(10, 400);
        long warmup = random.nextLong(end);
        ServiceStats stats = new ServiceStats(new Window(warmup, end, random.nextLong(1, 2 * end)));
        List<Request> all = new ArrayList<>();
        List<Long> open = new ArrayList<>();
        int failEvery = random.nextBoolean() ? 10 : 1_000;
        for (long now = 0; now < end + 20 || !open.isEmpty(); now += random.nextInt(6) / 5) {
            if (open.isEmpty() || (now < end && random.nextBoolean())) {
                stats.began(now);
                open.add(now);
            } else {
                Request request = new Request(open.removeLast(), now, random.nextInt(failEvery) > 0);
                stats.ended(now, request.arrived(), 0, request.ok() ? Ended.OK : Ended.FAILED);
                all.add(request);
            }
        }
        Map<String, Double> measures = new TreeMap<>();
        stats.measure("", measures);
        stats.measureRecovery("", measures);

        double seconds = (end - warmup) / 1e9;
        Predicate<Request> measured = each -> each.arrived() >= warmup && each.arrived() < end;
        assertThat(measures.get(Measures.ARRIVALS)).isEqualTo(count(all, measured) / seconds);
        assertThat(measures.get(Measures.GOODPUT))
                .isEqualTo(count(all, each -> each.ok() && each.ended() >= warmup && each.ended() < end) / seconds);
        assertThat(stats.sojourn().getTotalCount()).isEqualTo(count(all, measured.and(Request::ok)));
        assertThat(stats.series(end).stream().mapToLong(SeriesPoint::ok).sum())
                .isEqualTo(count(all, each -> each.ok() && each.ended() <= end));

        long last = end - end / 10;
        long offered = count(all, each -> each.arrived() >= last && each.arrived() < end);

        long answered = count(all, each -> each.ok() && each.arrived() >= last && each.arrived() < end);

        assertThat(measures.getOrDefault(Measures.RECOVERED, 1.0))
                .isEqualTo(offered == 0 || answered >= 0.9 * offered ? 1 : 0);
    }
}
