package dev.drydock.regression.profile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Settings that make the JVM of a measured process write a Java Flight Recorder recording when it ends. */
enum FlightRecorder {
    /**
     * Samples of time. The user's methods are not inlined: within a compiled method that contains several inlined ones,
     * the JVM cannot attribute samples reliably. Calls cost a little time, equally on both sides.
     */
    SEPARATE_METHODS("""
              <event name="jdk.ExecutionSample">
                <setting name="enabled">true</setting>
                <setting name="period">1 ms</setting>
              </event>
              <event name="jdk.NativeMethodSample">
                <setting name="enabled">true</setting>
                <setting name="period">1 ms</setting>
              </event>
            """),
    /** Samples of time with normal inlining, because inlining itself may have changed. */
    TIME(SEPARATE_METHODS.events),
    /**
     * Samples of memory allocation. Java 16 and later sample allocations; before that, each new thread-local buffer
     * counts as one.
     */
    BYTES("""
              <event name="jdk.ObjectAllocationSample">
                <setting name="enabled">true</setting>
                <setting name="throttle">2000/s</setting>
                <setting name="stackTrace">true</setting>
              </event>
              <event name="jdk.ObjectAllocationInNewTLAB">
                <setting name="enabled">true</setting>
                <setting name="stackTrace">true</setting>
              </event>
              <event name="jdk.ObjectAllocationOutsideTLAB">
                <setting name="enabled">true</setting>
                <setting name="stackTrace">true</setting>
              </event>
            """);

    static final int STACK_DEPTH = 256;

    private final String events;

    FlightRecorder(String events) {
        this.events = events;
    }

    /**
     * Returns additional options for a JVM.
     *
     * @param recording the file to write; the settings are written to another file next to it
     */
    List<String> options(KnownCode known, Path recording) throws IOException {
        Path settings = recording.resolveSibling(recording.getFileName() + ".jfc");
        Files.writeString(
                settings,
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<configuration version=\"2.0\">\n" + events
                        + "</configuration>\n");
        List<String> options = new ArrayList<>(List.of(
                // Without these two, time is attributed to the nearest line where the JVM can stop a thread.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:+DebugNonSafepoints",
                "-XX:FlightRecorderOptions=stackdepth=" + STACK_DEPTH,
                "-XX:StartFlightRecording=dumponexit=true,settings=" + settings + ",filename=" + recording,
                "-Xlog:jfr*=off"));
        if (this == SEPARATE_METHODS) {
            options.add("-XX:CompileCommand=quiet");
            known.classPatterns().forEach(classes -> options.add("-XX:CompileCommand=dontinline," + classes + "::*"));
        }
        return options;
    }
}
