package dev.drydock.scenario.live;

import dev.drydock.live.comparison.BusyMachine;
import dev.drydock.live.outcome.LiveRecords;
import dev.drydock.live.outcome.LiveTrace;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.proxy.ProxySystem.Configuration;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LatencyBlock;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Host measurements of the live trials of a run. */
public final class HostMeasurements {
    private final IdentityHashMap<TrialSpec, Integer> variants = new IdentityHashMap<>();
    private final Set<String> systemNotes = new LinkedHashSet<>();
    private final Map<Circumstance, String> realSystem = new TreeMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<LiveRecord> records = new ArrayList<>();
    private final List<LiveCounters.Period> periods = new ArrayList<>();
    private final List<BusyMachine> machines = new ArrayList<>();
    private final List<LatencyBlock> blocks = new ArrayList<>();
    private final Map<Integer, List<Configuration>> configurations = new TreeMap<>();
    private final DoubleSummaryStatistics javaCores = new DoubleSummaryStatistics();
    private List<TraceEvent> trace = List.of();
    private LiveOverheads overheads = LiveOverheads.NONE;

    /** Index of the variant with this specification. The first trials of variants run in the order of the variants. */
    synchronized int variant(TrialSpec spec) {
        return variants.computeIfAbsent(spec, each -> variants.size());
    }

    synchronized void add(LiveRecord record, BusyMachine machine, List<LatencyBlock> latencies) {
        machines.add(machine);
        records.add(record);
        blocks.addAll(latencies);
    }

    synchronized void counted(LiveCounters.Period period) {
        periods.add(period);
    }

    synchronized void worked(LiveOverheads ofTrial) {
        overheads = LiveOverheads.sum(List.of(overheads, ofTrial));
    }

    /** The overheads of the servers' work in all trials. */
    public synchronized LiveOverheads overheads() {
        return overheads;
    }

    /** What the nodes of a group counted; empty if no trial had a steady period. */
    public synchronized Optional<LiveCounters> counters() {
        return periods.isEmpty() ? Optional.empty() : Optional.of(new LiveCounters(periods));
    }

    /** Keeps the configurations of a trial's real proxies if it is the first of its variant. */
    synchronized void configured(TrialSpec spec, List<Configuration> ofTrial) {
        configurations.putIfAbsent(variant(spec), ofTrial);
    }

    /** Writes the configurations of real proxies into the folder of a run. */
    public synchronized void writeConfigurations(LiveFiles files) {
        configurations.forEach((variant, all) -> {
            for (int i = 0; i < all.size(); i++) {
                files.writeConfiguration(
                        variant, i, all.get(i).file(), all.get(i).text());
            }
        });
    }

    /** Keeps every event of a trial if it is the first. */
    synchronized void trace(TrialData material) {
        if (records.isEmpty()) {
            trace = LiveTrace.of(material);
        }
    }

    /** Every event of the first trial, ordered by time; empty if the run records no trace. */
    public synchronized List<TraceEvent> trace() {
        return trace;
    }

    synchronized void noted(List<String> sentences) {
        systemNotes.addAll(sentences);
    }

    synchronized void warned(List<String> sentences) {
        warnings.addAll(sentences);
    }

    /** Differences from the simulated scenario that could change the answer. */
    public synchronized List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Takes the cores that Java used in a container of the scenario besides its work. */
    synchronized void javaUsed(double cores) {
        javaCores.accept(cores);
    }

    synchronized void ran(Map<Circumstance, String> system) {
        realSystem.putAll(system);
    }

    /** Says which real system ran, and whether the machine was too busy. */
    public synchronized Map<Circumstance, String> circumstances() {
        Map<Circumstance, String> all = new TreeMap<>(realSystem);
        BusyMachine.note(machines).ifPresent(note -> all.put(Circumstance.BUSY, note));
        return all;
    }

    /** Notes for the record: that the machine was too busy in some trial, which real system ran, and what is not measured. */
    public synchronized List<String> notes() {
        List<String> notes = new ArrayList<>(BusyMachine.note(machines).stream().toList());
        notes.addAll(systemNotes);
        if (javaCores.getCount() > 0) {
            notes.add(String.format(
                    Locale.ROOT,
                    "Java's own threads used up to %.3f cores in a container, besides its work.",
                    javaCores.getMax()));
        }
        return notes;
    }

    /** Latencies of blocks of the trials. */
    public synchronized List<LatencyBlock> blocks() {
        return List.copyOf(blocks);
    }

    /**
     * Combines all trials: times measured in any of them, and the resource usage of the first. Empty before the first
     * trial has ended.
     */
    public synchronized Optional<LiveRecord> record() {
        return records.isEmpty() ? Optional.empty() : Optional.of(LiveRecords.merged(records));
    }
}
