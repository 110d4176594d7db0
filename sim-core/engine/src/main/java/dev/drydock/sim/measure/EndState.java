package dev.drydock.sim.measure;

import dev.drydock.record.Ending;
import java.util.List;

/** A {@link Part} that a trial may not leave whole. */
public interface EndState {
    /** Returns what is not whole at the end of the load; called once, right after {@link Part#markEnd} of all parts. */
    List<Ending> endings();
}
