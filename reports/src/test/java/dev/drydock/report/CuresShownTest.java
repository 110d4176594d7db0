package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cures;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.cure.CureText;
import dev.drydock.report.text.TextStyle;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CuresShownTest {
    static final String MARKUP = "a={b: \"<img src=x>\"}";

    private static final Cures.Shift WAIT = new Cures.Shift(Measure.time("wait", "Wait", "A time."), 3e9, 27e6);
    private static final Cures.Shift LOSS = new Cures.Shift(Measure.share("loss", "Loss", "A share."), 0, 0.02);
    private static final TextStyle NARROW = new TextStyle(false, true, 80);

    private static RunRecord run(List<Cures.Cure> cures, Cures.Miss closest, Cures.End end, boolean thorough) {
        return SampleRuns.leaderCrash()
                .named("my.yaml", "drydock run my.yaml")
                .withCures(new Cures(
                        0,
                        "wait < 1s",
                        List.of(),
                        List.of(new Cures.Event("faults[0]", "crash", "n1", "10s", List.of(), true, WAIT)),
                        List.of(new Cures.Event("faults[1]", "pause", "", "", List.of(), false, null)),
                        cures,
                        closest,
                        List.of("a", "b"),
                        7,
                        1000,
                        end,
                        thorough,
                        List.of(),
                        List.of(
                                new Cures.Edit("caller={}", Cures.Action.REMOVES, "caller.retries"),
                                new Cures.Edit("queues.parked.kafka={}", Cures.Action.ADDS_QUEUE, "queues.parked"),
                                new Cures.Edit("a.min=2", Cures.Action.KEEPS, "a.min"))));
    }

    static RunRecord cured(String setting, int cures) {
        Cures.Cure cure = new Cures.Cure(List.of(setting), false, WAIT, List.of(LOSS), List.of(), List.of());
        return run(Collections.nCopies(cures, cure), null, Cures.End.DONE, false);
    }

    @Test
    void aCureHasItsNumberItsPriceAndItsCommand() {
        assertThat(TextReport.render(cured("a=[1, 2]", 1), NARROW)).endsWith("""
                The cause is `crash: n1` at 10s (`faults[0]`). Without it, the run passed.
                With `a: [1, 2]`, the wait fell to 27.0 ms on average, and the run passed.
                However, the loss rose from 0 % to 2 %.
                  drydock run my.yaml --set 'a=[1, 2]'
                """);
    }

    @Test
    void aMeasureThatGotWorseIsAPriceAndNoReasonForThePass() {
        Cures.Cure cure = new Cures.Cure(List.of("b=1"), false, LOSS, List.of(LOSS), List.of(), List.of());

        assertThat(CureText.of(run(List.of(cure), null, Cures.End.DONE, false), NARROW))
                .contains("With `b: 1`, the run passed. However, the loss rose from 0 % to 2 %.\n");
    }

    @Test
    void aCureSaysWhatItLacksAndNeeds() {
        Cures.Cure cure = new Cures.Cure(
                List.of("b=1"),
                false,
                WAIT,
                List.of(),
                List.of(),
                List.of(Cures.Caveat.NO_LOAD_MARGIN, Cures.Caveat.NO_WORK_MARGIN, Cures.Caveat.NEEDS_CODE));

        assertThat(CureText.of(run(List.of(cure), null, Cures.End.DONE, false), NARROW)
                        .replace('\n', ' '))
                .contains(
                        "With `b: 1`,",
                        "It may not pass with 20 % more load or 20 % more work. This requires a code change.");
    }

    @Test
    void neighbouringKeysShareTheirPath() {
        Cures.Cure cure = new Cures.Cure(
                List.of("services.db.a.b=1", "services.db.a.c=2", "services.web.a.c=3"),
                false,
                null,
                List.of(),
                List.of(),
                List.of());

        assertThat(CureText.of(run(List.of(cure), null, Cures.End.DONE, false), NARROW))
                .contains("With `db.a.b: 1`, `c: 2` and `web.a.c: 3`, the run passed.");
    }

    @ParameterizedTest
    @CsvSource({
        "caller={}, Without `caller.retries`",
        "caller={} a=1, Without `caller.retries` and with `a: 1`",
        "a=1 queues.parked.kafka={}, With `a: 1` and a new queue named `parked`",
        "a.min=2 a.max=8, With `a.max: 8`"
    })
    void saysWhatTheSettingsDo(String set, String words) {
        Cures.Cure cure = new Cures.Cure(List.of(set.split(" ", -1)), false, null, List.of(), List.of(), List.of());

        assertThat(CureText.of(run(List.of(cure), null, Cures.End.DONE, false), NARROW))
                .contains(words + ", the run passed.")
                .contains(cure.set());
    }

    @Test
    void aShortScreenHasTheCuresThatFit() {
        RunRecord run = cured("a=1", 3);

        assertThat(CureText.of(run, NARROW).split("--set", -1)).hasSize(4);
        assertThat(CureText.of(run, new TextStyle(false, true, 80, 23)).split("--set", -1))
                .hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "DONE, false, false",
        "BUDGET, false, true",
        "BUDGET, true, false",
        "TOO_LARGE, false, true",
        "STOPPED, true, true"
    })
    void aLongerSearchIsOfferedOnlyIfItWouldTryMore(Cures.End end, boolean thorough, boolean offered) {
        assertThat(CureText.of(run(List.of(), null, end, thorough), NARROW).endsWith("  drydock run my.yaml --cure\n"))
                .isEqualTo(offered);
    }

    @Test
    void theClosestMissIsNoAdvice() {
        Cures.Miss miss = new Cures.Miss(List.of("a=2"), WAIT, Cures.Flaw.POSTPONES);

        assertThat(CureText.of(run(List.of(), miss, Cures.End.DONE, false), NARROW)
                        .replace('\n', ' '))
                .contains(
                        "No cure was found in 7 reruns. Tried: `a` and `b`.", "a: 2", "but a longer run failed again.")
                .doesNotContain("--set");
    }

    @Test
    void settingsStayText() {
        assertThat(HtmlReport.render(cured(MARKUP, 1)))
                .contains("&lt;img src=x&gt;")
                .doesNotContain("<img src=x");
        assertThat(CureText.of(cured("a=\u001b[2J", 1), NARROW)).doesNotContain("\u001b");
    }
}
