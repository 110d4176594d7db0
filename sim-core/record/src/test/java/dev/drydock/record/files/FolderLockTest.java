package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {
    private static final int TAKEN = 7;

    @Test
    void anotherProcessFindsTheLockTaken(@TempDir Path folder) throws IOException, InterruptedException {
        ProcessBuilder other = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Other.class.getName(),
                folder.resolve(".drydock.lock").toString());
        FolderLock lock = FolderLock.of(folder);
        try (lock) {
            assertThat(other.start().waitFor()).isEqualTo(TAKEN);
        }
        assertThat(other.start().waitFor()).isZero();
    }

    static final class Other {
        private Other() {}

        public static void main(String[] args) throws IOException {
            try (FileChannel file =
                    FileChannel.open(Path.of(args[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                System.exit(file.tryLock() == null ? TAKEN : 0);
            }
        }
    }
}
