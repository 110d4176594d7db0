package dev.example.library;

import java.util.function.IntSupplier;

/** Counts in a static field, with nothing that a class file of Java 1.4 could not have. */
public final class Tickets implements IntSupplier {
    private static int issued;

    @Override
    public int getAsInt() {
        return ++issued;
    }
}
