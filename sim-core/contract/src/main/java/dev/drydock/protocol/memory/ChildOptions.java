package dev.drydock.protocol.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Fits the memory options of a JVM that Drydock starts to the user's options, which it inherits through the environment. */
public final class ChildOptions {
    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** A file of options may contain anything. */
    private static final String OR_FILE = "|(^|[\\s\"'])@|-XX:(VMOptionsFile|Flags)=";

    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+(Use\\w+GC\\b|AggressiveHeap)" + OR_FILE);
    private static final Pattern INITIAL_HEAP = Pattern.compile("-Xms|-XX:(Initial|Min)HeapSize" + OR_FILE);

    private ChildOptions() {}

    /**
     * Returns the words of a command without the conflicts on which Java refuses to start. The user's collector replaces
     * the serial one, and an inherited initial heap, which may exceed the child's limit, is reset.
     */
    public static List<String> fitted(List<String> words, Map<String, String> environment) {
        List<String> fitted = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith("-Xmx") && has(environment, INITIAL_HEAP)) {
                fitted.add("-Xms0");
            }
            if (!word.equals("-XX:+UseSerialGC") || !has(environment, COLLECTOR)) {
                fitted.add(word);
            }
        }
        return fitted;
    }

    private static boolean has(Map<String, String> environment, Pattern option) {
        return VARIABLES.stream()
                .anyMatch(name ->
                        option.matcher(environment.getOrDefault(name, "")).find());
    }
}
