package dev.drydock.balance.caller;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/**
 * The retry budget of Envoy ("Circuit breaking", retry budget): at any time, extra attempts are at most a share of the
 * requests under way, but a few are always allowed. A request that waits for its retry counts as an extra attempt, but not as under way.
 */
public final class UnderWayBudget implements RetryBudget {
    private final Options options;
    private int requests;
    private int extra;

    UnderWayBudget(Options options) {
        this.options = options;
    }

    @Override
    public void requested(long now) {
        requests++;
    }

    @Override
    public void backsOff(boolean begins) {
        requests += begins ? -1 : 1;
    }

    @Override
    public void over() {
        requests--;
    }

    @Override
    public boolean withdraw(long now) {
        // The share is truncated to whole attempts; the small addition keeps 20 % of 5 from becoming 0.
        if (extra >= Math.max((int) (options.share() * requests + 1e-9), options.least())) {
            return false;
        }
        extra++;
        return true;
    }

    @Override
    public void returned() {
        extra--;
    }

    @Override
    public boolean retake(long now) {
        return withdraw(now);
    }

    /** Options. */
    @About(
            value = "As in Envoy: limits simultaneous extra attempts to a share of the requests under way.",
            key = "underWay")
    public record Options(
            @About(value = "Extra attempts at the same time, as a share of the requests under way.", unit = Unit.SHARE)
            double share,

            @About("Number of simultaneous extra attempts that are always allowed.") @Range(min = 0)
            int least)
            implements RetryBudget.Options {
        public static final Options DEFAULTS = new Options(0.2, 3);

        public Options {
            Bounds.check(Options.class, share, least);
        }

        @Override
        public RetryBudget create() {
            return new UnderWayBudget(this);
        }
    }
}
