package dev.drydock.course.grade.examine;

import dev.drydock.check.schedule.contract.ContractCheck;
import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.protocol.Message;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.FileTree;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs one check of the contract of protocols. */
final class Contracts {
    /** Names the folder in which the contract saves its scripts. */
    private static final String FOLDER = "drydock.scripts";

    private Contracts() {}

    private static <S, M extends Message, O extends Record> List<ContractCheck> checks(ProtocolSpec<S, M, O> spec) {
        return new ProtocolContract<>(spec.provider())
                .withOptions(spec.options())
                .withoutRaftLaws()
                .checks();
    }

    /** Returns the error about a check that the contract does not have. */
    static Optional<String> unknown(ProtocolSpec<?, ?, ?> spec, Method.Contract method) {
        List<String> names = checks(spec).stream().map(ContractCheck::name).toList();
        return names.contains(method.name())
                ? Optional.empty()
                : Optional.of("the contract has no check '" + method.name() + "'" + Nearest.hint(method.name(), names));
    }

    static Outcome check(ProtocolSpec<?, ?, ?> spec, Bench bench, Method.Contract method) {
        ContractCheck check = checks(spec).stream()
                .filter(each -> each.name().equals(method.name()))
                .findFirst()
                .orElseThrow(() -> bench.mistake(unknown(spec, method).orElseThrow()));
        try {
            Path folder = Files.createTempDirectory("drydock-scripts");
            String before = System.setProperty(FOLDER, folder.toString());
            try {
                return outcome(check.verdict(), bench, folder);
            } finally {
                System.getProperties().compute(FOLDER, (key, own) -> before);
                FileTree.remove(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The verdict of a broken promise says how, then quotes its script and says where it is, for each size of group. */
    private static Outcome outcome(Verdict verdict, Bench bench, Path scripts) throws IOException {
        String how = Scripts.sentence(RunOutcome.capital(verdict.gist()));
        if (verdict.status() == Verdict.Status.BROKEN) {
            try (Stream<Path> files = Files.list(scripts)) {
                List<Path> inOrder = files.sorted(
                                (one, other) -> Integer.compare(position(one, verdict), position(other, verdict)))
                        .toList();
                return Outcome.failed(how).withScript(inOrder.isEmpty() ? "" : Files.readString(inOrder.getFirst()));
            }
        } else if (verdict.status() == Verdict.Status.UNDECIDED) {
            return Outcome.notChecked(how);
        }
        List<String> idle = bench.idleLaws().stream()
                .filter(law -> !SearchCheck.isOfKernel(law))
                .toList();
        return idle.isEmpty() ? Outcome.passed(how) : Outcome.notChecked(SearchCheck.nothingBroke(idle) + ".");
    }

    private static int position(Path script, Verdict verdict) {
        return verdict.detail().indexOf(String.valueOf(script.getFileName()));
    }
}
