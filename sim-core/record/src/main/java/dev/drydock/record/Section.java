package dev.drydock.record;

import java.util.List;
import java.util.Objects;

/** A section of a report, as a {@link SectionProvider} describes it. */
public record Section(String name, String title, int rank, List<Block> blocks) {
    public Section {
        Objects.requireNonNull(name, "a section must have a name");
        Objects.requireNonNull(title, "a section must have a title");
        blocks = List.copyOf(blocks);
    }

    /** Asks a provider for its section of a run. */
    public static Section of(SectionProvider provider, RunRecord run) {
        return new Section(provider.name(), provider.title(), provider.rank(), provider.blocks(run));
    }
}
