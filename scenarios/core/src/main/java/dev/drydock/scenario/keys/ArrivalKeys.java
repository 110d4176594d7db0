package dev.drydock.scenario.keys;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Range;
import dev.drydock.scenario.form.ChoiceForm;
import dev.drydock.scenario.form.ChoiceForm.Alternative;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;

/** The keys under {@code arrivals}: those of each {@link ArrivalSpec}, and two that become one of them. */
final class ArrivalKeys {
    private ArrivalKeys() {}

    /** Recorded arrivals; printed with scaled times. */
    private record ScaledTrace(
            @About(value = "Open loop: arrivals at these times, from the start of the run.", example = "arrivals.csv")
            ArrivalSpec.Trace trace,

            @About(value = "Factor on the times: 0.5 doubles the rate.", byDefault = "1") @Range(min = 0)
            double scale) {

        private ArrivalSpec.Trace scaled() {
            return scale == 1
                    ? trace
                    : new ArrivalSpec.Trace(
                            trace.atNanos().stream()
                                    .map(at -> Math.round(at * scale))
                                    .toList(),
                            trace.workNanos());
        }
    }

    /** Printed as the profile that it is. */
    @About(
            value = "Open loop: a profile with a different rate for some time.",
            key = "spike",
            example = "{ rate: 100/s, peak: 500/s, at: 20s, for: 5s }")
    private record Spike(
            @About(value = "The usual rate.", example = "100/s", unit = Unit.PER_SECOND)
            double rate,

            @About(value = "The rate in the spike.", example = "500/s", unit = Unit.PER_SECOND)
            double peak,

            @About(value = "When the spike begins.", example = "20s")
            long atNanos,

            @About(value = "Duration of the spike.", key = "for", example = "5s")
            long lastingNanos) {

        private ArrivalSpec.Profile profile() {
            return ArrivalSpec.Profile.spike(rate, peak, atNanos, lastingNanos);
        }
    }

    static final Form<ArrivalSpec> FORM = new NamedForm<>(
            "arrivals",
            new ChoiceForm<>(
                    "arrivals",
                    "{ poisson: 500/s }",
                    List.of(
                            OptionForms.namedRecord(ArrivalSpec.Poisson.class),
                            OptionForms.namedRecord(ArrivalSpec.Constant.class),
                            OptionForms.namedRecord(ArrivalSpec.Profile.class),
                            new Alternative<>("spike", spike(), value -> false),
                            OptionForms.namedRecord(ArrivalSpec.Sine.class),
                            OptionForms.namedRecord(ArrivalSpec.Mmpp.class),
                            OptionForms.namedRecord(ArrivalSpec.Batch.class),
                            Alternative.of("trace", ArrivalSpec.Trace.class, trace()),
                            OptionForms.namedRecord(ArrivalSpec.Closed.class),
                            OptionForms.namedRecord(ArrivalSpec.Paced.class))));

    private static Form<ArrivalSpec.Profile> spike() {
        return OptionForms.<Spike>namedRecord(Spike.class).form().as(Spike::profile, profile -> {
            throw new IllegalStateException("a spike is printed as a profile");
        });
    }

    private static Form<ArrivalSpec.Trace> trace() {
        return OptionKeys.of(ScaledTrace.class).as(ScaledTrace::scaled, trace -> new ScaledTrace(trace, 1));
    }
}
