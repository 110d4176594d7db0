package dev.drydock.protocol;

/**
 * Name, description and default options of something that scenario files refer to by name. Providers of protocols,
 * policies and orchestrators may extend it.
 *
 * @param <O> the record of options
 */
public abstract class Described<O extends Record> {
    private final String name;
    private final String summary;
    private final String source;
    private final O defaults;

    /**
     * Creates the description.
     *
     * @param name the name in scenario files
     * @param summary one line for lists
     * @param source its origin, such as authors, title, year and section
     * @param defaults the options with their default values
     */
    protected Described(String name, String summary, String source, O defaults) {
        this.name = name;
        this.summary = summary;
        this.source = source;
        this.defaults = defaults;
    }

    public final String name() {
        return name;
    }

    public final String summary() {
        return summary;
    }

    public final String source() {
        return source;
    }

    public final O defaults() {
        return defaults;
    }
}
