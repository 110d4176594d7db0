package dev.drydock.scenario.text;

import java.util.Collection;

/** Suggestions for unknown names of policies and protocols. */
public final class Unknown {
    /** Ends an error about a name that a plug-in could add. */
    public static final String PLUGIN_HINT = " (--plugin JAR adds your own)";

    private Unknown() {}

    /**
     * Returns the end of an error message about an unknown name.
     *
     * @param list the argument of {@code drydock list} that lists all valid names
     */
    public static String question(String name, Collection<String> known, String list) {
        String question = Nearest.question(name, known);
        return (question.isEmpty() ? "; drydock list " + list + " shows all" : question) + PLUGIN_HINT;
    }
}
