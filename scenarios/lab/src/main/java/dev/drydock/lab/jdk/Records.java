package dev.drydock.lab.jdk;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the JVM knows of records and sealed types by reflection, and TeaVM does not: their components with annotations and
 * generic types, and the types that a sealed one permits. {@link RecordList} writes it down when the module is built.
 */
public final class Records {
    static final String FILE = "record-types.txt";
    static final String RECORD = "#record";
    static final String SEALED = "#sealed";
    static final String ABOUT = "#about";

    private static Map<String, List<String[]>> components;
    private static final Map<String, String[]> PERMITTED = new HashMap<>();
    private static final Map<String, String[]> ANNOTATED = new HashMap<>();

    private Records() {}

    /** Returns the rows of a record's components, as {@link RecordList} wrote them. */
    public static List<String[]> components(Class<?> type) {
        List<String[]> rows = all().get(type.getName());
        if (rows == null) {
            throw new IllegalStateException(FILE + " lacks the record " + type.getName());
        }
        return rows;
    }

    static boolean isRecord(Class<?> type) {
        return type.getSuperclass() == Record.class;
    }

    static boolean isSealed(Class<?> type) {
        all();
        return PERMITTED.containsKey(type.getName());
    }

    static Class<?>[] getPermittedSubclasses(Class<?> type) {
        all();
        String[] names = PERMITTED.get(type.getName());
        Class<?>[] classes = new Class<?>[names.length];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = named(names[i]);
        }
        return classes;
    }

    static Annotation getAnnotation(Class<?> type, Class<?> annotation) {
        all();
        String[] row = ANNOTATED.get(type.getName());
        return row == null ? null : Annotated.of(row, annotation);
    }

    static boolean isAnnotationPresent(Class<?> type, Class<?> annotation) {
        return getAnnotation(type, annotation) != null;
    }

    /** Returns the class with a name that the file contains. */
    public static Class<?> named(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(name + " cannot be found by its name", e);
        }
    }

    private static Map<String, List<String[]>> all() {
        if (components == null) {
            components = new HashMap<>();
            List<String[]> rows = List.of();
            for (String line : text().split("\n", -1)) {
                String[] cells = line.split("\t", -1);
                switch (cells[0]) {
                    case RECORD -> {
                        rows = new ArrayList<>();
                        components.put(cells[1], rows);
                    }
                    case SEALED -> PERMITTED.put(cells[1], cells[2].split(","));
                    case ABOUT -> ANNOTATED.put(cells[1], cells);
                    default -> rows.add(cells);
                }
            }
        }
        return components;
    }

    private static String text() {
        try (InputStream in = Records.class.getResourceAsStream(FILE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
