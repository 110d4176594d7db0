package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Block;
import dev.drydock.record.Column;
import dev.drydock.record.KnownValue;
import dev.drydock.record.RunRecord;
import dev.drydock.report.theory.TheorySection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TheorySectionTest {
    @ParameterizedTest
    @CsvSource({"drydock run my.yaml, simulated", "drydock live my.yaml --fleet local, measured"})
    void theColumnBesideTheExactValueSaysWhereItsNumbersComeFrom(String command, String word) {
        KnownValue exact = new KnownValue("sojourn.p99", "M/M/1", "", 75e6, false, Optional.empty());
        RunRecord run = PaperFiguresTest.knowing(SampleSweep.overLoad(10, 20).run(), variant -> List.of(exact));

        List<Block> blocks = new TheorySection().blocks(run.named("my.yaml", command));

        assertThat(((Block.Table) blocks.getFirst()).columns().get(1)).isEqualTo(Column.number(word));
        assertThat(((Block.Note) blocks.get(1)).text()).startsWith("z is the " + word + " mean");
    }
}
