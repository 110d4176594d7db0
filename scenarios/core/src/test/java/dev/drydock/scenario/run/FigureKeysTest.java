package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.sweep.SweepFigures;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.KeyLabels;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FigureKeysTest {
    private static final String SWEEP = """
            scenario: Sizes
            duration: 1s
            nodes: { group: { protocol: [raft, multi-paxos], count: 3 } }
            workload: { arrivals: { poisson: 20/s }, operations: { write: 100% } }
            measure: { trials: 2 }
            answer: write.mean
            sweep: { nodes.group.count: [3, 5] }
            """;

    private static final String FIGURES = """
            figures:
              width: 4in
              axes:
                write.mean: { label: Commit latency, from: 0ms, to: 40ms }
                nodes.group.count: { label: Replicas }
              names: { raft: Ours }
            """;

    private static final RunRecord PLAIN = read(SWEEP).run();

    private static ScenarioRun read(String yaml, String... settings) {
        return ScenarioRun.of(new ScenarioText("sizes.yaml", yaml), settings);
    }

    private static RunRecord changed(RunRecord run, String... settings) {
        return RunFigures.changed(run, Stream.of(settings).map(Setting::parse).toList());
    }

    private static Picture picture(RunRecord run) {
        return new SweepFigures(run).inFiles().getFirst().picture();
    }

    private static List<String> texts(RunRecord run) {
        return picture(run).texts().stream().map(Picture.Text::text).toList();
    }

    @Test
    void keysAndProtocolsAreNamedAsTheyDeclareAlsoInARunOfAnEarlierRelease() {
        RunRecord earlier = RunRecordBuilder.builder(PLAIN).figures(null).build();

        assertThat(texts(PLAIN)).contains("Nodes in the group", "Raft", "Multi-Paxos");
        assertThat(texts(changed(earlier))).isEqualTo(texts(PLAIN));
    }

    @Test
    void theScenarioAndSettingsOfAStoredRunGiveTheSameFigureAndChangeNoTrial(@TempDir Path folder) {
        RunFolder stored = RunFolder.create(folder);
        stored.write(read(SWEEP + FIGURES).run());
        RunRecord set = changed(
                PLAIN,
                "figures.width=4in",
                "figures.axes.write.mean={ label: Commit latency, from: 0ms }",
                "figures.axes.write.mean.to=40ms",
                "figures.axes.nodes.group.count.label=Replicas",
                "figures.names.raft=Ours");

        assertThat(texts(set)).contains("Commit latency (ms)", "Replicas", "Ours", "Multi-Paxos", "0", "40");
        assertThat(picture(set).svg())
                .contains("width='101.6mm'")
                .isEqualTo(picture(stored.read()).svg());
        assertThat(texts(changed(stored.read(), "figures.width=7cm"))).contains("Ours", "Replicas");
        assertThat(RunPrint.of(read(SWEEP + FIGURES), "")).isEqualTo(RunPrint.of(read(SWEEP), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        width=8.5                                 | expected a width such as 8.5cm
        width=2cm                                 | must be from 6cm to 40cm, not 2cm
        axes.write.maen.to=5ms                    | did you mean 'write.mean'?
        axes.count.label=Replicas                 | did you mean 'nodes.group.count'?
        axes.write.mean.to=5                      | to must be a time such as 20ms, not 5
        axes.write.mean.to=soon                   | expected a value such as 5ms
        axes.write.mean.to=0                      | to must be above 0
        axes.write.mean={ from: 5ms, to: 2ms }    | to must be above from (5ms), not 2ms
        axes.write.mean={ from: 0, scale: log }   | from must be above 0 on a logarithmic axis
        axes.write.mean.scale=logarithmic         | log
        axes.nodes.group.count.to=5ms             | to must be a number without a unit
        axes.percentile.to=99                     | to must be a share such as 90%
        axes.percentile.to=100%                   | must be below 100%
        names.rfat=Ours                           | must be a swept value; did you mean 'raft'?
        """)
    void wrongNamesAndValuesAreRefusedBeforeARunAndForAStoredOne(String setting, String message) {
        assertThatThrownBy(() -> read(SWEEP, "figures." + setting))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> changed(PLAIN, "figures." + setting))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(message);
    }

    @Test
    void figuresCannotBeSweptAndMayNameWhatASettingTakesOutOfTheSweep() {
        assertThatThrownBy(() -> read(SWEEP, "sweep.figures.width=[8cm, 9cm]"))
                .hasMessageContaining("all variants must have the same figures");
        RunRecord fewer = read(SWEEP + "figures: { names: { 5: Five } }", "sweep.nodes.group.count=[3]")
                .run();
        assertThat(fewer.variants()).hasSize(2);
        assertThat(read(fewer.scenario()).loaded().remarks())
                .as("its stored scenario opens")
                .anyMatch(remark -> remark.key().equals("figures.names.5"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        services.api.servers.count         | Number of servers
        services.api.servers.cores         | Server cores
        services.api.traffic.load          | Traffic load
        workload.arrivals.closed.clients   | Number of clients
        network.loss                       | Share of messages lost
        nodes.raft.electionTimeout         | Election timeout
        nodes.cpu.perMessage               | CPU per message
        services.api.traffic.arrivals.poisson | Arrival rate
        network.latency.exponential        | Mean network latency
        nodes.containers.web.cpuLimit      | CPU limit
        network.regions.roundTrip.eu us    | Round trip eu–us
        network.regions.oneWay.eu us.exponential | Mean one-way latency eu–us
        faults[0].for                      | Fault duration
        """)
    void aKeyIsLabelledByItsDescriptionOrElseByItsName(String key, String label) {
        assertThat(KeyLabels.about(ScenarioKeys.form(Protocols.builtIn()), key)
                        .flatMap(KeyLabels::in)
                        .or(() -> new Labels(PLAIN).ofKey(key, "").label()))
                .contains(label);
    }
}
