package dev.drydock.scenario.keys;

import dev.drydock.protocol.About;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;

/** The entries of {@code faults}. The records of {@link Fault} and {@link FaultSpec} define their keys. */
final class FaultKeys {
    private FaultKeys() {}

    /** Kinds of random faults have the names of the keys of faults, with capitals inside. */
    static final Form<RandomFault> RANDOM =
            Forms.constant("a kind of random fault", RandomFault.class, RandomFault::text);

    static final Form<FaultSpec> FORM = new NamedForm<>(
            "fault",
            OptionForms.choice(
                            "a fault",
                            "{ at: 20s, crash: leader }",
                            List.of(Timed.class, FaultSpec.RollingRestart.class, FaultSpec.RandomFaults.class))
                    .as(read -> read instanceof Timed timed ? timed.spec() : (FaultSpec) read, FaultKeys::entry));

    /** A fault that happens once or repeatedly: files use the same keys for both. */
    private record Timed(
            Timing timing,
            Fault fault,

            @About(value = "How long it lasts. Default: until the end.", key = "for", example = "5s")
            Optional<Distribution> lasting) {

        Timed {
            if (lasting.isPresent() && fault.isPermanent()) {
                throw new IllegalArgumentException("a " + fault.text() + " is permanent; remove 'for'");
            }
        }

        FaultSpec spec() {
            return timing.at().isPresent()
                    ? new FaultSpec.Once(timing.at().get(), lasting, fault)
                    : new FaultSpec.Repeated(
                            timing.fromNanos().orElse(0),
                            timing.every().orElseThrow(),
                            timing.untilNanos(),
                            lasting,
                            fault);
        }
    }

    private static Record entry(FaultSpec spec) {
        return switch (spec) {
            case FaultSpec.Once once -> new Timed(Timing.once(once.at()), once.fault(), once.lasting());
            case FaultSpec.Repeated each ->
                new Timed(
                        Timing.repeated(each.fromNanos(), each.every(), each.untilNanos()),
                        each.fault(),
                        each.lasting());
            case FaultSpec.RollingRestart rolling -> rolling;
            case FaultSpec.RandomFaults random -> random;
        };
    }
}
