package dev.drydock.player.scene;

import dev.drydock.protocol.Effect;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.RecordedEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Records the effects of a step, and listens to its explanations. */
final class Explained<M extends Message> extends ForwardingEffects<M> {
    private final RecordedEffects<M> recorded;
    private final List<String> sentences = new ArrayList<>();

    Explained() {
        this(new RecordedEffects<>());
    }

    private Explained(RecordedEffects<M> recorded) {
        super(recorded);
        this.recorded = recorded;
    }

    @Override
    public void explain(Supplier<String> sentence) {
        sentences.add(sentence.get());
    }

    List<Effect<M>> effects() {
        return recorded.take();
    }

    /** The explanations, each to be read after the name of the node. */
    List<String> sentences() {
        return sentences;
    }
}
