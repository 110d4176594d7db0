package dev.drydock.report.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Jackson reads and writes the same. */
class JsonTextTest {
    private static final JsonMapper JACKSON = JsonMapper.builder()
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build();

    private static final JsonMapper INDENTING =
            JACKSON.rebuild().enable(SerializationFeature.INDENT_OUTPUT).build();

    @Property(tries = 500, seed = "42")
    @Tag("simulation")
    void everyTreeIsWrittenAsJacksonDoes(@ForAll("trees") Object tree) {
        assertThat(JsonText.inScript(tree))
                .doesNotContain("<")
                .isEqualTo(JACKSON.writeValueAsString(tree).replace("<", "\\u003c"));
        assertThat(JsonText.line(tree)).isEqualTo(JACKSON.writeValueAsString(tree));
        assertThat(JsonText.indented(tree)).isEqualTo(INDENTING.writeValueAsString(tree));
    }

    @Provide
    Arbitrary<Object> trees() {
        Arbitrary<String> texts = Arbitraries.frequencyOf(
                        Tuple.of(3, Arbitraries.chars().range(' ', '~')),
                        Tuple.of(1, Arbitraries.chars().all()),
                        Tuple.of(1, Arbitraries.of('"', '\\', '/', '<', '\n', '\u007f', '\u2028')))
                .list()
                .ofMaxSize(12)
                .map(chars -> {
                    StringBuilder text = new StringBuilder();
                    chars.forEach(text::append);
                    return text.toString();
                });
        Arbitrary<Object> leaves = Arbitraries.oneOf(
                texts,
                Arbitraries.integers(),
                Arbitraries.longs(),
                Arbitraries.doubles(),
                Arbitraries.bigDecimals(),
                Arbitraries.of(Double.NaN, Double.POSITIVE_INFINITY, -0.0, Double.MIN_VALUE, 1e7, 1e-3),
                Arbitraries.of(true, false),
                Arbitraries.longs().array(long[].class).ofMaxSize(3),
                Arbitraries.doubles().array(double[].class).ofMaxSize(3),
                Arbitraries.just(null));
        return Arbitraries.recursive(
                () -> leaves,
                inner -> Arbitraries.oneOf(
                        inner.list().ofMaxSize(4).map(ArrayList::new),
                        Arbitraries.maps(texts, inner).ofMaxSize(4).map(LinkedHashMap::new)),
                0,
                4);
    }

    @Example
    void emptyValuesAreLeftOutOnRequest() {
        assertThat(JsonMap.filled("a", "", "b", List.of(), "c", null, "d", Map.of(), "e", 0, "f", false))
                .isEqualTo(Map.of("e", 0, "f", false));
        assertThat(JsonMap.of("b", null, "a", "").keySet()).containsExactly("b", "a");
    }

    @Example
    void otherClassesAreRefused() {
        assertThatThrownBy(() -> JsonText.indented(List.of(new Object()))).hasMessageEndingWith("not java.lang.Object");
    }
}
