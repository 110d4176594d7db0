package dev.drydock.report;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.stats.Summaries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Makes up the record of a sweep, variant by variant. */
final class SampleSweep {
    static final String LOAD = "services.api.traffic.load";
    static final String COUNT = "services.api.servers.count";
    static final String POLICY = "services.api.balancer.policy";
    static final String P99 = "sojourn.p99";

    private final List<SortedMap<String, String>> settings = new ArrayList<>();
    private final List<List<MeasureSummary>> summaries = new ArrayList<>();
    private final List<Integer> trials = new ArrayList<>();

    private final List<List<Verdict>> verdicts = new ArrayList<>();
    private int nextTrials = 5;

    /** Returns one curve of the 99th percentile over loads of 10%, 20% and so on. */
    static SampleSweep overLoad(double... millis) {
        return new SampleSweep().curve("", millis);
    }

    /** Adds such a curve for a policy. */
    SampleSweep curve(String policy, double... millis) {
        for (int i = 0; i < millis.length; i++) {
            at(LOAD, 10 * (i + 1) + "%").p99(millis[i]).with(Measures.GOODPUT, 100 * (i + 1));
            if (!policy.isEmpty()) {
                settings.getLast().put(POLICY, policy);
            }
        }
        return this;
    }

    /** Sets the number of trials of the variants that follow. */
    SampleSweep trials(int count) {
        nextTrials = count;
        return this;
    }

    /** Adds a variant with these keys and values in turn. */
    SampleSweep at(String... pairs) {
        settings.add(new TreeMap<>());
        for (int i = 0; i < pairs.length; i += 2) {
            settings.getLast().put(pairs[i], pairs[i + 1]);
        }
        summaries.add(new ArrayList<>());
        verdicts.add(new ArrayList<>());
        trials.add(nextTrials);
        return this;
    }

    SampleSweep p99(double millis) {
        return with(P99, millis * 1e6).with("sojourn.mean", millis * 2e5);
    }

    /** Gives the last variant a measure whose trials differ by a few percent, each variant's in another order. */
    SampleSweep with(String name, double mean) {
        int count = trials.getLast();
        return samples(
                name,
                IntStream.range(0, count)
                        .mapToObj(i -> mean * (1 + 0.04 * ((i + trials.size()) % count - (count - 1) / 2.0) / count))
                        .toList(),
                List.of());
    }

    SampleSweep samples(String name, List<Double> values, List<Integer> censored) {
        MeasureSummary of = Summaries.summarise(Measures.named(name).orElseThrow(), values, 0.95);
        summaries
                .getLast()
                .add(new MeasureSummary(of.measure(), of.mean(), of.median(), of.min(), of.max(), values, censored));
        return this;
    }

    SampleSweep checked(Verdict verdict) {
        verdicts.getLast().add(verdict);
        return this;
    }

    SampleSweep overloaded() {
        return samples(Measures.OVERLOADED, Collections.nCopies(trials.getLast(), 1.0), List.of());
    }

    RunRecord run() {
        return RunRecordBuilder.builder(SampleServices.single())
                .trialsPlanned(Collections.max(trials))
                .build()
                .withVariants(IntStream.range(0, trials.size())
                        .mapToObj(i -> new VariantRecord(
                                settings.get(i),
                                "00",
                                trials.get(i),
                                summaries.get(i),
                                verdicts.get(i),
                                List.of(),
                                List.of(),
                                new TreeMap<>()))
                        .toList());
    }
}
