package dev.drydock.lab.jdk;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import dev.drydock.record.Json;
import java.lang.annotation.Annotation;

/** Annotations of a type or a record component, read from a row of {@link Records}. */
@SuppressWarnings("ClassExplicitlyAnnotation") // There is no other way to make an annotation at run time.
public final class Annotated {
    static final String UNLIMITED = "-";

    private static final int ABOUT = 2;
    private static final int RANGE = 7;
    private static final int JSON = 8;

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
        } else if (type == Json.class && !row[JSON].isEmpty()) {
            String[] parts = row[JSON].split(",", -1);
            return new Written(
                    parts[0],
                    parts[1],
                    Boolean.parseBoolean(parts[2]),
                    Boolean.parseBoolean(parts[3]),
                    Boolean.parseBoolean(parts[4]),
                    Json.Spelling.valueOf(parts[5]));
        }
        return null;
    }

    /** Returns the values of the annotation that change what is written. */
    static String cell(Json json) {
        return json.name() + "," + json.tag() + "," + json.omitEmpty() + "," + json.nullable() + "," + json.inline()
                + "," + json.spelling();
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

    /** Has the defaults for what only schemas need, because the page makes none. */
    private record Written(
            String name, String tag, boolean omitEmpty, boolean nullable, boolean inline, Json.Spelling spelling)
            implements Json {
        @Override
        public String value() {
            return "";
        }

        @Override
        public boolean required() {
            return true;
        }

        @Override
        public String[] oneOf() {
            return new String[0];
        }

        @Override
        public Class<? extends Annotation> annotationType() {
            return Json.class;
        }
    }
}
