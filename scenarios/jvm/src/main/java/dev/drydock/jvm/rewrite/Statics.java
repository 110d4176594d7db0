package dev.drydock.jvm.rewrite;

import dev.drydock.protocol.EnvironmentException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * The static fields of one process. The real field keeps what the initializer of its class left there, and each process
 * begins with a shallow copy. To run initializers again would give each node its own enum constants and singletons, but
 * nodes pass those to each other in messages.
 */
final class Statics {
    /**
     * The fields of each class that the initializer of another class may have changed, as in a registry. A copy could miss
     * that change. Classes of one name from different loaders, such as two versions of a library, each have their own.
     */
    private static final ClassValue<Set<String>> SHARED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> owner) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private final Map<String, Object> values = new HashMap<>();

    Object read(Object initial, Class<?> owner, String field, VirtualProcess process) {
        if (process.isInitializer()) {
            if (!process.initializes(field) && !(initial instanceof Random) && isCopied(initial)) {
                SHARED.get(owner).add(field);
            }
            return initial;
        }
        if (SHARED.get(owner).contains(field)) {
            return initial;
        }
        Object value = values.get(field);
        if (value == null && !values.containsKey(field)) {
            value = copy(initial, process.random);
            values.put(field, value);
        }
        return value;
    }

    /** Returns false if the real field is to be written. */
    boolean write(Object value, Class<?> owner, String field, VirtualProcess process) {
        if (process.isInitializer() && !process.initializes(field)) {
            SHARED.get(owner).add(field);
        }
        if (process.isInitializer() || SHARED.get(owner).contains(field)) {
            return false;
        }
        values.put(field, value);
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // A copy is equal to its original.
    private static boolean isCopied(Object value) {
        return copy(value, new SplittableRandom(0)) != value;
    }

    @SuppressWarnings("JdkObsolete") // The copy must have the class of the original.
    private static Object copy(Object value, SplittableRandom random) {
        if (value == null) {
            return null;
        } else if (value.getClass().isArray()) {
            return copyOfArray(value);
        } else if (value instanceof ProcessRandom own) {
            return own.isSeeded() ? copyOfRandom(own) : own;
        } else if (!value.getClass().getName().startsWith("java.util.")) {
            return value;
        }
        return switch (value) {
            case AtomicInteger number -> new AtomicInteger(number.get());
            case AtomicLong number -> new AtomicLong(number.get());
            case AtomicBoolean flag -> new AtomicBoolean(flag.get());
            case AtomicReference<?> reference -> new AtomicReference<>(reference.get());
            case LongAdder sum -> {
                LongAdder other = new LongAdder();
                other.add(sum.sum());
                yield other;
            }
            case Random seeded -> copyOfRandom(seeded);
            case SplittableRandom any -> random.split();
            case HashMap<?, ?> map -> map.clone();
            case TreeMap<?, ?> map -> map.clone();
            case EnumMap<?, ?> map -> map.clone();
            case IdentityHashMap<?, ?> map -> map.clone();
            case ConcurrentSkipListMap<?, ?> map -> map.clone();
            case ConcurrentHashMap<?, ?> map -> new ConcurrentHashMap<>(map);
            case HashSet<?> set -> set.clone();
            case TreeSet<?> set -> set.clone();
            case BitSet set -> set.clone();
            case CopyOnWriteArraySet<?> set -> new CopyOnWriteArraySet<>(set);
            case ConcurrentHashMap.KeySetView<?, ?> set -> {
                Set<Object> other = ConcurrentHashMap.newKeySet();
                other.addAll(set);
                yield other;
            }
            case ArrayList<?> list -> list.clone();
            case LinkedList<?> list -> list.clone();
            case CopyOnWriteArrayList<?> list -> list.clone();
            case ArrayDeque<?> queue -> queue.clone();
            case PriorityQueue<?> queue -> new PriorityQueue<>(queue);
            case ConcurrentLinkedQueue<?> queue -> new ConcurrentLinkedQueue<>(queue);
            case ConcurrentLinkedDeque<?> queue -> new ConcurrentLinkedDeque<>(queue);
            default -> value;
        };
    }

    /** An empty array stays, because code may compare with it by identity. */
    private static Object copyOfArray(Object array) {
        int length = Array.getLength(array);
        if (length == 0) {
            return array;
        }
        Object other = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, other, 0, length);
        return other;
    }

    /** Only serialization reveals the state of a generator. */
    private static Object copyOfRandom(Random random) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(random);
            out.flush();
            return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new EnvironmentException("cannot copy a static Random: " + e, e);
        }
    }
}
