package dev.drydock.scenario.theory;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that parts of a scenario have no features that theory does not cover. Every component that is not listed must
 * be absent, so that scenarios with new features are never mistaken for a simple queue.
 */
final class PlainQueue {
    private PlainQueue() {}

    /**
     * True if every component except these is an empty Optional, an empty collection, false, or a record that contains
     * only such values.
     *
     * @param usual further values that mean that a feature is not used
     */
    static boolean beside(Record part, List<String> understood, Object... usual) {
        for (RecordComponent component : part.getClass().getRecordComponents()) {
            Object value = value(part, component);
            boolean plain = isAbsent(value) || Arrays.asList(usual).contains(value);
            if (!plain && !understood.contains(component.getName())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAbsent(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.isEmpty();
            case Collection<?> collection -> collection.isEmpty();
            case Map<?, ?> map -> map.isEmpty();
            case Boolean flag -> !flag;
            case Record parts -> parts.getClass().getRecordComponents().length > 0 && beside(parts, List.of());
            default -> false;
        };
    }

    /** The component of a record with this name, as text; empty if there is none. */
    static Optional<String> text(Record part, String name) {
        for (RecordComponent component : part.getClass().getRecordComponents()) {
            if (component.getName().equals(name)) {
                return Optional.of(String.valueOf(value(part, component)));
            }
        }
        return Optional.empty();
    }

    private static Object value(Record part, RecordComponent component) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(part);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("components of records are readable", impossible);
        }
    }
}
