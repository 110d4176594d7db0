package dev.drydock.cli.terminal;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a share, such as {@code 3%} or {@code 0.03}. */
public final class Margin implements ITypeConverter<Double> {

    @Override
    public Double convert(String value) {
        String number = value.strip().replaceFirst(" ?%$", "");
        if (number.matches("\\d+(\\.\\d*)?|\\.\\d+")) {
            boolean percent = !number.equals(value.strip());
            double share = Double.parseDouble(number) / (percent ? 100 : 1);
            if (share > 0 && share < 1) {
                return share;
            }
            if (!percent && share >= 1 && share < 100) {
                throw wrong(value, "; did you mean " + number + "%?");
            }
        }
        throw wrong(value, "");
    }

    private static TypeConversionException wrong(String value, String question) {
        return new TypeConversionException(
                "it must be above 0% and below 100%, such as 3% or 0.03, not '" + value + "'" + question);
    }
}
