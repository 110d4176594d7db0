package dev.drydock.scenario;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.course.CalledGroupMeasures;
import dev.drydock.record.course.MessageMeasures;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The measures of the first service or queue with traffic have no prefix. People may write one all the same: {@code orders.redelivered}
 * then means {@code redelivered}.
 */
public final class EntryMeasures {
    /** Empty if nothing has traffic. */
    private final Optional<String> entry;

    private final MeasureCatalogue measures;

    public EntryMeasures(List<ServiceSpec> services, MeasureCatalogue measures) {
        this.entry = entry(services);
        this.measures = measures;
    }

    /** Returns the name of the service or queue whose measures have no prefix; empty if nothing has traffic. */
    public static Optional<String> entry(List<ServiceSpec> services) {
        return services.stream()
                .filter(each -> each.traffic().isPresent())
                .map(ServiceSpec::name)
                .findFirst();
    }

    /** Returns a catalogue in which the measures of these queues speak of messages, and those of a called group name it. */
    public static MeasureCatalogue withQueues(List<ServiceSpec> services, MeasureCatalogue measures) {
        String entry = entry(services).orElse("");
        List<String> owners = services.stream()
                .filter(each -> each.queue().isPresent())
                .map(each -> each.name().equals(entry) ? "" : each.name())
                .toList();
        boolean called = services.stream().noneMatch(each -> each.name().equals(CallSpec.GROUP))
                && services.stream()
                        .flatMap(each -> each.calls().calls().stream())
                        .anyMatch(call -> call.service().equals(CallSpec.GROUP));
        return measures.reworded(declared -> {
            Measure measure = called ? CalledGroupMeasures.of(declared) : declared;
            return owners.contains(measure.owner()) ? MessageMeasures.of(measure) : measure;
        });
    }

    /** Returns the name under which a measure is recorded. A workload with the same name keeps its own measures. */
    public String plain(String written) {
        String name = measures.meant(written).map(Measure::name).orElse(written);
        return measures.named(name)
                .filter(measure -> entry.equals(Optional.of(measure.owner())))
                .map(measure -> name.substring(measure.owner().length() + 1))
                .filter(plain -> Services.measures().stream()
                        .anyMatch(each -> each.name().equals(plain)))
                .orElse(name);
    }

    /** Returns an expectation about the measure that is recorded. */
    public Expect plain(Expect expect) {
        return switch (expect) {
            case Expect.Bound bound ->
                new Expect.Bound(
                        bound.text(),
                        measures.named(plain(bound.measure().name())).orElseThrow(),
                        bound.comparison(),
                        bound.bound(),
                        bound.unnamed());
            case Expect.With with -> new Expect.With(with.text(), plain(with.claim()), with.settings());
            default -> expect;
        };
    }

    /** Returns settings whose precision is about the measures that are recorded. */
    public Measuring plain(Measuring measuring) {
        Map<String, Double> bounds = new LinkedHashMap<>();
        measuring.precision().bounds().forEach((name, bound) -> bounds.put(plain(name), bound));
        return new Measuring(
                measuring.warmupNanos(),
                measuring.trials(),
                measuring.intervalNanos(),
                measuring.confidence(),
                measuring.untilLeader(),
                new Precision(bounds, measuring.precision().maxTrials()),
                measuring.start());
    }
}
