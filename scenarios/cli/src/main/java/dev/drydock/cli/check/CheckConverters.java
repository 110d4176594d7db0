package dev.drydock.cli.check;

import dev.drydock.check.FailedCas;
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
}
