package dev.drydock.player.tape;

import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Start;
import java.util.List;

/** What a node that is down would have and do if it started now, which shows what its disk holds. */
public record Restart<S, M extends Message>(S state, List<Effect<M>> effects) {

    /** Starts a node apart from its group; throws whatever its protocol throws. */
    public static <S, M extends Message> Restart<S, M> of(Protocol<S, M> protocol, Start start) {
        RecordedEffects<M> effects = new RecordedEffects<>();
        S state = protocol.start(start, effects);
        return new Restart<>(state, effects.take());
    }
}
