package dev.drydock.regression;

/** Decides whether a round goes on. It is asked after each turn, and several times a second during a long one. */
@FunctionalInterface
public interface RoundWatch {
    /** Lets every round run to its end. */
    RoundWatch NONE = state -> Step.GO_ON;

    Step next(RoundState state);

    /** What a round does next. */
    enum Step {
        GO_ON,
        /** Sides that have yet to take the current turn take it now, to show how long it should last. */
        START_OTHERS,
        END
    }
}
