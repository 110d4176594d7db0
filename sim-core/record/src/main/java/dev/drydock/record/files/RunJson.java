package dev.drydock.record.files;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.drydock.record.Action;
import dev.drydock.record.Anomaly;
import dev.drydock.record.Block;
import dev.drydock.record.Cause;
import dev.drydock.record.Conflict;
import dev.drydock.record.Cures;
import dev.drydock.record.Ending;
import dev.drydock.record.Evidence;
import dev.drydock.record.Expectation;
import dev.drydock.record.FaultBand;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Grounds;
import dev.drydock.record.LatencyCheck;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunSetup;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.Section;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.cause.Term;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonAppend;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Writes a record as JSON: components by name and in order, numbers in their shortest form, small objects on one line.
 * The histograms of variants are omitted; they have a separate file.
 */
final class RunJson {
    /** Objects nested deeper than trials and summaries of measures are written on one line. */
    private static final int DEEPEST_INDENTED = 3;

    static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .addMixIn(VariantRecord.class, StoredVariant.class)
            .addMixIn(RunRecord.class, RunWithMore.class)
            .addMixIn(TrialRecord.class, TrialWithMore.class)
            .addMixIn(SeriesPoint.class, PointWithDelay.class)
            .addModule(new SimpleModule("measures").addSerializer(Measure.class, new ShortMeasure()))
            .addMixIn(TimelineEvent.class, EventWithMark.class)
            .addMixIn(FaultBand.class, StoredBand.class)
            .addMixIn(Verdict.class, VerdictWithEvidence.class)
            .addMixIn(Violation.class, ViolationWithMisses.class)
            .addMixIn(Expectation.class, ExpectationWithGrounds.class)
            .addMixIn(Cause.class, CauseWithoutDefaults.class)
            .addMixIn(RunSetup.class, WithProxyLines.class)
            .addMixIn(Cures.Cure.class, WithProxyLines.class)
            .addMixIn(Term.class, TermWithoutDefaults.class)
            .addMixIn(Action.class, ActionByName.class)
            .addMixIn(Block.class, BlockByKind.class)
            .addModule(new SimpleModule().addSerializer(Double.class, new ShortestNumber()))
            .addModule(new SimpleModule("primitive").addSerializer(double.class, new ShortestNumber()))
            .addModule(HistogramJson.module())
            .defaultPrettyPrinter(new RecordPrinter())
            .build();

    private RunJson() {}

    /** Returns a mapper for runs whose samples are in a {@link SampleFile}. */
    static JsonMapper withoutSamples() {
        return MAPPER.rebuild()
                .addMixIn(MeasureSummary.class, WithoutSamples.class)
                .build();
    }

    @JsonIgnoreProperties("samples")
    private interface WithoutSamples {}

    @JsonIgnoreProperties(value = "latencies", allowSetters = true)
    interface StoredVariant {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> refused();
    }

    @JsonAppend(
            attrs = {
                @JsonAppend.Attr(RunHead.FINGERPRINT),
                @JsonAppend.Attr(WorkingFolder.KEY),
                @JsonAppend.Attr(Build.KEY),
                @JsonAppend.Attr(RunHead.REUSED)
            },
            props = @JsonAppend.Prop(value = SeedText.class, name = SeedText.KEY))
    @JsonIgnoreProperties(
            value = {RunHead.FINGERPRINT, WorkingFolder.KEY, Build.KEY, RunHead.REUSED, SeedText.KEY},
            allowGetters = true)
    interface RunWithMore {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Section> sections();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        SearchRecord search();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        FigureOptions figures();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        Cures cures();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<LatencyCheck> measured();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<ModelLimit> limits();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        SortedMap<String, String> systems();
    }

    @JsonAppend(props = @JsonAppend.Prop(value = SeedText.class, name = SeedText.KEY))
    @JsonIgnoreProperties(value = SeedText.KEY, allowGetters = true)
    interface TrialWithMore {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        Conflict conflict();
    }

    interface VerdictWithEvidence {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        Evidence evidence();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Ending> endings();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        Anomaly anomaly();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        Violation violation();

        @JsonInclude(JsonInclude.Include.NON_ABSENT)
        Optional<String> caveat();
    }

    interface ViolationWithMisses {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> misses();
    }

    interface WithProxyLines {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> proxyLines();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<?> caveats();
    }

    interface EventWithMark {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        TimelineEvent.Mark mark();
    }

    @JsonIgnoreProperties("ofOperator")
    private interface StoredBand {}

    interface ExpectationWithGrounds {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        Grounds grounds();
    }

    interface CauseWithoutDefaults {
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean shortage();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String keyOwner();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        Term term();
    }

    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    private interface TermWithoutDefaults {}

    interface PointWithDelay {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        String delay();
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "f")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Action.Read.class, name = "read"),
        @JsonSubTypes.Type(value = Action.Write.class, name = "write"),
        @JsonSubTypes.Type(value = Action.Cas.class, name = "cas")
    })
    private interface ActionByName {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Block.Heading.class, name = "heading"),
        @JsonSubTypes.Type(value = Block.Sentence.class, name = "sentence"),
        @JsonSubTypes.Type(value = Block.Note.class, name = "note"),
        @JsonSubTypes.Type(value = Block.Code.class, name = "code"),
        @JsonSubTypes.Type(value = Block.Item.class, name = "item"),
        @JsonSubTypes.Type(value = Block.More.class, name = "more"),
        @JsonSubTypes.Type(value = Block.Table.class, name = "table"),
        @JsonSubTypes.Type(value = Block.Figure.class, name = "figure")
    })
    private interface BlockByKind {}

    /** Leaves out the traits of Drydock's own measures, so that stored runs get the wording of the version that reads them. */
    private static final class ShortMeasure extends ValueSerializer<Measure> {
        @Override
        public void serialize(Measure measure, JsonGenerator out, SerializationContext context) {
            out.writeStartObject();
            out.writeStringProperty("name", measure.name());
            out.writeStringProperty("unit", measure.unit().name());
            out.writeStringProperty("better", measure.better().name());
            out.writeStringProperty("about", measure.about());
            if (!measure.owner().isEmpty()) {
                out.writeStringProperty("owner", measure.owner());
            }
            if (!measure.traits().equals(Measures.traitsOf(measure.name(), measure.owner()))) {
                context.defaultSerializeProperty("traits", measure.traits(), out);
            }
            out.writeEndObject();
        }
    }

    /**
     * Writes whole numbers without an exponent: {@code 321337000} instead of {@code 3.21337E8}. Most samples are
     * nanoseconds and counts.
     */
    private static final class ShortestNumber extends ValueSerializer<Double> {
        private static final double EXACT = 1L << 53;

        @Override
        public void serialize(Double value, JsonGenerator out, SerializationContext context) {
            boolean whole = Math.rint(value) == value && Math.abs(value) < EXACT && !value.equals(-0.0);
            if (whole) {
                out.writeNumber(value.longValue());
            } else {
                out.writeNumber(value);
            }
        }
    }

    private static final class RecordPrinter extends DefaultPrettyPrinter {
        RecordPrinter() {
            super(Separators.createDefaultInstance()
                    .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                    .withArrayElementSpacing(Separators.Spacing.NONE));
            indentObjectsWith(new DefaultIndenter("  ", "\n") {
                @Override
                public void writeIndentation(JsonGenerator out, int level) {
                    if (level <= DEEPEST_INDENTED) {
                        super.writeIndentation(out, level);
                    }
                }
            });
        }

        private RecordPrinter(RecordPrinter base) {
            super(base);
        }

        @Override
        public DefaultPrettyPrinter createInstance() {
            return new RecordPrinter(this);
        }

        @Override
        public void writeEndObject(JsonGenerator out, int entries) {
            if (_nesting > DEEPEST_INDENTED) {
                _nesting--;
                out.writeRaw('}');
            } else {
                super.writeEndObject(out, entries);
            }
        }
    }
}
