package dev.drydock.engine.node.guest;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.hash.SplitMix;
import java.util.Optional;

/**
 * Presents a guest as a protocol. A step hands the live object on to the new state; a step from an older state builds
 * another object, and repeats the inputs. The guest boots in its first step, so that a start alone costs nothing.
 *
 * <p>Under a driver without {@link Hosting}, time passes only when the guest's timer fires.
 */
final class HostedProtocol<O extends Record> implements Protocol<GuestState, GuestMessage> {
    private enum Timer implements TimerName {
        WAKE
    }

    private final GuestProvider<O> provider;
    private final O options;

    HostedProtocol(GuestProvider<O> provider, O options) {
        this.provider = provider;
        this.options = options;
    }

    @Override
    public GuestState start(Start start, Effects<GuestMessage> effects) {
        effects.setTimer(Timer.WAKE, 0, options instanceof ProgramSettings ? ProgramSettings.BOOT_SPREAD_NANOS : 0);
        return new GuestState(start);
    }

    @Override
    public GuestState step(GuestState state, Input<GuestMessage> input, Effects<GuestMessage> effects) {
        Optional<Hosting> hosting = effects.hosting();
        GuestState next = new GuestState(state, input, moment(state, input, hosting));
        if (state.before == null) {
            next.seed = hosting.map(Hosting::seed)
                    .orElse(SplitMix.mix(state.start.self().number()));
            next.bootedAt = hosting.map(Hosting::steadyNanos).orElse(0L);
        }
        next.live = state.live == null || state.live.isClosed() ? rebuilt(state, next.seed, hosting) : state.live;
        state.live = null;
        state.effects = null;
        next.effects = new StepEffects(effects);
        // A library's flush blocks all that it does later, not only the rest of the step.
        effects.awaitPersisted();
        state.unfinished = next;
        next.due = next.live.step(input, next.moment, next.effects);
        state.unfinished = null;
        if (next.due == Tasks.NEVER) {
            effects.cancelTimer(Timer.WAKE);
        } else if (next.due != state.due || input instanceof Input.Timeout) {
            long wait = next.due - next.moment.sinceBoot();
            effects.setTimer(Timer.WAKE, wait, wait);
        }
        return next;
    }

    private static Moment moment(GuestState state, Input<GuestMessage> input, Optional<Hosting> hosting) {
        if (state.before == null) {
            return new Moment(0, hosting.map(Hosting::clockNanos).orElse(0L));
        }
        long last = state.moment.sinceBoot();
        // A timer may fire early by rounding, or because a script says so.
        long least = input instanceof Input.Timeout && state.due != Tasks.NEVER ? state.due : last;
        if (hosting.isEmpty()) {
            return new Moment(least, state.moment.clock() + least - last);
        }
        long measured = hosting.get().steadyNanos() - state.bootedAt;
        long now = Math.max(least, measured);
        return new Moment(now, hosting.get().clockNanos() + now - measured);
    }

    private LiveGuest rebuilt(GuestState state, long seed, Optional<Hosting> hosting) {
        LiveGuest live =
                new LiveGuest(state.start, seed, host -> provider.boot(options, state.start, host), provider::bytes);
        hosting.ifPresent(driver -> driver.whenStopped(live::close));
        for (GuestState step : state.steps()) {
            live.step(step.input, step.moment, new RecordedEffects<>());
        }
        return live;
    }
}
