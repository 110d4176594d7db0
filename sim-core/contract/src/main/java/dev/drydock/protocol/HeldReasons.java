package dev.drydock.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Forwards all effects but explanations, which it collects. */
final class HeldReasons<M extends Message> extends ForwardingEffects<M> {
    private final List<Supplier<String>> reasons = new ArrayList<>();

    HeldReasons(Effects<M> effects) {
        super(effects);
    }

    @Override
    public void explain(Supplier<String> sentence) {
        reasons.add(sentence);
    }

    List<Supplier<String>> reasons() {
        return reasons;
    }
}
