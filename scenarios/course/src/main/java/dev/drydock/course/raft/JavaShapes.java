package dev.drydock.course.raft;

import dev.drydock.course.raft.Shape.Kind;
import dev.drydock.jvm.rewrite.ProcessRandom;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.Flushable;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.constant.Constable;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.Format;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.IntStream;

/** The shapes of all classes that are not the student's. Their fields are never read. */
@SuppressWarnings({"unchecked", "JavaUtilDate"}) // Parts go back to where they came from, and students use Date.
final class JavaShapes {
    private static final Object[] NOTHING = {};

    static final Shape VALUE = new Shape(Kind.VALUE, any -> NOTHING, (any, parts) -> {});
    private static final Shape UNREADABLE = fixed(any -> null);

    /** {@link Random#setSeed} is specified to mix this into the seed. */
    private static final long SCRAMBLER = 0x5DEECE66DL;

    /** Boxed numbers, strings and enums are {@link Constable}. */
    private static final List<Class<?>> VALUES = List.of(
            Constable.class,
            Rpc.class,
            Entry.class,
            Command.class,
            BigInteger.class,
            BigDecimal.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class,
            TemporalAccessor.class,
            TemporalAmount.class,
            ZoneId.class,
            UUID.class,
            Locale.class,
            Charset.class,
            Path.class,
            File.class,
            Level.class);

    /** Functions, outputs and locks tell a handler nothing about earlier ones. The log is restored with Figure 2's fields. */
    private static final List<Class<?>> STATELESS = List.of(
            Comparator.class,
            Collector.class,
            Pattern.class,
            Format.class,
            DateTimeFormatter.class,
            Flushable.class,
            Logger.class,
            Handler.class,
            Formatter.class,
            System.Logger.class,
            Lock.class,
            ReadWriteLock.class,
            Throwable.class,
            InstantSource.class,
            SecureRandom.class,
            Log.class);

    private static final Map<Class<?>, Shape> HOLDERS = Map.ofEntries(
            leaf(AtomicBoolean.class, AtomicBoolean::get, AtomicBoolean::set),
            leaf(AtomicInteger.class, AtomicInteger::get, AtomicInteger::set),
            leaf(AtomicLong.class, AtomicLong::get, AtomicLong::set),
            leaf(LongAdder.class, LongAdder::sum, (adder, sum) -> adder.add(sum - adder.sum())),
            leaf(
                    AtomicIntegerArray.class,
                    all -> IntStream.range(0, all.length()).map(all::get).toArray(),
                    (all, saved) -> IntStream.range(0, saved.length).forEach(at -> all.set(at, saved[at]))),
            leaf(
                    AtomicLongArray.class,
                    all -> IntStream.range(0, all.length()).mapToLong(all::get).toArray(),
                    (all, saved) -> IntStream.range(0, saved.length).forEach(at -> all.set(at, saved[at]))),
            leaf(StringBuilder.class, Object::toString, (text, saved) -> text.replace(0, text.length(), saved)),
            leaf(StringBuffer.class, Object::toString, (text, saved) -> text.replace(0, text.length(), saved)),
            leaf(Date.class, Date::getTime, Date::setTime),
            leaf(Random.class, JavaShapes::seedOf, Random::setSeed),
            leaf(BitSet.class, BitSet::toLongArray, (bits, saved) -> {
                bits.clear();
                bits.or(BitSet.valueOf(saved));
            }),
            leaf(ByteArrayOutputStream.class, ByteArrayOutputStream::toByteArray, (bytes, saved) -> {
                bytes.reset();
                bytes.writeBytes(saved);
            }),
            Map.entry(StringWriter.class, fixed(text -> new Object[] {((StringWriter) text).getBuffer()})),
            Map.entry(Optional.class, fixed(optional -> new Object[] {((Optional<?>) optional).orElse(null)})),
            Map.entry(ProcessRandom.class, fixed(random -> ((ProcessRandom) random).isSeeded() ? null : NOTHING)),
            Map.entry(
                    AtomicReference.class,
                    new Shape(
                            Kind.PLAIN,
                            holder -> new Object[] {((AtomicReference<?>) holder).get()},
                            (holder, parts) -> ((AtomicReference<Object>) holder).set(parts[0]))));

    private JavaShapes() {}

    static Shape of(Class<?> type) {
        if (HOLDERS.containsKey(type)) {
            return HOLDERS.get(type);
        } else if (type.isArray()) {
            return ofArray(type.getComponentType());
        } else if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            if (type.getName().startsWith("java.util.ImmutableCollections$")) {
                return fixed(JavaShapes::elements);
            }
            boolean isSorted = isAny(type, List.of(SortedSet.class, SortedMap.class, PriorityQueue.class));
            // Java's views and wrappers are nested classes.
            return type.getEnclosingClass() == null
                    ? new Shape(isSorted ? Kind.SORTED : Kind.COLLECTION, JavaShapes::elements, JavaShapes::refill)
                    : new Shape(Kind.VIEW, JavaShapes::elements, JavaShapes::mendView);
        } else if (Map.Entry.class.isAssignableFrom(type)) {
            return new Shape(Kind.VIEW, JavaShapes::elements, JavaShapes::mendView);
        } else if (isAny(type, VALUES)) {
            return VALUE;
        }
        return type == Object.class || type.isHidden() || isAny(type, STATELESS) ? fixed(any -> NOTHING) : UNREADABLE;
    }

    private static boolean isAny(Class<?> type, List<Class<?>> kinds) {
        return kinds.stream().anyMatch(kind -> kind.isAssignableFrom(type));
    }

    private static Shape fixed(Function<Object, Object[]> reader) {
        return new Shape(Kind.FIXED, reader, (any, parts) -> {});
    }

    private static <T, V> Map.Entry<Class<?>, Shape> leaf(Class<T> type, Function<T, V> get, BiConsumer<T, V> set) {
        return Map.entry(
                type,
                new Shape(
                        Kind.LEAF,
                        object -> new Object[] {get.apply((T) object)},
                        (object, parts) -> set.accept((T) object, (V) parts[0])));
    }

    private static Shape ofArray(Class<?> element) {
        return element.isPrimitive()
                ? new Shape(
                        Kind.LEAF,
                        array -> new Object[] {copy(array, Array.newInstance(element, Array.getLength(array)))},
                        (array, parts) -> copy(parts[0], array))
                : new Shape(Kind.PLAIN, array -> ((Object[]) array).clone(), (array, parts) -> copy(parts, array));
    }

    private static Object copy(Object from, Object to) {
        System.arraycopy(from, 0, to, 0, Array.getLength(from));
        return to;
    }

    /** For a map or an entry, returns each key and then its value. */
    private static Object[] elements(Object container) {
        if (container instanceof Collection<?> all) {
            return all.toArray();
        }
        Collection<? extends Map.Entry<?, ?>> entries =
                container instanceof Map<?, ?> map ? map.entrySet() : List.of((Map.Entry<?, ?>) container);
        Object[] parts = new Object[2 * entries.size()];
        int place = 0;
        for (Map.Entry<?, ?> entry : entries) {
            parts[place++] = entry.getKey();
            parts[place++] = entry.getValue();
        }
        return parts;
    }

    private static void refill(Object container, Object[] parts) {
        if (container instanceof List<?> list && list.size() == parts.length) {
            // Also works for Arrays.asList, and keeps sublists valid.
            Collections.copy((List<Object>) list, Arrays.asList(parts));
        } else if (container instanceof Collection<?> all) {
            all.clear();
            Collections.addAll((Collection<Object>) all, parts);
        } else if (container instanceof Map<?, ?> map) {
            map.clear();
            for (int place = 0; place < parts.length; place += 2) {
                ((Map<Object, Object>) map).put(parts[place], parts[place + 1]);
            }
        } else {
            ((Map.Entry<?, Object>) container).setValue(parts[1]);
        }
    }

    /** Most views refuse changes, and need none once the collection behind them is restored. */
    @SuppressWarnings("ReferenceEquality") // An equal object would not follow the changes of the saved one.
    private static void mendView(Object view, Object[] parts) {
        Object[] now = elements(view);
        if (!Arrays.equals(now, parts, (one, other) -> one == other ? 0 : 1)) {
            try {
                refill(view, parts);
            } catch (UnsupportedOperationException readOnly) {
                // A hash table that has grown since has another order.
                if (now.length != parts.length || !Arrays.asList(now).containsAll(Arrays.asList(parts))) {
                    throw readOnly;
                }
            }
        }
    }

    /** Only the serialized form reveals the state of a generator. It ends with that, and one byte that closes the object. */
    private static long seedOf(Random random) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(random);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(bytes.toByteArray()).getLong(bytes.size() - Long.BYTES - 1) ^ SCRAMBLER;
    }
}
