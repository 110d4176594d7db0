package dev.drydock.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.InflaterInputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FiguresTest {
    private static final int LEADER = 0x009e73;
    private static final FigureOptions WIDE = new FigureOptions(
            170, Map.of(FigureOptions.TIME, FigureOptions.Axis.FREE.orLabelled("Clock")), Map.of(), Map.of());

    @TempDir
    private Path temp;

    @Test
    @Tag("simulation")
    void aRunGetsItsCourseAndItsLatencies() throws IOException {
        write(SampleRuns.leaderCrash());

        assertThat(temp.resolve("figures").resolve("latency.png")).isNotEmptyFile();
        BufferedImage course = ImageIO.read(temp.resolve("figures/course.png").toFile());
        assertThat(course.getWidth()).isEqualTo(2_000);
        assertThat(pixels(course, LEADER)).as("a leader is seen").isGreaterThan(10_000);
    }

    @Test
    void manyTrialsGetADistribution() {
        write(SampleRuns.elections(60));

        assertThat(temp.resolve("figures")).isDirectoryContaining("glob:**/course-3.png");
        assertThat(temp.resolve("figures")).isDirectoryContaining("glob:**/distribution-firstLeader.png");
    }

    @Test
    void aRunWithoutATrialGetsNone() {
        write(SampleRuns.nothingDone());

        assertThat(temp).isEmptyDirectory();
    }

    @Test
    @Tag("simulation")
    void theSameRecordGivesTheSameBytes() throws IOException {
        write(SampleRuns.leaderCrash());
        byte[] course = Figures.of(SampleRuns.leaderCrash(), Optional.empty())
                .pictures()
                .get("course.png");

        assertThat(temp.resolve("figures/course.png")).hasBinaryContent(course);
        assertThat(ImageIO.read(new ByteArrayInputStream(course))).isNotNull();
    }

    @Test
    @Tag("simulation")
    void everyFigureHasItsFilesWhichALaterReportReplaces() throws IOException {
        RunRecord run = SampleRuns.leaderCrash();
        write(run);
        RunFolder folder = RunFolder.create(temp);
        folder.write(run);
        try (PendingFolder page = PendingFolder.in(folder, warning -> {})) {
            Reports.write(
                    RunRecordBuilder.builder(run).title("Another").figures(WIDE).build(),
                    Optional.empty(),
                    page.files());
            page.commit(RunFile.FIGURE::has);
        }

        assertThat(temp.resolve("figures/course.txt")).content().startsWith("Another. Trial 1 over time.");
        assertThat(temp.resolve("figures/course.svg"))
                .content()
                .contains("width='170mm'")
                .doesNotContain("Another</text>");
        assertThat(temp.resolve("figures/course.csv")).content().contains(",Clock (s),");
        assertThat(temp.resolve("figures/course.pdf")).content(ISO_8859_1).contains("/MediaBox [0 0 481.890 ");
    }

    @Test
    @Tag("simulation")
    void aPdfIsAColumnWideNeedsNoFontAndIndexesItsObjects() throws IOException {
        write(SampleRuns.leaderCrash());
        String pdf = Files.readString(temp.resolve("figures/latency.pdf"), ISO_8859_1);
        int index = Integer.parseInt(pdf.lines().toList().reversed().get(1));
        List<String> entries = pdf.substring(index).lines().toList();
        byte[] stream = pdf.substring(pdf.indexOf("stream\n") + 7).getBytes(ISO_8859_1);
        String page = new String(new InflaterInputStream(new ByteArrayInputStream(stream)).readAllBytes(), ISO_8859_1);

        assertThat(pdf).contains("/MediaBox [0 0 240.945 ").doesNotContain("/Font");
        assertThat(entries).startsWith("xref", "0 6");
        for (int object = 1; object <= 5; object++) {
            assertThat(pdf.substring(Integer.parseInt(entries.get(2 + object).substring(0, 10))))
                    .startsWith(object + " 0 obj");
        }
        assertThat(page).contains("0.000 0.447 0.698 RG").doesNotContain("NaN");
        assertThat(page.lines().filter(line -> line.endsWith(" c")))
                .as("curves of letters")
                .hasSizeGreaterThan(200);
        assertThat(Figures.of(SampleRuns.leaderCrash(), Optional.empty())
                        .pictures()
                        .get("latency.pdf"))
                .isEqualTo(pdf.getBytes(ISO_8859_1));
    }

    private void write(RunRecord run) {
        Figures.Drawing drawing = Figures.of(run, Optional.empty());
        Assumptions.assumeTrue(
                drawing.warning().isEmpty(),
                () -> "skipped: " + drawing.warning().orElse(""));
        drawing.write(RunFolder.create(temp));
    }

    private static long pixels(BufferedImage image, int rgb) {
        return IntStream.range(0, image.getHeight())
                .mapToLong(y -> IntStream.range(0, image.getWidth())
                        .filter(x -> (image.getRGB(x, y) & 0xffffff) == rgb)
                        .count())
                .sum();
    }
}
