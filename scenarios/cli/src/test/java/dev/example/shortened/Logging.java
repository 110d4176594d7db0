package dev.example.shortened;

import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/** Uses a logger in a chosen way. */
public final class Logging implements BiConsumer<String, Logger> {
    private record Unprintable(Error error) {
        @Override
        public String toString() {
            throw error;
        }
    }

    @Override
    public void accept(String what, Logger log) {
        switch (what) {
            case "escaped braces" -> log.info("\\{} {}", 1);
            case "escaped backslash" -> log.info("C:\\\\{}", "$1");
            case "null varargs" -> log.info("none {}", (Object[]) null);
            case "unprintable" -> log.info("state {}", new Unprintable(new Error()));
            case "same name" -> {
                Logger byClass = LoggerFactory.getLogger(Logging.class);
                Logger byName = LoggerFactory.getLogger(Logging.class.getName());
                log.info("{} {}", byClass.equals(byName), byClass.hashCode() == byName.hashCode());
            }
            case "another logger" -> log.info("{}", log.equals(LoggerFactory.getLogger("another")));
            case "location if possible" -> {
                if (log instanceof LocationAwareLogger aware) {
                    aware.log(null, "", LocationAwareLogger.INFO_INT, "kept", null, null);
                } else {
                    log.info("kept");
                }
            }
            case "cast for location" -> log.info(((LocationAwareLogger) log).getName());
            default -> throw new IllegalArgumentException(what);
        }
    }
}
