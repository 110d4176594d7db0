package dev.drydock.lab.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Operation;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialId;
import dev.drydock.record.cause.Term;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Trials are made by reflection, so a component that is added to one of their records is tested too. */
class TrialWireTest {
    private static final Set<String> NULLABLE =
            Set.of("anomaly", "conflict", "evidence", "delay", "violation", "mark", "term");

    private final Random random = new Random(1);

    @Test
    @Tag("simulation")
    void everyComponentOfATrialArrives() throws Exception {
        for (int i = 0; i < 100; i++) {
            CheckedTrial sent = (CheckedTrial) any(CheckedTrial.class);

            CheckedTrial arrived = TrialWire.trial(TrialWire.of(sent));

            assertThat(arrived).isEqualTo(sent);
            sent.latencies()
                    .forEach((kind, histogram) ->
                            assertThat(shape(arrived.latencies().get(kind))).isEqualTo(shape(histogram)));
        }
    }

    @Test
    void anIdArrives() {
        for (TrialId id : List.of(new TrialId("", 1, 2, true, 0), new TrialId("a b", 3, 1, false, 1L << 40))) {
            assertThat(TrialWire.id(TrialWire.of(id))).isEqualTo(id);
        }
    }

    /** What equal histograms can differ in. */
    private static List<Object> shape(Histogram histogram) {
        return List.of(histogram.getHighestTrackableValue(), histogram.isAutoResize());
    }

    private Object any(Type type) throws Exception {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return anyOf((Class<?>) generic.getRawType(), arguments[arguments.length - 1]);
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return oneOf(plain.getEnumConstants());
        }
        if (plain.isSealed()) {
            return any(oneOf(plain.getPermittedSubclasses()));
        }
        return switch (plain.getSimpleName()) {
            case "boolean" -> random.nextBoolean();
            case "int", "Integer" -> random.nextInt() >> random.nextInt(32);
            case "long", "Long" -> random.nextLong() >> random.nextInt(64);
            case "double", "Double" -> random.nextInt(8) == 0 ? -0.0 : random.nextGaussian();
            case "String" -> oneOf(new String[] {"", "n1", "µs \ud83d\udea2", "\ud83d", "k" + random.nextInt(99)});
            case "Histogram" -> anyHistogram();
            default -> anyRecord(plain);
        };
    }

    private Object anyOf(Class<?> container, Type element) throws Exception {
        List<Object> values = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            values.add(any(element));
        }
        if (Map.class.isAssignableFrom(container)) {
            SortedMap<String, Object> map = new TreeMap<>();
            values.forEach(value -> map.put("name " + random.nextInt(), value));
            return map;
        }
        return container.equals(Optional.class) ? values.stream().findFirst() : values;
    }

    private Object anyRecord(Class<?> type) throws Exception {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        long time = 0;
        for (int i = 0; i < values.length; i++) {
            String name = components[i].getName();
            if (name.equals("intervalNanos") || (type.equals(Operation.class) && name.endsWith("Nanos"))) {
                // These must be positive, and in order.
                time += 1 + random.nextInt(1_000_000);
                values[i] = time;
            } else if (type.equals(Cause.class) && components[i].getType().equals(String.class)) {
                values[i] = "not blank " + any(String.class);
            } else if (type.equals(Term.class) && name.equals("arguments")) {
                values[i] = random.nextBoolean() ? List.of() : List.of(any(Term.class));
            } else if (type.equals(CauseCount.class)
                    && List.of("count", "among").contains(name)) {
                values[i] = 1L + random.nextInt(1_000_000);
            } else if (type.equals(TimeSpent.class) && name.equals("parts")) {
                values[i] = List.of(any(TimeSpent.Part.class), any(TimeSpent.Part.class));
            } else if (!NULLABLE.contains(name) || components[i].getType().isPrimitive() || random.nextBoolean()) {
                values[i] = any(components[i].getGenericType());
            }
        }
        return type.getConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(values);
    }

    private Histogram anyHistogram() {
        Histogram histogram = random.nextBoolean() ? new Histogram(3) : new Histogram(1_000, 1L << 40, 2);
        for (int left = random.nextInt(20); left > 0; left--) {
            histogram.recordValueWithCount(random.nextLong() >>> (24 + random.nextInt(40)), 1 + random.nextInt(300));
        }
        return histogram;
    }

    private <T> T oneOf(T[] all) {
        return all[random.nextInt(all.length)];
    }
}
