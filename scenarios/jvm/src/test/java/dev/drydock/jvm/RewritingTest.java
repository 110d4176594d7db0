package dev.drydock.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.jvm.rewrite.Escape;
import dev.drydock.jvm.rewrite.RewritingLoader;
import dev.drydock.jvm.rewrite.VirtualProcess;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.record.Checks;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.example.library.Blocking;
import dev.example.library.Careless;
import dev.example.library.CarelessProvider;
import dev.example.library.Tickets;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RewritingTest {
    private static Function<String, Object> library;

    @BeforeAll
    static void load() throws ReflectiveOperationException {
        library = newLibrary();
    }

    @SuppressWarnings("unchecked") // The type of Careless.
    private static Function<String, Object> newLibrary() throws ReflectiveOperationException {
        return (Function<String, Object>) rewritten(Careless.class, RewritingTest.class.getClassLoader());
    }

    private static Object rewritten(Class<?> type, ClassLoader source) throws ReflectiveOperationException {
        return new RewritingLoader(source, RewritingTest.class.getClassLoader(), List.of())
                .loadClass(type.getName())
                .getConstructor()
                .newInstance();
    }

    private static ClassLoader without(Class<?> missing) {
        return new ClassLoader(missing.getClassLoader()) {
            @Override
            public URL getResource(String name) {
                return name.equals(missing.getName().replace('.', '/') + ".class") ? null : super.getResource(name);
            }

            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                if (name.equals(missing.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name);
            }
        };
    }

    private static VirtualProcess process(long seed) {
        return new VirtualProcess(seed, () -> 42, () -> 42_000_000);
    }

    private static Object ask(VirtualProcess process, String what) {
        return process.call(() -> library.apply(what));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nanoTime",
                "reference to nanoTime",
                "currentTimeMillis",
                "Date",
                "Instant",
                "Clock",
                "LocalDateTime",
                "reflection"
            })
    void clocksShowTheTimeOfTheProcess(String what) {
        assertThat(ask(process(1), what)).isEqualTo(42L);
        assertThat(library.apply(what)).isNotEqualTo(42L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Random",
                "static Random",
                "reference to Random",
                "subclass of Random",
                "ThreadLocalRandom",
                "SplittableRandom",
                "SecureRandom",
                "Math",
                "UUID",
                "shuffle",
                "hashCode"
            })
    void chanceFollowsFromTheSeed(String what) {
        VirtualProcess process = process(1);
        Object first = ask(process, what);

        assertThat(ask(process(1), what)).isEqualTo(first);
        assertThat(ask(process(2), what)).isNotEqualTo(first);
        assertThat(ask(process, what)).isNotEqualTo(first);
    }

    @Test
    void anObserverDoesNotUseUpRandomNumbers() {
        VirtualProcess watched = process(1);
        ask(watched.observer(), "Random");

        assertThat(ask(watched, "Random")).isEqualTo(ask(process(1), "Random"));
    }

    @Test
    void eachProcessHasItsOwnStaticFields() {
        Random seeded = new Random(7);
        List<Object> first = List.of(6L, 11L, 1, 1, 1, seeded.nextInt());
        VirtualProcess one = process(1);

        assertThat(ask(one, "statics")).isEqualTo(first);
        assertThat(ask(process(2), "statics")).isEqualTo(first);
        assertThat(ask(one, "statics")).isEqualTo(List.of(7L, 12L, 2, 2, 2, seeded.nextInt()));
    }

    @Test
    void allProcessesSeeWhatAClassRegistersWhenItIsLoaded() {
        assertThat(ask(process(1), "registry")).isEqualTo(List.of("registered"));
        assertThat(ask(process(2), "registry")).isEqualTo(List.of("registered"));
    }

    @Test
    void aFieldThatOneVersionOfALibrarySharesIsNotSharedInAnother() throws ReflectiveOperationException {
        ask(process(1), "registry");
        Function<String, Object> other = newLibrary();

        for (long seed : new long[] {1, 2}) {
            assertThat(process(seed).call(() -> other.apply("entry in the registry")))
                    .isEqualTo(List.of("entry"));
        }
    }

    @Test
    void aClassOfJava14HasStaticFieldsForEachProcess(@TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        String name = Tickets.class.getName().replace('.', '/') + ".class";
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (InputStream in = Tickets.class.getResourceAsStream("/" + name)) {
            byte[] bytes = in.readAllBytes();
            // The major version.
            bytes[7] = 48;
            Files.write(file, bytes);
        }
        try (URLClassLoader source =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            IntSupplier tickets = (IntSupplier) rewritten(Tickets.class, source);
            VirtualProcess one = process(1);

            assertThat(Stream.of(one, one, process(2)).map(each -> each.call(tickets::getAsInt)))
                    .containsExactly(1, 2, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Thread.start",
                "Thread.sleep",
                "a task for a thread pool",
                "CompletableFuture.supplyAsync",
                "List.parallelStream",
                "Calendar.getInstance",
                "SecureRandom.getInstanceStrong",
                "new Timer"
            })
    void whatIsLeftIsRefusedByNameEachTime(String what) {
        for (int seed = 1; seed <= 2; seed++) {
            VirtualProcess process = process(seed);
            assertThatThrownBy(() -> ask(process, what))
                    .isInstanceOf(Escape.class)
                    .hasMessageContaining("(" + what + "), at dev.example.library.Careless");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "take",
                "poll",
                "offer",
                "own interface",
                "reference",
                "bound reference",
                "override",
                "quietly",
                "interrupted",
                "behind a checked exception",
                "without an optional class",
                "latch",
                "semaphore",
                "barrier",
                "phaser",
                "thread"
            })
    @SuppressWarnings("unchecked") // The type of Blocking.
    void aBlockingCallIsRefusedOnlyIfItMustWait(String what) throws ReflectiveOperationException {
        var calls = (BiConsumer<String, Boolean>) rewritten(Blocking.class, without(Blocking.Metrics.class));

        process(1).run(() -> calls.accept(what, true));
        assertThatThrownBy(() -> process(1).run(() -> calls.accept(what, false)))
                .isInstanceOf(Escape.class)
                .hasMessageMatching("waits for another thread .*Blocking.java:\\d+\\)");
    }

    @Test
    @Tag("simulation")
    void aReadLockCannotBeUpgraded() throws ReflectiveOperationException {
        aBlockingCallIsRefusedOnlyIfItMustWait("lock");
    }

    @Test
    void aPoolIsRefusedOnlyWhenItIsUsed() {
        assertThat(ask(process(1), "idle pool")).isEqualTo(false);
        for (String what : List.of("pool of its own", "subclass of a pool")) {
            assertThatThrownBy(() -> ask(process(1), what))
                    .isInstanceOf(Escape.class)
                    .hasMessageContaining("thread pool");
        }
    }

    @Test
    void anExecutorOfTheLibraryIsAllowed() {
        assertThat(ask(process(1), "own executor")).isEqualTo("done");
    }

    @Test
    @Tag("simulation")
    void aGuestBecomesRepeatable(@TempDir Path folder) throws IOException {
        Path plugin = Plugins.of(
                folder, GuestProvider.class.getName(), CarelessProvider.class, CarelessProvider.Unchanged.class);

        assertThat(repeatable(guest(plugin, "careless"))).isEqualTo(Verdict.Status.HELD);
        assertThat(repeatable(guest(plugin, "careless", "nodes.careless.uses=singleton")))
                .isEqualTo(Verdict.Status.HELD);
        assertThatThrownBy(() ->
                        guest(plugin, "careless", "nodes.careless.uses=spin").run())
                .hasMessageContainingAll("waits for the clock in a loop", "Careless.call(");
        assertThat(repeatable(guest(plugin, "unchanged"))).isNotEqualTo(Verdict.Status.HELD);
        assertThatThrownBy(() -> guest(plugin, "careless", "nodes.careless.uses=Thread.start")
                        .run())
                .hasMessageContaining("starts a thread (Thread.start), at dev.example.library.Careless.call(");
    }

    private static ScenarioRun guest(Path plugin, String name, String... settings) {
        String text = """
                scenario: A careless library
                duration: 1s
                nodes: { group: { protocol: %s, count: 2 } }
                measure: { trials: 1 }
                """.formatted(name);
        return ScenarioRun.of(new ScenarioText("guest.yaml", text), List.of(settings), List.of(plugin));
    }

    private static Verdict.Status repeatable(ScenarioRun run) {
        return run.run().variants().getFirst().verdicts().stream()
                .filter(verdict -> verdict.name().equals(Checks.REPEATABLE))
                .findFirst()
                .orElseThrow()
                .status();
    }
}
