package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.comparison.BenchmarkOutcome;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.BenchmarkOutcome.NotChecked;
import dev.drydock.regression.comparison.ComparisonOrigin;
import dev.drydock.regression.history.ResultFile;
import dev.drydock.regression.history.ResultJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints and saves the result of each benchmark as soon as it is known. */
final class BenchResults implements Consumer<BenchmarkOutcome> {
    private final PrintWriter out;
    private final PrintWriter err;
    private final BenchText text;
    private final boolean json;
    private final Optional<ResultFile> file;
    private final ComparisonOrigin origin;
    private boolean unsaved;

    /**
     * @param json whether results are printed to standard output as lines of JSON, and everything else to standard
     *     error
     * @param file where to save them
     */
    BenchResults(
            PrintWriter out,
            PrintWriter err,
            BenchText text,
            boolean json,
            Optional<ResultFile> file,
            ComparisonOrigin origin) {
        this.out = out;
        this.err = err;
        this.text = text;
        this.json = json;
        this.file = file;
        this.origin = origin;
    }

    @Override
    public void accept(BenchmarkOutcome outcome) {
        ComparedBenchmark result = switch (outcome) {
            case Compared compared -> {
                save(compared.result());
                yield compared.result();
            }
            // The released schema has no verdict for a failure.
            case NotChecked _, Broken _ -> origin.unmeasured(outcome.benchmark());
        };
        if (json) {
            out.println(ResultJson.write(result));
            out.flush();
            // JSON has no place for the cause of a slowdown, for what was left out, or for a count that varies.
            if (outcome instanceof Compared compared
                    && compared.reasons().isEmpty()
                    && result.counts().keySet().containsAll(compared.changed().keySet())) {
                return;
            }
        }
        PrintWriter to = textStream();
        to.print(text.of(outcome));
        to.flush();
    }

    /** Stream for text that is not a result. */
    PrintWriter textStream() {
        return json ? err : out;
    }

    private void save(ComparedBenchmark result) {
        try {
            if (file.isPresent()) {
                file.get().add(result);
            }
        } catch (IOException e) {
            // The result is printed anyway, and the next one may fit on the disk.
            unsaved = true;
            err.println(Console.error(e.getMessage()));
            err.flush();
        }
    }

    /** Exit status: an error if a result could not be saved, otherwise the given one. */
    int exitStatus(int otherwise) {
        return unsaved && otherwise == Exit.OK ? Exit.ENVIRONMENT : otherwise;
    }
}
