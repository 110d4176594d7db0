package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PresetFitTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seed=1 | true",
                "nodes.raft.heartbeat=500ms | true",
                "nodes.group.protocol=[raft] | true",
                "sweep.nodes.group.count=[3, 5] | true",
                "sweep.nodes.group.count=[] | true",
                "nodes.like=zookeeper | false",
                "sweep.nodes.like=[etcd, zookeeper] | false",
                "nodes.group.protocol=multi-paxos | false",
                "nodes.group.protocol=[raft, multi-paxos] | false",
                "sweep.nodes.group.protocol=[raft, multi-paxos] | false"
            })
    void everyVariantMustHaveRaftAndNoPreset(String setting, boolean fits) {
        ScenarioText text =
                new ScenarioText("test", "scenario: a test\nduration: 1s\nnodes: { group: { protocol: raft } }\n");

        assertThat(PresetFit.takesPreset(text, List.of(Setting.parse(setting)))).isEqualTo(fits);
    }
}
