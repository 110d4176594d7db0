package dev.drydock.regression.profile;

import java.time.Instant;
import java.util.List;

/**
 * Activity of a thread at one moment.
 *
 * @param frames its stack, the innermost method first
 * @param weight relative to other samples: time, or the bytes allocated since the previous one
 * @param allocated class of the allocated object; empty in a sample of time
 */
record Sample(Instant at, List<Frame> frames, double weight, String allocated) {
    Sample {
        frames = List.copyOf(frames);
    }

    /** Returns true if it may be in the loop around a benchmark. A stack that was cut has lost its outer frames. */
    boolean isInLoop() {
        return frames.size() >= FlightRecorder.STACK_DEPTH || frames.stream().anyMatch(Frame::isJmhLoop);
    }

    /** Returns true if the loop has called a fixture, whose cost is no part of the result. */
    boolean isInFixture() {
        List<Frame> calls = frames.reversed().stream()
                .dropWhile(frame -> !frame.isJmhLoop())
                .filter(frame -> frame.isJmhLoop() || !(frame.isJmh() || frame.isTurns() || frame.isJdk()))
                .limit(2)
                .toList();
        return calls.size() == 2 && !calls.getFirst().isLoopOf(calls.getLast());
    }

    /** Returns true if its thread belongs neither to JMH, nor to Drydock or the recorder. */
    boolean isInOtherThread() {
        return !frames.isEmpty()
                && frames.stream()
                        .noneMatch(frame ->
                                frame.isJmh() || frame.isTurns() || frame.type().startsWith("jdk.jfr."));
    }
}
