package dev.drydock.report.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Json;
import dev.drydock.record.Json.Spelling;
import dev.drydock.report.text.JsonText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@link JsonTree} writes for records, beside what {@link JsonSchema} says about them. */
class JsonOfRecordsTest {
    private static String written(Record record) {
        return JsonText.line(JsonTree.of(record)).replace('"', '\'');
    }

    private static JsonNode schema(Class<?>... forms) {
        return JsonMapper.shared().readTree(JsonText.line(JsonSchema.of(List.of(forms))));
    }

    private static JsonNode parsed(String json) {
        return JsonMapper.shared().readTree(json.replace('\'', '"'));
    }

    private enum State {
        DONE,
        NOT_CHECKED
    }

    @Json("All kinds of value.")
    private record Values(
            @Json(value = "Its version.", oneOf = "1") int format,

            @Json(
                    name = "new",
                    oneOf = {"a", "b c"})
            String newer,

            List<State> states,
            @Json(spelling = Spelling.AS_DECLARED) State loud,
            Map<String, List<Double>> curves,
            @Json(required = false) boolean later) {}

    @Test
    void componentsAreKeysInTheirOrder() {
        Values values =
                new Values(1, "a", List.of(State.NOT_CHECKED), State.NOT_CHECKED, Map.of("p", List.of(2.0)), false);

        assertThat(written(values))
                .isEqualTo("{'format':1,'new':'a','states':['not-checked'],'loud':'NOT_CHECKED','curves':{'p':[2.0]},"
                        + "'later':false}");
        assertThat(schema(Values.class).at("/anyOf/0")).isEqualTo(parsed("""
                {'type': 'object', 'description': 'All kinds of value.', 'properties': {
                  'format': {'type': 'integer', 'const': 1, 'description': 'Its version.'},
                  'new': {'type': 'string', 'enum': ['a', 'b c']},
                  'states': {'type': 'array', 'items': {'type': 'string', 'enum': ['done', 'not-checked']}},
                  'loud': {'type': 'string', 'enum': ['DONE', 'NOT_CHECKED']},
                  'curves': {'type': 'object', 'additionalProperties': {'type': 'array', 'items': {'type': 'number'}}},
                  'later': {'type': 'boolean'}},
                 'required': ['format', 'new', 'states', 'loud', 'curves']}"""));
    }

    private record Gaps(
            Optional<List<String>> asked,
            OptionalInt count,
            OptionalDouble share,
            @Json(nullable = true) OptionalLong nanos,
            @Json(nullable = true) State state,
            @Json(omitEmpty = true) String note,
            @Json(omitEmpty = true) boolean busy) {}

    @Test
    void aMissingValueIsLeftOutUnlessItIsNullable() {
        assertThat(written(new Gaps(
                        Optional.empty(),
                        OptionalInt.empty(),
                        OptionalDouble.empty(),
                        OptionalLong.empty(),
                        null,
                        "",
                        false)))
                .isEqualTo("{'nanos':null,'state':null}");
        assertThat(written(new Gaps(
                        Optional.of(List.of()),
                        OptionalInt.of(0),
                        OptionalDouble.of(0),
                        OptionalLong.of(0),
                        State.DONE,
                        "n",
                        true)))
                .isEqualTo("{'asked':[],'count':0,'share':0.0,'nanos':0,'state':'done','note':'n','busy':true}");
        assertThat(schema(Gaps.class).at("/anyOf/0")).isEqualTo(parsed("""
                {'type': 'object', 'properties': {
                  'asked': {'type': 'array', 'items': {'type': 'string'}},
                  'count': {'type': 'integer'},
                  'share': {'type': 'number'},
                  'nanos': {'type': ['integer', 'null']},
                  'state': {'type': ['string', 'null'], 'enum': ['done', 'not-checked', null]},
                  'note': {'type': 'string'},
                  'busy': {'type': 'boolean'}},
                 'required': ['nanos', 'state']}"""));
    }

    @Json(name = "point", value = "A point.")
    private record Point(int x) {}

    private record Size(int width) {}

    private record Flat(
            @Json(inline = true) Point point,
            @Json(inline = true) Optional<Size> size,
            @Json(inline = true) Map<String, Long> others) {}

    @Test
    void inlineKeysJoinTheSurroundingObject() {
        assertThat(written(new Flat(new Point(1), Optional.of(new Size(2)), Map.of("gpu", 3L))))
                .isEqualTo("{'x':1,'width':2,'gpu':3}");
        assertThat(written(new Flat(new Point(1), Optional.empty(), Map.of()))).isEqualTo("{'x':1}");
        assertThat(schema(Flat.class).at("/anyOf/0")).isEqualTo(parsed("""
                {'type': 'object', 'properties': {'x': {'type': 'integer'}, 'width': {'type': 'integer'}},
                 'required': ['x'], 'additionalProperties': {'type': 'integer'}}"""));
    }

    private record Line(
            Point from,
            @Json("Its end.") Point to,
            @Json(nullable = true) Optional<Point> via) {}

    @Test
    void aTypeWithANameIsDefinedOnce() {
        assertThat(schema(Line.class, Point.class)).isEqualTo(parsed("""
                {'anyOf': [
                  {'type': 'object', 'required': ['from', 'to', 'via'], 'properties': {
                    'from': {'$ref': '#/definitions/point'},
                    'to': {'allOf': [{'$ref': '#/definitions/point'}], 'description': 'Its end.'},
                    'via': {'anyOf': [{'$ref': '#/definitions/point'}, {'type': 'null'}]}}},
                  {'$ref': '#/definitions/point'}],
                 'definitions': {'point':
                  {'type': 'object', 'description': 'A point.',
                   'properties': {'x': {'type': 'integer'}}, 'required': ['x']}}}"""));
    }

    @Json(name = "block", tag = "kind", value = "A block.")
    private sealed interface Block {}

    private sealed interface Prose extends Block {}

    private record SideNote(String text) implements Prose {}

    @Json(name = "fold")
    private record Details(List<Block> blocks) implements Block {}

    @Test
    void theRecordsOfASealedTypeStartWithTheirKind() {
        assertThat(written(new Details(List.of(new SideNote("a")))))
                .isEqualTo("{'kind':'fold','blocks':[{'kind':'side-note','text':'a'}]}");
        JsonNode definitions = schema(Block.class).get("definitions");
        assertThat(definitions.at("/block/description").asString()).isEqualTo("A block.");
        assertThat(definitions.at("/block/anyOf").values())
                .containsExactlyInAnyOrder(parsed("{'$ref': '#/definitions/fold'}"), parsed("""
                        {'anyOf': [{'type': 'object', 'required': ['kind', 'text'], 'properties': {
                          'kind': {'type': 'string', 'const': 'side-note'}, 'text': {'type': 'string'}}}]}"""));
        assertThat(definitions.get("fold")).isEqualTo(parsed("""
                {'type': 'object', 'required': ['kind', 'blocks'], 'properties': {
                  'kind': {'type': 'string', 'const': 'fold'},
                  'blocks': {'type': 'array', 'items': {'$ref': '#/definitions/block'}}}}"""));
    }

    private record WithPath(List<Path> files) {}

    private record InlineText(@Json(inline = true) String text) {}

    private record Twice(int x, @Json(inline = true) Point point) {}

    private record Tree(List<Tree> children) {}

    @Json(name = "point")
    private record OtherPoint(int y) {}

    @Test
    void typesWithoutASchemaAreRefused() {
        assertThatThrownBy(() -> schema(WithPath.class)).hasMessageContaining("WithPath.files must be made of texts");
        assertThatThrownBy(() -> schema(InlineText.class)).hasMessageContaining("must be a record or a map");
        assertThatThrownBy(() -> schema(Twice.class)).hasMessageContaining("'x' occurs twice");
        assertThatThrownBy(() -> schema(Tree.class)).hasMessageContaining("Tree contains itself");
        assertThatThrownBy(() -> schema(Point.class, OtherPoint.class)).hasMessageContaining("are both 'point'");
    }
}
