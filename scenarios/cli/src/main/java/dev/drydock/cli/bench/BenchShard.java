package dev.drydock.cli.bench;

import dev.drydock.regression.comparison.Shard;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a shard, such as {@code 2/4}. */
final class BenchShard implements ITypeConverter<Shard> {
    private static final Pattern FORM = Pattern.compile("([1-9]\\d{0,5})/([1-9]\\d{0,5})");

    @Override
    public Shard convert(String value) {
        Matcher parts = FORM.matcher(value);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > Integer.parseInt(parts.group(2))) {
            throw new TypeConversionException(
                    "it must be a runner's number, counted from 1, and the number of runners, such as 2/4, not '"
                            + value + "'");
        }
        return new Shard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }
}
