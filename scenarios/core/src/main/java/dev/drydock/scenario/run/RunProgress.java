package dev.drydock.scenario.run;

/** Receives the progress of a run. Called from several threads, but one at a time. */
public interface RunProgress {

    /** Ignores the progress. */
    RunProgress SILENT = (done, all) -> {};

    /** Called after each trial. */
    void done(int done, int all);
}
