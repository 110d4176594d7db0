package dev.drydock.check.model;

import java.util.List;

/** The built-in models of other objects than registers. */
public final class Specs {
    private Specs() {}

    /** Returns the models {@code mutex}, {@code queue}, {@code set}, {@code counter} and {@code multi-register}. */
    public static List<Spec<?>> builtIn() {
        return List.of(new MutexSpec(), new QueueSpec(), new SetSpec(), new CounterSpec(), new MultiRegisterSpec());
    }
}
