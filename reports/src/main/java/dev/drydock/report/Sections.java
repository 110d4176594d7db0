package dev.drydock.report;

import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.ShortStory;
import dev.drydock.record.VariantNames;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.block.PageSection;
import dev.drydock.report.block.SectionJson;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.servers.ClientPlacesSection;
import dev.drydock.report.servers.LoadSection;
import dev.drydock.report.servers.MachinesSection;
import dev.drydock.report.servers.MeasuredSection;
import dev.drydock.report.servers.ServicesSection;
import dev.drydock.report.servers.ShardsSection;
import dev.drydock.report.servers.UtilisationSection;
import dev.drydock.report.servers.WorkloadsSection;
import dev.drydock.report.sweep.AxisLabels;
import dev.drydock.report.sweep.PeakSection;
import dev.drydock.report.theory.TheorySection;
import dev.drydock.report.why.WhySection;
import dev.drydock.verdict.LoadCurves;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sections that terminal, page and JSON render from blocks. */
final class Sections {

    /** Drydock's own, apart from Why. They are not stored, so that stored runs get the sections of the version that reads them. */
    private static final List<SectionProvider> OWN = List.of(
            new MeasuredSection(),
            new SearchSection(false),
            new SearchSection(true),
            new PeakSection(),
            new UtilisationSection(),
            new ServicesSection(),
            new ClientPlacesSection(),
            new WorkloadsSection(),
            new ShardsSection(),
            new MachinesSection(),
            new LoadSection(),
            new TheorySection());

    /** Names of the sections that few people read. */
    private static final List<String> FOLDED = List.of("theory", "machines", "search-points");

    /** A section of a page, and its place among the others. */
    record Ranked(int rank, DomContent content) {}

    private Sections() {}

    /** Returns those that a terminal shows: of a search only its own and the findings, because the others list every point. */
    static List<Section> ofTerminal(RunRecord run, List<String> findings) {
        WhySection why = new WhySection(findings);
        return run.search() == null
                ? of(Stream.concat(Stream.of(why), OWN.stream()), run)
                : Stream.of(new MeasuredSection(), new SearchSection(false), why)
                        .map(each -> Section.of(each, run))
                        .filter(section -> !section.blocks().isEmpty())
                        .toList();
    }

    /** Returns those of a page. */
    static List<Ranked> ofPage(RunRecord run, List<String> findings) {
        WhySection why = new WhySection(findings);
        BlockHtml html = html(run);
        List<Ranked> all = new ArrayList<>();
        why.html(run, html).ifPresent(content -> all.add(new Ranked(why.rank(), content)));
        for (Section section : of(OWN.stream(), run)) {
            Optional<PageSection> special = OWN.stream()
                    .filter(own -> own instanceof PageSection && own.name().equals(section.name()))
                    .map(PageSection.class::cast)
                    .findFirst();
            DomContent content =
                    special.map(own -> own.html(run, section, html)).orElseGet(() -> html.of(section));
            all.add(new Ranked(
                    special.map(own -> own.rankOnPage(run)).orElse(section.rank()),
                    FOLDED.contains(section.name()) ? PageFrame.folded(content) : content));
        }
        return all;
    }

    /** Returns a renderer that names variants and load curves as the charts do. */
    static BlockHtml html(RunRecord run) {
        Labels labels = new Labels(run);
        Map<String, String> names = new HashMap<>();
        Iterator<String> inCharts = labels.variants().iterator();
        VariantNames.labels(run).forEach(name -> names.put(name, inCharts.next()));
        // A single value is clear below its key.
        LoadCurves.of(run)
                .map(LoadCurves::axis)
                .filter(axis -> axis.rest().size() > 1)
                .ifPresent(axis -> {
                    AxisLabels brief = new AxisLabels(axis);
                    names.put(brief.lineHeading(run), "variant");
                    axis.lines()
                            .forEach(line ->
                                    names.put(brief.lineName(line.variants().getFirst()), labels.of(line.settings())));
                });
        return new BlockHtml(names);
    }

    /** Returns those of JSON. */
    static List<SectionJson> ofJson(RunRecord run) {
        return of(OWN.stream().map(own -> own instanceof SearchSection search ? search.forJson() : own), run).stream()
                .map(SectionJson::of)
                .toList();
    }

    /**
     * Returns some of Drydock's own and those that plug-ins have added to a run, by rank, without the empty ones and
     * the short story, which is shown with the failure.
     *
     * @param run with only the variants that have at least one trial
     */
    private static List<Section> of(Stream<SectionProvider> own, RunRecord run) {
        return Stream.concat(own.map(provider -> Section.of(provider, run)), run.sections().stream())
                .filter(section ->
                        !section.blocks().isEmpty() && ShortStory.of(section).isEmpty())
                .sorted(Comparator.comparingInt(Section::rank))
                .toList();
    }
}
