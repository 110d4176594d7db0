package dev.drydock.lab.jdk;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import java.lang.annotation.Annotation;

/** Annotations of a type or a record component, read from a row of {@link Records}. */
@SuppressWarnings("ClassExplicitlyAnnotation") // There is no other way to make an annotation at run time.
public final class Annotated {
    static final String UNLIMITED = "-";

    private static final int ABOUT = 2;
    private static final int RANGE = 7;

    private Annotated() {}

    /** Returns the annotation in a row; null if there is none of this type. */
    public static Annotation of(String[] row, Class<?> type) {
        if (type == About.class && !row[ABOUT].isEmpty()) {
            return new Described(row[ABOUT], row[3], row[4], row[5], About.Unit.valueOf(row[6]));
        } else if (type == Range.class && !row[RANGE].isEmpty()) {
            String[] ends = row[RANGE].split(",", -1);
            return new Ranged(
                    end(ends[0], Double.NEGATIVE_INFINITY),
                    end(ends[1], Double.POSITIVE_INFINITY),
                    end(ends[2], Double.NEGATIVE_INFINITY),
                    end(ends[3], Double.POSITIVE_INFINITY));
        }
        return null;
    }

    private static double end(String text, double unlimited) {
        return text.equals(UNLIMITED) ? unlimited : Double.parseDouble(text);
    }

    private record Described(String value, String key, String byDefault, String example, About.Unit unit)
            implements About {
        @Override
        public Class<? extends Annotation> annotationType() {
            return About.class;
        }
    }

    private record Ranged(double min, double max, double above, double below) implements Range {
        @Override
        public Class<? extends Annotation> annotationType() {
            return Range.class;
        }
    }
}
