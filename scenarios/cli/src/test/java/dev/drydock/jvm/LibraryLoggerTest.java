package dev.drydock.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.node.guest.GuestLog;
import dev.drydock.jvm.rewrite.LibraryLogger;
import dev.drydock.jvm.rewrite.RewritingLoader;
import dev.drydock.jvm.rewrite.VirtualProcess;
import dev.example.shortened.Logging;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.spi.LocationAwareLogger;

/** Goal: a library can use a captured logger like any other. The test is here because drydock-jvm has no SLF4J. */
class LibraryLoggerTest {
    private static final ClassLoader LOADER = LibraryLoggerTest.class.getClassLoader();

    /** Like Logback's loggers, and unlike the one on the class path, it is a {@link LocationAwareLogger}. */
    private static final Object BACKEND = Proxy.newProxyInstance(
            LOADER,
            new Class<?>[] {LocationAwareLogger.class},
            (proxy, method, arguments) -> method.getName().equals("equals") ? false : "backend");

    @ParameterizedTest
    @CsvSource({
        "escaped braces, {} 1",
        "escaped backslash, C:\\$1",
        "null varargs, none {}",
        "unprintable, state {} (its arguments cannot be printed)",
        "same name, true true",
        "another logger, false",
        "location if possible, kept",
        "cast for location, backend"
    })
    @SuppressWarnings("unchecked") // The type of Logging.
    void theLineReachesTheLogOfTheNode(String what, String line) throws ReflectiveOperationException {
        var library = (BiConsumer<String, Logger>) new RewritingLoader(LOADER, LOADER, List.of())
                .loadClass(Logging.class.getName())
                .getConstructor()
                .newInstance();
        Logger log = (Logger) LibraryLogger.of("mine", BACKEND);

        assertThat(linesOf(() -> library.accept(what, log))).containsExactly("INFO mine: " + line);
    }

    @Test
    void aDeserializedLoggerIsStillCaptured() throws IOException, ClassNotFoundException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(LibraryLogger.of("mine", NOPLogger.NOP_LOGGER));
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            Logger copy = (Logger) in.readObject();

            assertThat(linesOf(() -> copy.warn("restored"))).containsExactly("WARN mine: restored");
        }
    }

    private static List<String> linesOf(Runnable code) {
        List<String> lines = new ArrayList<>();
        VirtualProcess node = VirtualProcess.atStart(null);
        node.logTo(new GuestLog() {
            @Override
            public boolean keepsLog() {
                return true;
            }

            @Override
            public void log(String line) {
                lines.add(line);
            }
        });
        node.run(code);
        return lines;
    }
}
