package dev.drydock.cli.given;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.Quantity;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads times of options as scenario files do, in nanoseconds. */
public final class Time implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return Quantity.DURATION.parse(text);
        } catch (InputException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
