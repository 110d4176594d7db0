package dev.drydock.scenario.cure;

import java.util.List;

/** How a change deals with a failure, the best first. */
public enum Approach {
    /** It removes the mechanism of a main cause. */
    REMOVES,
    /** It changes the setting or limit that a main cause names. */
    CORRECTS,
    TUNES,
    /** No configuration has it: the program must change. */
    REWRITES;

    boolean undoes() {
        return this == REMOVES || this == CORRECTS;
    }

    /** Returns this, unless some of these arguments for {@code --set} need a rewrite. */
    Approach with(List<String> set) {
        return set.stream().anyMatch(each -> each.matches("[^=]*\\.(holdsCore|callOrder|fanOut\\.cancel)=.*"))
                ? REWRITES
                : this;
    }
}
