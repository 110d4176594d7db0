package dev.drydock.bench.search;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Explorer;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import java.util.Locale;

/**
 * Times one complete search, and prints its states, its seconds and the bytes for each state that is only remembered.
 * Arguments: a protocol, and bounds such as {@code members=9} or {@code slow_disks}.
 */
public final class SearchSpeed {
    private SearchSpeed() {}

    /** Fails unless the search passes. */
    public static void main(String[] arguments) {
        ProtocolProvider<?, ?, ?> provider = Protocols.builtIn().withExamples().get(arguments[0]);
        SearchBounds bounds = provider.searchBounds();
        for (int place = 1; place < arguments.length; place++) {
            String[] parts = arguments[place].toUpperCase(Locale.ROOT).split("=", 2);
            bounds = parts.length == 1
                    ? bounds.with(Switch.valueOf(parts[0]), true)
                    : bounds.with(Bound.valueOf(parts[0]), Integer.parseInt(parts[1]));
        }
        long began = System.nanoTime();
        Exploration result = Explorer.of(provider).with(bounds).run();
        double seconds = (System.nanoTime() - began) / 1e9;
        if (result.status() != Verdict.Status.HELD) {
            throw new IllegalStateException("the search must pass, but ended with " + result.end());
        }
        long states = result.progress().states();
        System.out.println(states + " " + seconds + " " + (double) result.rememberedBytes() / states);
    }
}
