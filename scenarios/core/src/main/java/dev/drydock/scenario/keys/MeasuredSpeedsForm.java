package dev.drydock.scenario.keys;

import dev.drydock.protocol.About;
import dev.drydock.scenario.data.DecimalSign;
import dev.drydock.scenario.data.MeasuredSpeeds;
import dev.drydock.scenario.data.Table;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.spec.Noise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measured speeds of machines, relative to the mean of each machine: a list for each machine, or columns of a file.
 * Rows are in order of time. Printed as lists, so that the output needs no file.
 */
record MeasuredSpeedsForm() implements Form<Noise.Speeds> {
    private static final Form<Noise.Speeds> LISTS =
            new ListForm<>(new ListForm<>(Forms.number(0), false), false).as(Noise.Speeds::new, Noise.Speeds::machines);

    /** Columns of a file. */
    private record Source(
            @About(value = "A file with columns, its rows in order of time.", example = "speeds.csv")
            String file,

            @About(
                    value = "The column of measured values, in any unit in which more is faster. Default: value.",
                    example = "iops")
            Optional<String> value,

            @About(
                    value = "The column that identifies machines. Default: machine, VM_id, host or similar, if there is"
                            + " one.",
                    example = "host")
            Optional<String> machine,

            @About(value = DataFiles.ABOUT_DECIMAL, example = "comma")
            Optional<DecimalSign> decimal) {}

    private static final Form<Source> SOURCE = OptionKeys.of(Source.class);

    @Override
    public Optional<Noise.Speeds> read(YamlValue value) {
        if (value.isList()) {
            return LISTS.read(value);
        }
        if (value.isMap()) {
            return SOURCE.read(value).flatMap(source -> read(value, source));
        }
        return value.text().isPresent()
                ? read(value, new Source(value.text().get(), Optional.empty(), Optional.empty(), Optional.empty()))
                : value.mistake("expected " + expected() + ", found " + value.described());
    }

    private static Optional<Noise.Speeds> read(YamlValue value, Source source) {
        List<String> wanted = Stream.concat(
                        Stream.of(source.value().orElse(MeasuredSpeeds.VALUE)), source.machine().stream())
                .toList();
        return DataFiles.read(
                        value,
                        new DataFiles.Question(source.file(), source),
                        MeasuredSpeeds.class,
                        file -> Table.read(
                                file,
                                wanted,
                                source.decimal(),
                                table -> MeasuredSpeeds.of(table, source.value(), source.machine())))
                .map(speeds -> new Noise.Speeds(speeds.relative()));
    }

    @Override
    public Object print(Noise.Speeds value) {
        return LISTS.print(value);
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        return Map.of(
                "anyOf",
                List.of(
                        LISTS.schema(definitions),
                        DataFiles.schema("a file of columns with the headings value and, perhaps, machine"),
                        SOURCE.schema(definitions)));
    }

    @Override
    public String expected() {
        return "speeds of machines: lists such as [[1, 0.9, 1.1]], the name of a file with the columns value and"
                + " machine, or other columns such as { file: speeds.csv, value: iops, machine: host }";
    }
}
