package dev.drydock.sim.service.cause;

import dev.drydock.record.FaultBand;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;
import java.util.List;
import java.util.Optional;

/**
 * The faults, or the pauses, that held up the calls to a service, as seen by one that waits for it, also through others.
 *
 * @param did what happened to the service
 * @param times each occurrence, until its backlog should be gone
 * @param rivals spikes and other faults that explain the losses of their time as well
 * @param spared share of the measured time outside of the occurrences
 * @param latestStart losses that begin later than this may have a cause that is not known here
 * @param shownByLoad true if the load shows that the limits on the way have room without the faults
 */
public record CalleeFault(
        String name,
        CommonKind did,
        List<FaultBand> times,
        List<FaultBand> rivals,
        double spared,
        long latestStart,
        boolean shownByLoad) {

    /** A smaller share of the time without the fault cannot show that losses need it. */
    private static final double ENOUGH_TIME = 0.1;

    /** Without the fault, losses may come at up to this share of their mean rate. */
    private static final double RARE = 0.2;

    /** Returns the fault that explains some losses, or the waits at a limit that lost nothing. */
    public static Optional<CalleeFault> explaining(List<CalleeFault> faults, LossTimes losses) {
        return faults.stream().filter(fault -> fault.explains(losses)).findFirst();
    }

    private boolean explains(LossTimes losses) {
        if (losses.size() == 0 || spared < ENOUGH_TIME) {
            return shownByLoad;
        }
        int unexplained = 0;
        for (int i = 0; i < losses.size(); i++) {
            unexplained += comesWith(losses, i) && !meets(rivals, losses, i) ? 0 : 1;
        }
        return losses.arrived(0) <= latestStart && unexplained <= RARE * spared * losses.size();
    }

    /** Any long wait meets some of many short pauses by chance, so one pause must have taken half of it. */
    private boolean comesWith(LossTimes losses, int loss) {
        long from = losses.arrived(loss);
        long until = losses.lost(loss);
        return did == CommonKind.PAUSING
                ? times.stream()
                        .anyMatch(band -> 2 * (Math.min(until, band.untilNanos()) - Math.max(from, band.fromNanos()))
                                >= until - from)
                : meets(times, losses, loss);
    }

    private static boolean meets(List<FaultBand> bands, LossTimes losses, int loss) {
        return bands.stream()
                .anyMatch(band -> losses.lost(loss) >= band.fromNanos() && losses.arrived(loss) <= band.untilNanos());
    }

    /** Returns it as the detail of a cause. */
    public Term term() {
        return did.of(name);
    }
}
