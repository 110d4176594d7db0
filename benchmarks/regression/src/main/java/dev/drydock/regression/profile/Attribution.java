package dev.drydock.regression.profile;

import java.util.List;
import java.util.Optional;

/**
 * Attributes samples to methods: to the innermost one in code that the user knows. Time spent in a library or the JDK
 * on its behalf is included.
 */
final class Attribution {
    private final KnownCode known;

    Attribution(KnownCode known) {
        this.known = known;
    }

    /**
     * Returns the method of a sample; empty if none of the user's code is on the stack, as in the loop that JMH runs
     * around a benchmark, and for a fixture.
     */
    Optional<CodePlace> placeOf(Sample sample) {
        if (sample.isInFixture()) {
            return Optional.empty();
        }
        List<Frame> frames = sample.frames().stream()
                .takeWhile(frame -> !frame.isJmhLoop())
                .filter(frame -> !frame.isJmh() && !frame.isGlue())
                .toList();
        for (int i = 0; i < frames.size(); i++) {
            if (known.contains(frames.get(i))) {
                String detail = !sample.allocated().isEmpty()
                        ? typeName(sample.allocated())
                        : i == 0 ? "" : callName(frames.get(i - 1));
                return Optional.of(new CodePlace(frames.get(i).inSource(), detail));
            }
        }
        return Optional.empty();
    }

    private static String callName(Frame called) {
        return called.type().startsWith("java.lang.StringConcatHelper")
                ? "string concatenation"
                : called.inSource().toString();
    }

    /** Converts {@code [[I} to {@code int[][]}, and leaves {@code int[][]} unchanged. */
    private static String typeName(String type) {
        int dimensions = type.lastIndexOf('[') + 1;
        if (!type.startsWith("[")) {
            return Method.simpleName(new Frame(type, "").inSource().type());
        }
        String element = switch (type.charAt(dimensions)) {
            case 'Z' -> "boolean";
            case 'B' -> "byte";
            case 'C' -> "char";
            case 'S' -> "short";
            case 'I' -> "int";
            case 'J' -> "long";
            case 'F' -> "float";
            case 'D' -> "double";
            default -> Method.simpleName(type.substring(dimensions + 1, type.length() - 1));
        };
        return element + "[]".repeat(dimensions);
    }
}
