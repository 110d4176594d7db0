package dev.drydock.report.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.MachineReplicas;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MachinesSectionTest {
    private static String text(int width, List<MachineReplicas> machines) {
        TrialRecord trial = new TrialRecord(
                1,
                1,
                "00",
                1,
                1,
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                machines);
        VariantRecord variant = new VariantRecord(
                new TreeMap<>(), "", 1, List.of(), List.of(), List.of(), List.of(trial), new TreeMap<>());
        return BlockText.of(MachinesSection.of(variant), new TextStyle(false, true, width));
    }

    @Test
    void showsWhatMoved() {
        List<MachineReplicas> machines = List.of(
                new MachineReplicas("web", "m1", 1, 2),
                new MachineReplicas("web", "m2", 2, 1),
                new MachineReplicas("db", "m2", 1, 1));
        assertThat(text(80, machines)).isEqualTo("""
            Replicas on machines in trial 1
            workload      m1      m2
            web        1 → 2   2 → 1
            db                     1
            Arrows show how the replica count changed from start to end.

            """);
    }

    @Test
    void countsMachinesWhereThereAreTooManyToList() {
        List<MachineReplicas> machines = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            machines.add(new MachineReplicas("web", "machine" + i, 1, i < 3 ? 2 : 1));
        }
        assertThat(text(80, machines))
                .contains("web        37 with 1, 3 with 2")
                .doesNotContain("machine7");
    }

    @Test
    void saysNothingOfOneMachine() {
        assertThat(text(80, List.of(new MachineReplicas("web", "m1", 3, 3)))).isEmpty();
        assertThat(text(80, List.of())).isEmpty();
    }
}
