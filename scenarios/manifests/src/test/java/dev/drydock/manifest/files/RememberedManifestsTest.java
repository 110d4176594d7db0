package dev.drydock.manifest.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Target;
import dev.drydock.scenario.text.RememberingFiles;
import dev.drydock.scenario.text.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files are imported once for each choice of options. */
class RememberedManifestsTest {

    @Test
    void theSameFilesAndOptionsGiveTheSameImport(@TempDir Path folder) throws IOException {
        List<Path> files =
                List.of(Files.writeString(folder.resolve("compose.yaml"), "services: { web: { image: web } }"));
        RememberingFiles source = new RememberingFiles(ScenarioFiles.beside("scenario.yaml"));
        Imported first = Manifests.read(files, ImportOptions.DEFAULT, source);

        assertThat(first).isEqualTo(Manifests.read(files, ImportOptions.DEFAULT));
        assertThat(Manifests.read(files, ImportOptions.DEFAULT, source)).isSameAs(first);
        assertThat(Manifests.read(files, ImportOptions.DEFAULT.of(Target.SWARM), source))
                .isNotSameAs(first);
    }
}
