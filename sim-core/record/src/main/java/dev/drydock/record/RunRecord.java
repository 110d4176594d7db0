package dev.drydock.record;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run of a scenario. Reports use nothing but this record.
 *
 * @param format version of the record's format; 1
 * @param version version of Drydock
 * @param file the scenario file as given by the user
 * @param title title of the scenario
 * @param about first paragraph of the scenario
 * @param scenario the scenario with all defaults filled in, as YAML
 * @param source the original text of the scenario file
 * @param digest SHA-256 of {@code scenario}, in hexadecimal
 * @param seed the root seed of the run
 * @param command the command that repeats the run
 * @param durationNanos simulated time of each trial
 * @param warmupNanos the initial part of each trial that is excluded from measures
 * @param trialsPlanned number of trials of each variant; if the run stops at a given precision, the number that it took
 * @param interrupted true if the user stopped the run before all trials were done
 * @param notes decisions that the scenario left to the run, such as the length of the warm-up; whole sentences
 * @param comparing how the variants are compared; null if they are not
 * @param answer names of the measures and checks that answer the scenario's question; empty if it names none
 * @param warnings those of the notes that say what the run ignores of the scenario, and so belong beside the answer
 * @param sections what plug-ins have added to the report
 * @param search the search for a boundary whose points are the variants; null for other runs
 * @param limits of the model that could change the answer, the most important first; empty in live and in older runs
 * @param systems the version of each real system that the model follows in this run, by name
 * @param figures how its figures are labelled and scaled; null if nothing is set or declared
 * @param setup the parts of the scenario, its swept numbers, and the circumstances of the run
 * @param cures what reruns of a failed run have shown; null if there was no search for a cure
 * @param measured the services that have a measured latency, each beside its simulation
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record RunRecord(
        int format,
        String version,
        String file,
        String title,
        String about,
        String scenario,
        String source,
        String digest,
        long seed,
        String command,
        long durationNanos,
        long warmupNanos,
        int trialsPlanned,
        boolean interrupted,
        Machine machine,
        List<VariantRecord> variants,
        List<String> notes,
        Comparing comparing,
        List<String> answer,
        List<String> warnings,
        List<Section> sections,
        SearchRecord search,
        List<ModelLimit> limits,
        SortedMap<String, String> systems,
        FigureOptions figures,
        RunSetup setup,
        Cures cures,
        List<LatencyCheck> measured) {
    public RunRecord {
        setup = setup == null ? RunSetup.UNKNOWN.sweeping(variants) : setup;
        limits = List.copyOf(limits);
        measured = List.copyOf(measured);
        systems = Collections.unmodifiableSortedMap(new TreeMap<>(systems));
        sections = List.copyOf(sections);
        answer = List.copyOf(answer);
        warnings = List.copyOf(warnings);
        variants = List.copyOf(variants);
        notes = List.copyOf(notes);
    }

    /** Creates a record that says nothing about the parts of its scenario. */
    public RunRecord(
            int format,
            String version,
            String file,
            String title,
            String about,
            String scenario,
            String source,
            String digest,
            long seed,
            String command,
            long durationNanos,
            long warmupNanos,
            int trialsPlanned,
            boolean interrupted,
            Machine machine,
            List<VariantRecord> variants,
            List<String> notes,
            Comparing comparing,
            List<String> answer,
            List<String> warnings,
            List<Section> sections,
            SearchRecord search,
            List<ModelLimit> limits,
            SortedMap<String, String> systems,
            FigureOptions figures) {
        this(
                format,
                version,
                file,
                title,
                about,
                scenario,
                source,
                digest,
                seed,
                command,
                durationNanos,
                warmupNanos,
                trialsPlanned,
                interrupted,
                machine,
                variants,
                notes,
                comparing,
                answer,
                warnings,
                sections,
                search,
                limits,
                systems,
                figures,
                null,
                null,
                List.of());
    }

    /** Creates a record that says nothing about the model. */
    public RunRecord(
            int format,
            String version,
            String file,
            String title,
            String about,
            String scenario,
            String source,
            String digest,
            long seed,
            String command,
            long durationNanos,
            long warmupNanos,
            int trialsPlanned,
            boolean interrupted,
            Machine machine,
            List<VariantRecord> variants,
            List<String> notes,
            Comparing comparing,
            List<String> answer,
            List<String> warnings,
            List<Section> sections,
            SearchRecord search) {
        this(
                format,
                version,
                file,
                title,
                about,
                scenario,
                source,
                digest,
                seed,
                command,
                durationNanos,
                warmupNanos,
                trialsPlanned,
                interrupted,
                machine,
                variants,
                notes,
                comparing,
                answer,
                warnings,
                sections,
                search,
                List.of(),
                new TreeMap<>(),
                null);
    }

    /** Creates the record of a run that is no search. */
    public RunRecord(
            int format,
            String version,
            String file,
            String title,
            String about,
            String scenario,
            String source,
            String digest,
            long seed,
            String command,
            long durationNanos,
            long warmupNanos,
            int trialsPlanned,
            boolean interrupted,
            Machine machine,
            List<VariantRecord> variants,
            List<String> notes,
            Comparing comparing,
            List<String> answer,
            List<String> warnings,
            List<Section> sections) {
        this(
                format,
                version,
                file,
                title,
                about,
                scenario,
                source,
                digest,
                seed,
                command,
                durationNanos,
                warmupNanos,
                trialsPlanned,
                interrupted,
                machine,
                variants,
                notes,
                comparing,
                answer,
                warnings,
                sections,
                null);
    }

    /** Creates the record of a run without a chosen answer, warnings or sections. */
    public RunRecord(
            int format,
            String version,
            String file,
            String title,
            String about,
            String scenario,
            String source,
            String digest,
            long seed,
            String command,
            long durationNanos,
            long warmupNanos,
            int trialsPlanned,
            boolean interrupted,
            Machine machine,
            List<VariantRecord> variants,
            List<String> notes,
            Comparing comparing) {
        this(
                format,
                version,
                file,
                title,
                about,
                scenario,
                source,
                digest,
                seed,
                command,
                durationNanos,
                warmupNanos,
                trialsPlanned,
                interrupted,
                machine,
                variants,
                notes,
                comparing,
                List.of(),
                List.of(),
                List.of());
    }

    /** Returns the simulated time of each trial of a variant, which a sweep can change. */
    public long durationOf(VariantRecord variant) {
        return variant.durationNanos() > 0 ? variant.durationNanos() : durationNanos;
    }

    /** Creates the record of a run without notes or a comparison. */
    public RunRecord(
            int format,
            String version,
            String file,
            String title,
            String about,
            String scenario,
            String source,
            String digest,
            long seed,
            String command,
            long durationNanos,
            long warmupNanos,
            int trialsPlanned,
            boolean interrupted,
            Machine machine,
            List<VariantRecord> variants) {
        this(
                format,
                version,
                file,
                title,
                about,
                scenario,
                source,
                digest,
                seed,
                command,
                durationNanos,
                warmupNanos,
                trialsPlanned,
                interrupted,
                machine,
                variants,
                List.of(),
                null);
    }

    /** Returns this run with other variants. */
    public RunRecord withVariants(List<VariantRecord> others) {
        boolean same = others.stream().map(VariantRecord::settings).toList().equals(VariantNames.settings(this));
        return RunRecordBuilder.builder(this)
                .variants(others)
                .setup(same ? setup : setup.sweeping(others))
                .build();
    }

    /** Returns this run with further circumstances. */
    public RunRecord under(Map<Circumstance, String> more) {
        return RunRecordBuilder.builder(this).setup(setup.under(more)).build();
    }

    /** Returns this run with other names of its scenario file and in the command that repeats it. */
    public RunRecord named(String scenarioFile, String repeating) {
        return RunRecordBuilder.builder(this)
                .file(scenarioFile)
                .command(repeating)
                .build();
    }

    /** Returns this run with a comparison of its variants. */
    public RunRecord comparing(Comparing contest) {
        return RunRecordBuilder.builder(this).comparing(contest).build();
    }

    /** Returns this run marked as interrupted, with further notes on what is missing. */
    public RunRecord stopped(List<String> more) {
        return RunRecordBuilder.builder(noting(more)).interrupted(true).build();
    }

    /** Returns this run with a further warning, which is a whole sentence. */
    public RunRecord warning(String sentence) {
        List<String> all = new ArrayList<>(warnings);
        all.add(sentence);
        return RunRecordBuilder.builder(noting(List.of(sentence))).warnings(all).build();
    }

    /** Returns this run with other limits of the model, and other systems that it follows. */
    public RunRecord modelled(List<ModelLimit> otherLimits, SortedMap<String, String> otherSystems) {
        return RunRecordBuilder.builder(this)
                .limits(otherLimits)
                .systems(otherSystems)
                .build();
    }

    /** Returns this run with other sections of plug-ins. */
    public RunRecord withSections(List<Section> others) {
        return RunRecordBuilder.builder(this).sections(others).build();
    }

    /** Returns this run with the result of a search for a cure. */
    public RunRecord withCures(Cures found) {
        return RunRecordBuilder.builder(this).cures(found).build();
    }

    /** Returns this run with further notes, which are whole sentences. */
    public RunRecord noting(List<String> more) {
        List<String> all = new ArrayList<>(notes);
        all.addAll(more);
        return RunRecordBuilder.builder(this).notes(all).build();
    }
}
