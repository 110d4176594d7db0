package dev.drydock.packages;

import dev.drydock.report.HtmlReport;
import dev.drydock.report.browser.Browser;
import dev.drydock.report.browser.FirstScreen;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports of the ready-made scenarios, in a browser. */
@Tag("long")
class LibraryReportsTest {
    @Test
    void theMainPictureIsOnTheFirstScreen(@TempDir Path temp) throws Exception {
        try (Stream<Path> all = Files.walk(Path.of("../library"));
                Browser browser = Browser.startInstalled()) {
            List<Path> files = all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
            for (Path file : FixedSeeds.ofLongSearch(files)) {
                String page = HtmlReport.render(ScenarioRun.of(ScenarioText.read(file), "measure.trials=1")
                        .run());
                browser.open(Files.writeString(temp.resolve("report.html"), page));
                FirstScreen.assertHasMainPicture(browser, file.toString());
            }
        }
    }
}
