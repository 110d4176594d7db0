package dev.drydock.lab.wire;

import dev.drydock.record.Action;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialId;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Converts the id of a trial to text and its result to bytes, and back, for workers of the same page. {@code TrialBytes}
 * cannot serve here, because TeaVM does not compile Jackson. Records are written component by component, according to
 * their declared types. Operations have code of their own, because histories are long.
 */
public final class TrialWire {
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int CAS = 2;

    private TrialWire() {}

    /** Returns the text of an id. */
    public static String of(TrialId id) {
        return id.variant() + " " + id.number() + " " + id.pilot() + " " + id.warmupNanos() + " " + id.run();
    }

    /** Returns the bytes of a result. */
    public static byte[] of(CheckedTrial trial) {
        Output out = new Output();
        write(out, CheckedTrial.class, trial);
        return out.bytes();
    }

    /** Reads an id. */
    public static TrialId id(String text) {
        String[] words = text.split(" ", 5);
        return new TrialId(
                words[4],
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                Boolean.parseBoolean(words[2]),
                Long.parseLong(words[3]));
    }

    /** Reads a result. */
    public static CheckedTrial trial(byte[] bytes) {
        return (CheckedTrial) read(new Input(bytes), CheckedTrial.class);
    }

    private static void write(Output out, Type type, Object value) {
        out.number(value == null ? 0 : 1);
        if (value == null) {
            return;
        }
        if (type instanceof ParameterizedType container) {
            writeElements(out, elementType(container), value);
        } else if (value instanceof Long number) {
            out.number(number);
        } else if (value instanceof Double real) {
            out.real(real);
        } else if (value instanceof String text) {
            out.text(text);
        } else if (value instanceof Integer number) {
            out.number(number);
        } else if (value instanceof Boolean truth) {
            out.number(truth ? 1 : 0);
        } else if (value instanceof Operation operation) {
            write(out, operation);
        } else if (value instanceof Histogram histogram) {
            write(out, histogram);
        } else if (value instanceof Enum<?> constant) {
            out.constant(constant);
        } else {
            RecordShape.of((Class<?>) type).write(value, (declared, component) -> write(out, declared, component));
        }
    }

    private static void write(Output out, Operation operation) {
        out.number(operation.process()).text(operation.action().key());
        switch (operation.action()) {
            case Action.Read read -> out.number(READ).text(read.value().orElse(null));
            case Action.Write write -> out.number(WRITE).text(write.value());
            case Action.Cas cas -> out.number(CAS).text(cas.expected()).text(cas.value());
        }
        out.number(operation.intendedNanos()).number(operation.invokedNanos());
        out.number(operation.completedNanos()).constant(operation.outcome());
    }

    /** Writes each count with the distance of its value from the one before, and then a count of 0. */
    private static void write(Output out, Histogram histogram) {
        out.number(histogram.getLowestDiscernibleValue()).number(histogram.getHighestTrackableValue());
        out.number(histogram.getNumberOfSignificantValueDigits()).number(histogram.isAutoResize() ? 1 : 0);
        long before = 0;
        for (HistogramIterationValue each : histogram.recordedValues()) {
            out.number(each.getCountAtValueIteratedTo()).number(each.getValueIteratedTo() - before);
            before = each.getValueIteratedTo();
        }
        out.number(0);
    }

    private static void writeElements(Output out, Type element, Object container) {
        if (container instanceof List<?> list) {
            out.list(list, each -> write(out, element, each));
        } else if (container instanceof Optional<?> optional) {
            write(out, element, optional.orElse(null));
        } else {
            out.map((Map<?, ?>) container, each -> write(out, element, each));
        }
    }

    private static Object read(Input in, Type type) {
        if (in.number() == 0) {
            return null;
        }
        if (type instanceof ParameterizedType container) {
            return readElements(in, elementType(container), (Class<?>) container.getRawType());
        }
        Class<?> plain = (Class<?>) type;
        if (plain == long.class || plain == Long.class) {
            return in.number();
        } else if (plain == double.class || plain == Double.class) {
            return in.real();
        } else if (plain == String.class) {
            return in.text();
        } else if (plain == int.class || plain == Integer.class) {
            return in.integer();
        } else if (plain == boolean.class || plain == Boolean.class) {
            return in.number() == 1;
        } else if (plain == Operation.class) {
            return operation(in);
        } else if (plain == Histogram.class) {
            return histogram(in);
        } else if (plain.isEnum()) {
            return in.constant(plain.getEnumConstants());
        }
        return RecordShape.of(plain).read(declared -> read(in, declared));
    }

    private static Object readElements(Input in, Type element, Class<?> container) {
        if (container == List.class) {
            return in.list(() -> read(in, element));
        }
        return container == Optional.class ? Optional.ofNullable(read(in, element)) : in.map(() -> read(in, element));
    }

    /** Returns the type of the values in a list, an optional or a map. */
    private static Type elementType(ParameterizedType container) {
        Type[] arguments = container.getActualTypeArguments();
        return arguments[arguments.length - 1];
    }

    private static Operation operation(Input in) {
        return new Operation(
                in.integer(), action(in), in.number(), in.number(), in.number(), in.constant(Outcome.values()));
    }

    private static Action action(Input in) {
        String key = in.text();
        return switch (in.integer()) {
            case READ -> new Action.Read(key, Optional.ofNullable(in.text()));
            case WRITE -> new Action.Write(key, in.text());
            default -> new Action.Cas(key, in.text(), in.text());
        };
    }

    private static Histogram histogram(Input in) {
        Histogram histogram = new Histogram(in.number(), in.number(), in.integer());
        histogram.setAutoResize(in.number() == 1);
        long value = 0;
        for (long count = in.number(); count > 0; count = in.number()) {
            value += in.number();
            histogram.recordValueWithCount(value, count);
        }
        return histogram;
    }
}
