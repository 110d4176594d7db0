package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.given.Library;
import dev.drydock.record.Cures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.verdict.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Without its cure, each incident gets a setting that does what the file claims of that cure, for the measures of its answer. */
@Tag("long")
class IncidentCuresTest {
    static List<Named<Library.Entry>> incidents() {
        return FixedSeeds.ofLongSearch(IncidentsTest.incidents().toList());
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void getsItsCureOrAnEqualOne(Library.Entry incident) {
        ScenarioText text = ScenarioText.read(incident.file());
        Map<String, YamlValue> file = text.document(List.of()).root().entries();
        Map.Entry<String, YamlValue> swept =
                file.get("sweep").entries().entrySet().iterator().next();
        YamlValue failing = swept.getValue().entries().values().iterator().next();
        List<String> claims = file.get("expect").elements().stream()
                .map(YamlValue::inline)
                .filter(claim ->
                        claim.endsWith("(cure)") && file.get("answer").inline().contains(claim.split(" ", 2)[0]))
                .map(claim -> claim.substring(0, claim.indexOf(" with ")))
                .toList();
        List<String> settings = new ArrayList<>(
                List.of("sweep={}", swept.getKey() + "=" + failing.inline(), "expect=" + YamlPrinter.flow(claims)));
        ScenarioRun run = ScenarioRun.of(text, settings, List.of());

        Cures found = new CureSearch(run, run.run(), CureBudget.SMALL).run();

        assertThat(found.cures()).as("after trying %s", found.tried()).isNotEmpty();
        assertThat(found.cures().getFirst().capacity()).isFalse();
        settings.addAll(found.cures().getFirst().set());
        settings.add("seed=77");
        RunRecord record = ScenarioRun.of(text, settings, List.of()).run();
        assertThat(RunVerdict.status(record)).as("with %s", settings).isEqualTo(Verdict.Status.HELD);
    }
}
