package dev.drydock.live.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalWipeTest {
    @Test
    void onlyTheStartAfterAnOrderFindsNoJournal(@TempDir Path folder) throws IOException {
        Path journal = Files.createDirectory(folder.resolve("journal"));
        Files.writeString(journal.resolve("old"), "records");

        JournalWipe.order(folder);
        JournalWipe.carryOut(folder, journal);
        assertThat(journal).isEmptyDirectory();

        Path later = Files.writeString(journal.resolve("new"), "records");
        JournalWipe.carryOut(folder, journal);
        assertThat(later).exists();
    }
}
