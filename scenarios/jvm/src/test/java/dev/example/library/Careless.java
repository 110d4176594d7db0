package dev.example.library;

import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A library that takes what it needs from the JVM. Its argument says what. */
@SuppressWarnings({"JavaUtilDate", "FutureReturnValueIgnored", "NonFinalStaticField"})
public final class Careless implements Function<String, Object> {
    private static final Random SHARED = new Random();
    private static final Random SEEDED = new Random(7);
    private static final AtomicLong IDS = new AtomicLong(10);
    private static final Map<String, Integer> SEEN = new HashMap<>();
    private static final int[] TALLY = new int[1];
    private static final ThreadLocal<List<String>> LOCAL = ThreadLocal.withInitial(ArrayList::new);
    private static final List<String> REGISTRY = new ArrayList<>();
    private static long count = 5;

    private enum Singleton {
        INSTANCE;

        @SuppressWarnings("ImmutableEnumChecker") // That is its purpose.
        int uses;
    }

    private static final class Own extends Random {
        private static final long serialVersionUID = 1;
    }

    private static final class Worker extends Thread {}

    private static final class Registered {
        static {
            REGISTRY.add("registered");
        }

        static void load() {}
    }

    private static final class Eager {
        static final Timer TIMER = new Timer();
    }

    @Override
    public Object apply(String what) {
        try {
            return call(what);
        } catch (ReflectiveOperationException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object call(String what) throws ReflectiveOperationException, InterruptedException {
        return switch (what) {
            case "nanoTime" -> System.nanoTime();
            case "reference to nanoTime" -> ((LongSupplier) System::nanoTime).getAsLong();
            case "currentTimeMillis" -> System.currentTimeMillis();
            case "Date" -> new Date().getTime();
            case "Instant" -> Instant.now().toEpochMilli();
            case "Clock" -> Clock.systemUTC().millis();
            case "LocalDateTime" ->
                LocalDateTime.now(ZoneOffset.UTC).toInstant(ZoneOffset.UTC).toEpochMilli();
            case "reflection" -> {
                Method now = Instant.class.getMethod("now");
                yield ((Instant) now.invoke(null)).toEpochMilli();
            }
            case "Random" -> new Random().nextLong();
            case "static Random" -> SHARED.nextGaussian();
            case "reference to Random" -> ((Supplier<Random>) Random::new).get().nextLong();
            case "subclass of Random" -> new Own().nextLong();
            case "ThreadLocalRandom" -> {
                Random random = ThreadLocalRandom.current();
                yield random.nextLong(5, 1L << 60);
            }
            case "SplittableRandom" -> new SplittableRandom().nextLong();
            case "SecureRandom" -> new SecureRandom().nextLong();
            case "Math" -> Math.random();
            case "UUID" -> UUID.randomUUID();
            case "shuffle" -> {
                List<Integer> numbers = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12));
                Collections.shuffle(numbers);
                yield numbers;
            }
            case "singleton" -> Singleton.INSTANCE.uses++;
            case "spin" -> {
                while (System.currentTimeMillis() > 0) {
                    Thread.onSpinWait();
                }
                yield 0;
            }
            case "hashCode" -> new Careless().hashCode();
            case "statics" -> {
                LOCAL.get().add("");
                yield List.of(
                        ++count,
                        IDS.incrementAndGet(),
                        SEEN.merge("", 1, Integer::sum),
                        ++TALLY[0],
                        LOCAL.get().size(),
                        SEEDED.nextInt());
            }
            case "entry in the registry" -> {
                REGISTRY.add("entry");
                yield List.copyOf(REGISTRY);
            }
            case "registry" -> {
                REGISTRY.remove("other");
                Registered.load();
                yield List.copyOf(REGISTRY);
            }
            case "Thread.start" -> {
                new Worker().start();
                yield "";
            }
            case "Thread.sleep" -> {
                Thread.sleep(1);
                yield "";
            }
            case "a task for a thread pool" ->
                Executors.newSingleThreadScheduledExecutor().submit(() -> "");
            case "pool of its own" -> new ScheduledThreadPoolExecutor(1).submit(() -> "");
            case "subclass of a pool" -> new ScheduledThreadPoolExecutor(1) {}.submit(() -> "");
            case "idle pool" -> Executors.newFixedThreadPool(2, Thread::new).isShutdown();
            case "CompletableFuture.supplyAsync" -> CompletableFuture.supplyAsync(() -> "");
            case "List.parallelStream" -> List.of(1).parallelStream().count();
            case "Calendar.getInstance" -> Calendar.getInstance();
            case "SecureRandom.getInstanceStrong" -> strong();
            case "new Timer" -> Eager.TIMER;
            case "own executor" ->
                CompletableFuture.supplyAsync(() -> "done", Runnable::run).join();
            default -> throw new IllegalArgumentException(what);
        };
    }

    private static Object strong() {
        try {
            return SecureRandom.getInstanceStrong();
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
