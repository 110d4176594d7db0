package dev.drydock.cli.terminal;

/** A command that stops immediately on Ctrl-C or SIGTERM, because partial results are useless. */
public interface StopsImmediately {
    /** Sentence to print in that case. */
    String stopMessage();
}
