package dev.drydock.imports;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the user knows beyond the files, as typed after the options of {@code drydock import}.
 *
 * @param sampling such as {@code 1%} or {@code 0.01}
 * @param rates each {@code [SERVICE=]N/s}
 * @param joins each {@code SERVICE=NAME}, with the name of a traced service or of a file
 * @param settings each {@code key=value}
 * @param only the services to keep; empty for all
 * @param unit of latencies in files that give none, one of {@link #UNITS}
 */
public record ImportChoices(
        Optional<String> sampling,
        List<String> rates,
        List<String> joins,
        List<String> settings,
        Map<String, String> variables,
        List<String> only,
        Optional<String> unit) {
    public static final List<String> UNITS = List.of("s", "ms", "us", "ns");

    public static final ImportChoices NONE =
            new ImportChoices(Optional.empty(), List.of(), List.of(), List.of(), Map.of());

    /** Keeps all services. */
    public ImportChoices(
            Optional<String> sampling,
            List<String> rates,
            List<String> joins,
            List<String> settings,
            Map<String, String> variables) {
        this(sampling, rates, joins, settings, variables, List.of(), Optional.empty());
    }
}
