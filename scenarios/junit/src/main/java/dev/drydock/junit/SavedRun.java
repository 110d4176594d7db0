package dev.drydock.junit;

import dev.drydock.record.History;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.Reports;
import dev.drydock.scenario.run.Records;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Saves the record and the report of a run that failed in the folder in which JUnit keeps the files of a test. */
final class SavedRun {
    private static final String FOLDER = "drydock";

    private SavedRun() {}

    /** Returns the report; empty if it could not be written, which must not hide why the test failed. */
    static Optional<Path> of(RunRecord run, History history, ExtensionContext context) {
        AtomicReference<Path> report = new AtomicReference<>();
        try {
            context.publishDirectory(FOLDER, path -> {
                RunFolder folder = RunFolder.create(path);
                Records.write(run, null, history, folder);
                Reports.writePage(run, folder);
                report.set(folder.file(RunFolder.REPORT));
            });
        } catch (RuntimeException e) {
            context.publishReportEntry("drydock", "the report could not be written: " + e.getMessage());
        }
        return Optional.ofNullable(report.get()).map(SavedRun::fromHere);
    }

    private static Path fromHere(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) ? here.relativize(file) : file;
    }
}
