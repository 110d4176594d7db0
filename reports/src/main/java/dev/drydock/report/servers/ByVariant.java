package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Repeats the blocks about one variant for each variant of a sweep. */
final class ByVariant {
    private static final int MAX_VARIANTS = 12;

    private ByVariant() {}

    /** Returns the blocks of the only variant, or else those of each below its name, which a terminal leaves out. */
    static List<Block> of(RunRecord run, Function<VariantRecord, List<Block>> blocks) {
        if (run.variants().size() == 1) {
            return blocks.apply(run.variants().getFirst());
        }
        List<String> labels = VariantNames.labels(run);
        List<Block> all = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_VARIANTS, labels.size()); i++) {
            List<Block> own = blocks.apply(run.variants().get(i));
            if (!own.isEmpty()) {
                all.add(new Block.Heading(labels.get(i)));
                all.addAll(own);
            }
        }
        if (!all.isEmpty() && labels.size() > MAX_VARIANTS) {
            all.add(new Block.Note("These are the first " + MAX_VARIANTS + " of " + labels.size() + " variants."));
        }
        return all.isEmpty() ? List.of() : List.of(new Block.More(all));
    }
}
