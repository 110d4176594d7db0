package dev.drydock.balance.policy;

import dev.drydock.balance.metric.PeakEwma;
import dev.drydock.protocol.About;
import java.time.Duration;

/** The less loaded of two distinct random servers by {@link PeakEwma}, like Finagle's {@code p2cPeakEwma}. */
public final class PeakEwmaTwoChoices {
    private PeakEwmaTwoChoices() {}

    /** Options of the policy. */
    public record Options(
            @About("Mean lifetime of a latency peak in the moving average.")
            Duration decay) {
        public Options {
            new PeakEwma(decay);
        }
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<Options> {
        public Provider() {
            super(
                    "peak-ewma",
                    "peak EWMA: the better of two random servers, by peak latency times outstanding requests",
                    "Finagle documentation, Clients, Load Balancing, Power of Two Choices (P2C) + Peak EWMA",
                    new Options(Duration.ofSeconds(10)),
                    (options, setup) -> TwoChoices.by(new PeakEwma(options.decay())));
        }
    }
}
