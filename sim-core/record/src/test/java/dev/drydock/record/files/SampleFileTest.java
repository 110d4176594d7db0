package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleFileTest {
    @TempDir
    private Path folder;

    private static RunRecord run(int trials, String hash) {
        Estimate estimate = new Estimate(1, 0, 2, 0.95, 3);
        Function<List<Double>, MeasureSummary> summary = samples -> new MeasureSummary(
                new Measure("m", Measure.Unit.COUNT, Measure.Better.LOWER, "about"),
                estimate,
                estimate,
                0,
                2,
                samples,
                List.of(0));
        VariantRecord variant = new VariantRecord(
                new TreeMap<>(),
                hash,
                trials,
                List.of(summary.apply(List.of(0.1, -3.0, 2e300)), summary.apply(List.of(7.0))),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>());
        return RunRecords.smallest().withVariants(List.of(variant, variant));
    }

    @ParameterizedTest
    @CsvSource({"50000, false", "50001, true"})
    void theSamplesOfVeryManyTrialsHaveTheirOwnFile(int trials, boolean apart) throws IOException {
        RunFolder files = new RunFolder(folder);
        RunRecord run = run(trials, "abc");

        files.write(run);

        assertThat(files.read()).isEqualTo(run);
        assertThat(Files.exists(files.file(RunFolder.SAMPLES))).isEqualTo(apart);
        assertThat(Files.readString(files.file(RunFolder.RUN)).contains("\"samples\": ["))
                .isEqualTo(!apart);
    }

    @Test
    void samplesThatAreMissingCutOffOrOfAnotherRunAreRefused() throws IOException {
        RunFolder files = new RunFolder(folder);
        Path samples = files.file(RunFolder.SAMPLES);
        files.write(run(60_000, "abd"));
        byte[] other = Files.readAllBytes(samples);
        files.write(run(60_000, "abc"));

        for (byte[] bytes : List.of(other, Arrays.copyOf(Files.readAllBytes(samples), 20), new byte[0])) {
            Files.write(samples, bytes);
            assertThatThrownBy(files::read).hasMessageContaining("samples.bin is damaged");
        }
        Files.delete(samples);
        assertThatThrownBy(files::read).hasMessageContaining("samples.bin does not exist");
    }
}
