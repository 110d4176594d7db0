package dev.drydock.regression.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    /** Keeps what a benchmark's turns measure: the time of JMH's loop, and the bytes of all threads without those of fixtures. */
    Recording insideJmh() {
        return new Recording(
                time.stream().filter(Sample::isInLoop).toList(),
                bytes.stream()
                        .filter(sample -> sample.isInLoop() ? !sample.isInFixture() : sample.isInOtherThread())
                        .toList());
    }

    /** Returns true if a thread is only waiting for the network in native code, which uses no processor time. */
    private static boolean isWaiting(Sample sample) {
        return !sample.frames().isEmpty()
                && sample.frames()
                        .getFirst()
                        .type()
                        .matches("sun\\.nio\\.(ch|fs)\\..*|java\\.net\\..*|java\\.lang\\.Process.*");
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
