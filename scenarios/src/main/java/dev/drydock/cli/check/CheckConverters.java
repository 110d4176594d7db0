package dev.drydock.cli.check;

import dev.drydock.check.FailedCas;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for the options of {@link CheckCommand}. */
final class CheckConverters {
    private CheckConverters() {}

    /** Parses the interpretation of failed compare-and-sets. */
    static final class Reading implements ITypeConverter<FailedCas> {
        @Override
        public FailedCas convert(String text) {
            return switch (text) {
                case "observed" -> FailedCas.OBSERVED;
                case "ignored" -> FailedCas.IGNORED;
                case "either" -> FailedCas.UNCERTAIN;
                default -> throw new TypeConversionException("'" + text + "' must be observed, ignored or either");
            };
        }
    }

    /** Parses a duration with its unit. */
    static final class Length implements ITypeConverter<Duration> {
        private static final Pattern FORM = Pattern.compile("([0-9]{1,9})(ms|s|m|min|h)");

        @Override
        public Duration convert(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new TypeConversionException(
                        "'" + text + "' must be a duration, such as 500ms, 60s, 5m" + " or 1h");
            }
            long count = Long.parseLong(parts.group(1));
            return switch (parts.group(2)) {
                case "ms" -> Duration.ofMillis(count);
                case "s" -> Duration.ofSeconds(count);
                case "h" -> Duration.ofHours(Math.min(count, 24 * 365));
                default -> Duration.ofMinutes(Math.min(count, 24 * 365 * 60));
            };
        }
    }
}
