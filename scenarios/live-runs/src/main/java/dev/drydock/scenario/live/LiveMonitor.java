package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.Scraper;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.monitor.Metric;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.record.monitor.Monitoring.Output;
import dev.drydock.report.monitor.Dashboard;
import dev.drydock.report.monitor.PrometheusFiles;
import dev.drydock.report.monitor.RunLabels;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Keeps the files for Prometheus and Grafana up to date while the trials of a live run follow each other. */
public final class LiveMonitor implements AutoCloseable {
    private final MonitorFiles files;
    private final Monitoring options;
    private final String run;
    private final Loaded loaded;
    private final Consumer<String> progress;
    private final Set<Metric> metrics = EnumSet.of(Metric.UP);
    /** Null until the first trial. */
    private Runnable restore;

    /**
     * Creates a monitor that has written nothing.
     *
     * @param file of the scenario
     * @param progress receives the command that starts Prometheus
     */
    public LiveMonitor(MonitorFiles files, ScenarioRun scenario, String file, Consumer<String> progress) {
        this.files = files;
        this.loaded = scenario.loaded();
        this.options = loaded.scenario().monitor().orElse(Monitoring.DEFAULTS);
        // MonitorExport derives the same value from the record, so that its dashboard selects the scraped samples.
        this.run = RunLabels.run(file, scenario.resolved());
        this.progress = progress;
    }

    /**
     * Returns the scraper of a trial.
     *
     * @param variant from 0
     */
    Scraper of(int variant, int trial) {
        Map<String, String> labels = RunLabels.of(
                run, RunLabels.LIVE, variant + 1, loaded.variants().get(variant).settings(), trial);
        return (members, containers, token) -> write(members, containers, labels, token);
    }

    private synchronized void write(
            List<Member> members, Optional<Address> containers, Map<String, String> labels, String token) {
        if (restore == null) {
            restore = files.borrow();
        }
        // The process of a real system only supervises its program: it has no metrics, and is up when that is not.
        List<Member> scraped = members.stream()
                .filter(member -> !(member.part() instanceof SystemPart || member.part() instanceof ProxyPart))
                .toList();
        scraped.forEach(member -> metrics.addAll(served(member)));
        List<PrometheusFiles.Target> targets = new ArrayList<>();
        scraped.forEach(member -> targets.add(target(
                member.at().control(), member.name(), member.kind().name().toLowerCase(Locale.ROOT), labels)));
        containers.ifPresent(at -> {
            metrics.addAll(List.of(
                    Metric.CPU_USAGE, Metric.CPU_PERIODS, Metric.CPU_THROTTLED_PERIODS, Metric.CPU_THROTTLED_TIME));
            targets.add(target(at, "containers", "controller", labels));
        });
        boolean configures = options.write().contains(Output.CONFIGURATION);
        files.update(
                pending -> {
                    if (options.write().contains(Output.DASHBOARD)) {
                        pending.write(
                                MonitorFiles.DASHBOARD,
                                new Dashboard(
                                                List.of(run),
                                                loaded.scenario().title(),
                                                metrics,
                                                options.liveIntervalNanos())
                                        .following());
                    }
                    if (configures) {
                        PrometheusFiles.write(pending, options.liveIntervalNanos(), targets, token);
                    }
                },
                progress);
        if (configures) {
            progress.accept("metrics of all processes: prometheus --config.file="
                    + CommandLineText.quoted(
                            files.file(MonitorFiles.CONFIGURATION).toString()));
        }
    }

    private static List<Metric> served(Member member) {
        return switch (member.part()) {
            case NodePart node -> Metric.OF_NODES;
            case StoreLoadPart clients -> Metric.OF_CLIENTS;
            case TrafficPart traffic -> Metric.OF_TRAFFIC;
            default -> List.of();
        };
    }

    /** No metric may have a label of a target, or Prometheus renames it; {@code kind} and {@code role} are taken. */
    private static PrometheusFiles.Target target(
            Address at, String process, String component, Map<String, String> ofTrial) {
        Map<String, String> labels = new LinkedHashMap<>(ofTrial);
        labels.put("process", process);
        labels.put("component", component);
        return new PrometheusFiles.Target(at.toString(), labels);
    }

    /** Removes the targets and the token, and leaves the folder as it was before the run. */
    @Override
    public synchronized void close() {
        if (restore != null) {
            restore.run();
        }
    }
}
