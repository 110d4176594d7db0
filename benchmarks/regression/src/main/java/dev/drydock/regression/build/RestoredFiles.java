package dev.drydock.regression.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Files that were moved or copied into place with an old date, such as a restored backup. Make and many plugins of Maven compare
 * dates, and would keep what they made of the file that was there before.
 */
final class RestoredFiles {
    private RestoredFiles() {}

    /** Gives such files today's date, until the result is closed. */
    static Cleanup renew(Checkout checkout) {
        Map<Path, Boolean> known = new HashMap<>();
        Map<Path, FileTime> dates = new HashMap<>();
        FileTime now = FileTime.from(Instant.now());
        checkout.sources()
                .map(checkout.top()::resolve)
                .filter(file -> Stream.iterate(file, each -> !each.equals(checkout.top()), Path::getParent)
                        .anyMatch(each -> known.computeIfAbsent(each, RestoredFiles::arrivedLater)))
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .forEach(file -> date(file).ifPresent(date -> dates.put(file, date)));
        Cleanup undo = Cleanup.later(() -> dates.forEach((file, date) -> change(file, date, now)));
        dates.keySet().forEach(file -> change(file, now, now));
        return undo;
    }

    /** An editor renames a file right after it has written it. */
    private static boolean arrivedLater(Path file) {
        try {
            FileTime arrived = (FileTime) Files.getAttribute(file, "unix:ctime");
            return arrived.toMillis() - Files.getLastModifiedTime(file).toMillis() > 1_000;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static Optional<FileTime> date(Path file) {
        try {
            return Optional.of(Files.getLastModifiedTime(file));
        } catch (IOException deleted) {
            return Optional.empty();
        }
    }

    /** Leaves a file alone that has been edited since the build's start. */
    private static void change(Path file, FileTime to, FileTime start) {
        try {
            if (Files.getLastModifiedTime(file).compareTo(start) <= 0) {
                Files.setLastModifiedTime(file, to);
            }
        } catch (IOException e) {
            // It was deleted, or belongs to another user.
        }
    }
}
