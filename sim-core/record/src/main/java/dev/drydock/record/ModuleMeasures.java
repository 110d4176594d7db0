package dev.drydock.record;

import java.util.List;

/**
 * The measures that one of Drydock's modules declares. They are declared beside the code that measures them, which is above
 * this package, so {@link Measures} finds them as services. Plug-ins implement {@link MeasureProvider} instead.
 */
public interface ModuleMeasures {
    /** Returns the position of these measures in tables: lower ranks come first, whatever the order of the class path. */
    int rank();

    /** Returns the measures in the order of tables. */
    List<Measure> measures();
}
