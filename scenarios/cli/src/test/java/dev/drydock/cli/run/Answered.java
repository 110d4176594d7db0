package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.TextReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.Selection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What a command answers to a scenario, in every form. Text and page are made from the stored run. */
record Answered(int status, JsonNode json, RunRecord run, String junit) {
    static Answered by(Path folder, String command, String scenario, Object... options) {
        try {
            Path own = Files.createTempDirectory(folder, "run");
            Path file = Files.writeString(own.resolve("s.yaml"), "scenario: A test\n" + scenario);
            Stream<Object> usual = Stream.of(
                    command,
                    file,
                    "--json",
                    "--no-report",
                    "--out",
                    own.resolve("out"),
                    "--junit",
                    own.resolve("tests.xml"));
            Done done = Done.drydock(Stream.concat(usual, Stream.of(options)).toArray());
            assertThat(done.status()).as(done.err()).isBetween(0, 1);
            PrintedJson.assertMatchesSchema(command, done.out());
            return new Answered(
                    done.status(),
                    done.json(),
                    RunFolder.open(own.resolve("out")).read(),
                    Files.readString(own.resolve("tests.xml")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String answer() {
        return json.path("answer").asString();
    }

    Selection findings() {
        return Answer.selection(run);
    }

    /** Returns the main cause of the answer. */
    Finding cause() {
        return findings().cause().orElseThrow();
    }

    /** Returns the findings that go under Why. */
    String why() {
        return String.join(" ", Answer.to(run, Optional.empty()).rest());
    }

    String text() {
        return TextReport.render(run, new TextStyle(false, true, 400));
    }

    String page() {
        return HtmlReport.render(run);
    }

    JsonNode measure(String name) {
        return json.at("/variants/0/measures").path(name);
    }

    double mean(String name) {
        return measure(name).at("/mean/value").doubleValue();
    }

    /** Returns the status and the detail of each expectation of the first variant. */
    Stream<String> expectations() {
        return run.variants().getFirst().expectations().stream().map(each -> each.status() + " " + each.detail());
    }

    /** Returns a block with one service, to which requests come at random. */
    static String service(String rate, String rest) {
        return "services: { api: { traffic: { arrivals: { poisson: " + rate + " } }, " + rest + " } }\n";
    }
}
