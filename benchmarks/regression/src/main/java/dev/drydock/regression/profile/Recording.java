package dev.drydock.regression.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import jdk.jfr.consumer.RecordedClass;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;

/**
 * Samples from a Java Flight Recorder recording, in chronological order.
 *
 * @param time samples of busy threads
 * @param bytes samples of allocations
 */
record Recording(List<Sample> time, List<Sample> bytes) {
    /** With fewer samples in the loop, it is not known when it ran. */
    private static final int ENOUGH_FOR_TIMING = 30;

    private static final Pattern WAITS = Pattern.compile(
            "sun\\.nio\\.ch\\.(?!\\w*FileDispatcher\\w*\\.(?!force|lock)).*|sun\\.nio\\.fs\\.\\w*Watch.*|java\\.net\\..*|java\\.lang\\.Process.*");

    Recording {
        time = sorted(time);
        bytes = sorted(bytes);
    }

    private static List<Sample> sorted(List<Sample> samples) {
        return samples.stream().sorted(Comparator.comparing(Sample::at)).toList();
    }

    /** Reads a file written by a JVM, which may be older than this one. */
    static Recording read(Path file) throws IOException {
        List<Sample> time = new ArrayList<>();
        List<Sample> bytes = new ArrayList<>();
        List<Sample> buffers = new ArrayList<>();
        try (RecordingFile recording = new RecordingFile(file)) {
            while (recording.hasMoreEvents()) {
                RecordedEvent event = recording.readEvent();
                switch (event.getEventType().getName()) {
                    case "jdk.ExecutionSample" -> time.add(sample(event, 1, ""));
                    case "jdk.NativeMethodSample" -> {
                        Sample sample = sample(event, 1, "");
                        if (!isWaiting(sample)) {
                            time.add(sample);
                        }
                    }
                    case "jdk.ObjectAllocationSample" -> bytes.add(allocation(event, "weight"));
                    case "jdk.ObjectAllocationInNewTLAB" -> buffers.add(allocation(event, "tlabSize"));
                    case "jdk.ObjectAllocationOutsideTLAB" -> buffers.add(allocation(event, "allocationSize"));
                    default -> {}
                }
            }
        }
        return new Recording(time, bytes.isEmpty() ? buffers : bytes);
    }

    /**
     * Keeps what a benchmark's turns measure: the time of JMH's loop, and the bytes of all threads while it runs, without those of
     * fixtures.
     */
    Recording insideJmh() {
        boolean timed = bytes.stream().filter(Sample::isInLoop).count() >= ENOUGH_FOR_TIMING;
        List<Sample> fromFirst =
                bytes.stream().dropWhile(sample -> !sample.isInLoop()).toList();
        return new Recording(
                time.stream().filter(Sample::isInLoop).toList(),
                fromFirst.reversed().stream()
                        .dropWhile(sample -> !sample.isInLoop())
                        .filter(sample -> sample.isInLoop() ? !sample.isInFixture() : timed && sample.isInOtherThread())
                        .toList()
                        .reversed());
    }

    /** Returns true if a thread is only waiting in native code, which uses no processor time. Reading and writing files does. */
    private static boolean isWaiting(Sample sample) {
        return sample.frames().stream()
                .limit(1)
                .map(frame -> frame.type() + "." + frame.method())
                .anyMatch(call -> WAITS.matcher(call).matches());
    }

    private static Sample allocation(RecordedEvent event, String size) {
        RecordedClass type = event.getClass("objectClass");
        return sample(event, event.getLong(size), type == null ? "" : type.getName());
    }

    private static Sample sample(RecordedEvent event, long weight, String allocated) {
        List<Frame> frames = event.getStackTrace() == null
                ? List.of()
                : event.getStackTrace().getFrames().stream()
                        .filter(RecordedFrame::isJavaFrame)
                        .map(frame -> frame(frame.getMethod()))
                        .toList();
        return new Sample(event.getStartTime(), frames, (double) weight, allocated);
    }

    private static Frame frame(RecordedMethod method) {
        return new Frame(method.getType().getName(), method.getName());
    }
}
