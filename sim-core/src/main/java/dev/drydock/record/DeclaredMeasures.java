package dev.drydock.record;

import java.util.List;

/**
 * Lists Drydock's own measures for {@link Measures}. They are declared beside the code that measures them, which is above
 * this package, so the one implementation is found as a service. Not for plug-ins.
 */
public interface DeclaredMeasures {
    /** Returns the measures in the order of tables. */
    List<Measure> measures();
}
