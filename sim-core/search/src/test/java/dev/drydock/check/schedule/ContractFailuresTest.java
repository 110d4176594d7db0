package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.contract.ContractCheck;
import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.record.Verdict;
import dev.example.Register;
import dev.example.Register.Flaw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Goal: the contract suits a protocol that is no log, and its failures say what to do. */
class ContractFailuresTest {

    private static ProtocolContract<?, ?, ?> contract(Flaw flaw) {
        return new ProtocolContract<>(new Register())
                .withOptions(new Register.Options(flaw))
                .withSchedules(8);
    }

    private static Verdict verdict(ProtocolContract<?, ?, ?> contract, String check) {
        return contract.checks().stream()
                .filter(each -> each.name().equals(check))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @ParameterizedTest
    @Tag("simulation")
    @EnumSource(names = {"NONE", "GREETS_ALL"})
    void aCorrectRegisterPasses(Flaw flaw) {
        assertThat(contract(flaw).checks())
                .allSatisfy(check -> assertThat(check.problem()).isEmpty());
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "NO_WAIT | Durable Before Answered | call effects.awaitPersisted()",
                "REPEATS_WRITES | Applies Once | Linearizable Reads",
                "READS_HANG | Makes Progress | no read was answered",
                "IGNORES_OPERATORS | Answers Everyone | request.command() instanceof Administration",
                "IGNORES_CORRUPTION | Halts Safely | Start.Condition.CORRUPT",
                "HASH_ORDER | Deterministic | depends on the order of a set or map",
                "GREETS_ITSELF | Uses Effects as Documented | # title: How register fails the check Uses Effects as Documented"
            })
    void aFlawIsFoundAndExplained(Flaw flaw, String check, String words) {
        Verdict verdict = verdict(contract(flaw), check);

        assertThat(verdict.status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(verdict.detail()).contains(words).doesNotContain("BrokenPromise");
    }

    @Test
    void lawsAreNotCheckedWithoutAnAnsweredRead() {
        assertThat(verdict(contract(Flaw.READS_HANG), "Keeps Its Laws").status())
                .isEqualTo(Verdict.Status.UNDECIDED);
    }

    @Test
    void raftsLawsAreNotCheckedWithoutTheirFacts() {
        Verdict verdict = verdict(contract(Flaw.NONE).withRaftLaws(), "Keeps Its Laws");

        assertThat(verdict.status()).isEqualTo(Verdict.Status.UNDECIDED);
        assertThat(verdict.detail()).contains("it has no 'term'");
    }

    @Test
    void aNodeThatIsAloneDoesNotHideTheOthers() {
        assertThat(verdict(contract(Flaw.TWO_FAULTS), "Keeps Its Laws").detail())
                .containsSubsequence(
                        "in a group of 3: Linearizable Reads",
                        "It also fails in a group of 1: IllegalStateException: alone, at dev.example.Register",
                        "It fails too in groups of 4 and 5.");
    }

    @Test
    void aFailureSavesItsScriptWithItsOptionsAndNamesTheClasses() throws IOException {
        Path script = Path.of("target/drydock/register-flaw-repeats-writes-applies-once-3.txt")
                .toAbsolutePath();
        Files.deleteIfExists(script);

        String detail = verdict(contract(Flaw.REPEATS_WRITES), "Applies Once").detail();

        assertThat(Files.readString(script)).containsPattern("\\$ group \\d flaw=repeats-writes\n");
        String command = detail.lines()
                .filter(line -> line.startsWith("  drydock play "))
                .findFirst()
                .orElseThrow();
        Path classes =
                Path.of(command.substring(command.indexOf("--plugin ") + 9).replace("'", ""));
        assertThat(command).contains(script.toString());
        assertThat(classes.resolve("dev/example/Register.class")).exists();
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "REPEATS_WRITES | Leaves States Unchanged | Linearizable Reads is broken,",
                "GREETS_ITSELF | Uses Effects as Documented | a step breaks the same rule"
            })
    void oneBugIsToldOnceAndStillFailsEveryCheckThatMeetsIt(Flaw flaw, String first, String clause) {
        List<ContractCheck> checks = contract(flaw).checks();

        List<Verdict> failed = checks.stream()
                .map(ContractCheck::verdict)
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN)
                .toList();

        assertThat(failed.getFirst().name()).isEqualTo(first);
        assertThat(failed.getFirst().detail()).contains("drydock play");
        assertThat(failed.subList(1, failed.size()))
                .hasSize(6)
                .extracting(Verdict::detail)
                .containsOnly(clause + " as in the check " + first + "; start with that");
        assertThat(checks)
                .filteredOn(check -> check.name().equals(first))
                .extracting(ContractCheck::verdict)
                .containsExactly(failed.getFirst());
    }

    @Test
    void anotherFailureIsToldInFull() {
        List<ContractCheck> checks = contract(Flaw.READS_HANG).checks();

        assertThat(checks.get(9).verdict().detail()).contains("no read was answered", "drydock play");
        assertThat(checks.get(10).verdict().detail()).contains("gave no answer", "drydock play");
    }

    @Test
    @Tag("simulation")
    void aStepThatDoesNotReturnFailsOneCheckAndEndsTheOthers() {
        List<ContractCheck> checks = contract(Flaw.BLOCKS).checks();

        assertThat(checks.get(2).verdict().detail()).contains("a step must return", "Register.block(Register.java:");
        assertThat(checks.get(3).verdict().status()).isEqualTo(Verdict.Status.UNDECIDED);
    }
}
