package dev.drydock.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Finding.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final VariantRecord A = variant("a");
    private static final VariantRecord B = variant("b");
    private static final VariantRecord C = variant("c");

    private static VariantRecord variant(String name) {
        return new VariantRecord(
                new TreeMap<>(Map.of("policy", name)),
                "",
                1,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    private static Selection of(Kind... kinds) {
        return Selection.of(
                Stream.of(kinds).map(kind -> Finding.of(kind, "", A, 1)).toList());
    }

    private static Finding cause(String name, String key) {
        return new Finding(Kind.CAUSE, name, key, List.of(A), 1, Optional.empty());
    }

    @Test
    void ofOrdinaryCaveatsOnlyTheGravestIsKept() {
        Selection chosen = of(Kind.VALUE, Kind.SIDE_EFFECT, Kind.MODEL_LIMIT, Kind.OTHER_BACKLOG);

        assertThat(chosen.caveats()).extracting(Finding::kind).containsExactly(Kind.OTHER_BACKLOG);
        assertThat(chosen.rest()).extracting(Finding::kind).containsExactly(Kind.MODEL_LIMIT, Kind.SIDE_EFFECT);
        assertThat(of(Kind.VALUE, Kind.SIDE_EFFECT).caveats()).isEmpty();
    }

    @Test
    void whatOverturnsTheResultIsNeverDropped() {
        assertThat(of(Kind.VALUE, Kind.MODEL_LIMIT, Kind.WARNING, Kind.NOT_CHECKED, Kind.NO_STEADY_STATE)
                        .caveats())
                .extracting(Finding::kind)
                .containsExactly(Kind.NO_STEADY_STATE, Kind.NOT_CHECKED, Kind.WARNING);
    }

    @Test
    void aKeyIsBlamedOnce() {
        Selection chosen =
                Selection.of(List.of(cause("wait", "timeout"), cause("retry", "timeout"), cause("queue", "count")));

        assertThat(chosen.cause().map(Finding::subject)).contains("wait");
        assertThat(chosen.rest()).extracting(Finding::subject).containsExactly("queue");
    }

    @Test
    void aFindingKeepsOnlyTheVariantsOfWhichItsNumberIsTrue() {
        Selection chosen = Selection.of(List.of(
                Finding.of(Kind.SHORT_TRIALS, "", A, 4),
                Finding.of(Kind.SHORT_TRIALS, "", B, 2),
                Finding.of(Kind.SHORT_TRIALS, "", C, 4)));

        assertThat(chosen.caveats()).extracting(Finding::variants).containsExactly(List.of(A, C));
    }

    @Test
    void furtherMeasuresGiveWayToTheChecks() {
        Selection chosen = Selection.of(List.of(
                Finding.of(Kind.VALUE, "outage", A, 1),
                Finding.of(Kind.VALUE, "elections", A, 1),
                Finding.of(Kind.CHECKS, "", A, 1)));

        assertThat(chosen.results()).extracting(Finding::kind).containsExactly(Kind.VALUE, Kind.CHECKS);
        assertThat(chosen.rest()).extracting(Finding::subject).containsExactly("elections");
    }
}
