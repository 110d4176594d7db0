package dev.drydock.cli.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.PendingFile;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.page.FollowingPage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** The report under {@code --watch}. It follows the saves while they are watched, and is an ordinary one afterwards. */
final class WatchedReport {

    private RunFolder folder;
    private long written;
    private long edition;
    private boolean lacksFigures;

    /** Writes a page among files that are not saved yet. */
    void write(String page, RunFolder files) {
        // A page that is still open from an earlier command must take this one for newer.
        written = Math.max(written + 1, System.currentTimeMillis());
        PendingFile.writeText(files.file(RunFolder.REPORT), FollowingPage.of(page, written));
    }

    /** Tells open pages that the last one that was written is in this folder now. */
    void saved(RunFolder there) {
        if (written != 0) {
            folder = there;
            edition = written;
            lacksFigures = true;
            say("");
        }
    }

    void hasFigures() {
        lacksFigures = false;
    }

    /** Lets open pages show a notice; an empty one removes it. */
    void say(String notice) {
        if (folder == null || !Files.isDirectory(folder.path())) {
            return;
        }
        try (PendingFolder pending = PendingFolder.in(folder, warning -> {})) {
            pending.write(FollowingPage.NEWS, FollowingPage.news(edition, notice));
            pending.commit(name -> false);
        } catch (InputException | RecordFileException fullOrGone) {
            // The run finds the same trouble with its own files, and reports it.
        }
    }

    /** Makes the page an ordinary one, and returns its folder if the figures were not drawn. */
    Optional<RunFolder> end() {
        if (folder == null) {
            return Optional.empty();
        }
        try (PendingFolder pending = PendingFolder.in(folder, warning -> {})) {
            boolean hasPage = pending.inspect(own -> own.isOwn(RunFolder.REPORT));
            if (hasPage) {
                pending.write(RunFolder.REPORT, FollowingPage.plain(Files.readString(folder.file(RunFolder.REPORT))));
            }
            pending.commit(RunFile.NEWS::has);
            return Optional.of(folder).filter(any -> hasPage && lacksFigures);
        } catch (IOException | InputException | RecordFileException gone) {
            // A page that keeps its script works as well: it finds no news.
            return Optional.empty();
        }
    }
}
