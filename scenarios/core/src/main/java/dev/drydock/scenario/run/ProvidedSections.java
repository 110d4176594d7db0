package dev.drydock.scenario.run;

import dev.drydock.record.Block;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.SectionProvider;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Adds the sections of plug-ins to the record of a run. One that fails costs a warning, not the run. */
final class ProvidedSections {
    /** Max number of blocks, cells, bars and points in a section. */
    private static final long MAX_SIZE = 200_000;

    private ProvidedSections() {}

    static RunRecord added(RunRecord run, Collection<SectionProvider> providers) {
        if (providers.isEmpty() || Variants.trialsDone(run) == 0) {
            return run;
        }
        RunRecord begun = Variants.begun(run);
        RunRecord warned = run;
        List<Section> sections = new ArrayList<>();
        for (SectionProvider provider : providers) {
            try {
                Section section = checked(Section.of(provider, begun));
                if (!section.blocks().isEmpty()) {
                    sections.add(section);
                }
            } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
                warned = warned.warning("The report lacks the section " + provider.name() + ", because "
                        + provider.getClass().getName() + " failed" + place(e, provider) + ": " + e);
            }
        }
        return warned.withSections(sections);
    }

    /** Names the line of the plug-in at which it failed, if the stack trace has one. */
    private static String place(Throwable problem, SectionProvider provider) {
        for (StackTraceElement frame : problem.getStackTrace()) {
            if (frame.getClassName().startsWith(provider.getClass().getName()) && frame.getLineNumber() > 0) {
                return " at line " + frame.getLineNumber();
            }
        }
        return "";
    }

    private static Section checked(Section section) {
        long size = size(section.blocks());
        if (size > MAX_SIZE) {
            throw new IllegalArgumentException("a section must have at most " + Quantities.count(MAX_SIZE)
                    + " blocks, cells and points, not " + Quantities.count(size) + "; summarise them");
        }
        return section;
    }

    private static long size(List<Block> blocks) {
        return blocks.size()
                + blocks.stream().mapToLong(ProvidedSections::content).sum();
    }

    private static long content(Block block) {
        return switch (block) {
            case Block.Table table ->
                table.rows().stream()
                        .flatMap(List::stream)
                        .mapToLong(cell -> 1L + cell.bars().size())
                        .sum();
            case Block.Figure figure ->
                figure.curves().stream()
                        .mapToLong(curve -> curve.points().size())
                        .sum();
            case Block.Item item -> size(item.blocks());
            case Block.More more -> size(more.blocks());
            default -> 0;
        };
    }
}
