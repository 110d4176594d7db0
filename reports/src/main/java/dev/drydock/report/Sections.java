package dev.drydock.report;

import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.ShortStory;
import dev.drydock.report.servers.ClientPlacesSection;
import dev.drydock.report.servers.LoadSection;
import dev.drydock.report.servers.MachinesSection;
import dev.drydock.report.servers.ServicesSection;
import dev.drydock.report.servers.WorkloadsSection;
import dev.drydock.report.theory.TheorySection;
import dev.drydock.report.why.WhySection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The sections that terminal, page and JSON render from blocks. */
final class Sections {
    /** Drydock's own. They are not stored, so that stored runs get the sections of the version that reads them. */
    private static final List<SectionProvider> OWN = List.of(
            new WhySection(),
            new SearchSection(false),
            new SearchSection(true),
            new ServicesSection(),
            new ClientPlacesSection(),
            new WorkloadsSection(),
            new MachinesSection(),
            new LoadSection(),
            new TheorySection());

    private Sections() {}

    /**
     * Returns Drydock's own and those that plug-ins have added to a run, by rank, without the empty ones and
     * the short story, which is told with the failure.
     *
     * @param run with only the variants that have at least one trial
     */
    static List<Section> of(RunRecord run) {
        return Stream.concat(OWN.stream().map(provider -> Section.of(provider, run)), run.sections().stream())
                .filter(section ->
                        !section.blocks().isEmpty() && ShortStory.of(section).isEmpty())
                .sorted(Comparator.comparingInt(Section::rank))
                .toList();
    }

    /** Returns those that a terminal shows: of a search only its own, because the others list every point. */
    static List<Section> ofTerminal(RunRecord run) {
        return run.search() == null ? of(run) : List.of(Section.of(new SearchSection(false), run));
    }
}
