package dev.drydock.program.supervisor;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What Linux says about a traced thread in {@code /proc}. */
final class ProcFiles {
    private static final Pattern EVENT_ID = Pattern.compile("eventfd-id: (\\d+)");

    /** Sets of signals, with bit 0 for signal 1. */
    record SignalSets(long pending, long blocked, long ignored, long caught) {}

    private ProcFiles() {}

    static SignalSets signals(int tid) {
        String status = read(tid, "status");
        return new SignalSets(
                set(status, "SigPnd") | set(status, "ShdPnd"),
                set(status, "SigBlk"),
                set(status, "SigIgn"),
                set(status, "SigCgt"));
    }

    /** True if it has been sent {@code SIGKILL}, or has died of it. */
    static boolean isDying(int tid) {
        String status = read(tid, "status");
        return !status.contains("\nState:\tt") || (set(status, "ShdPnd") & Signals.bit(Signals.SIGKILL)) != 0;
    }

    /** True if an address lies in memory that is mapped as shared. */
    static boolean isShared(int tid, long address) {
        Matcher range = Pattern.compile("(?m)^(\\w+)-(\\w+) ...s").matcher(read(tid, "maps"));
        return range.results()
                .anyMatch(r -> Long.parseUnsignedLong(r.group(1), 16) <= address
                        && address < Long.parseUnsignedLong(r.group(2), 16));
    }

    /** Returns the id of an {@code eventfd}, which is unique while it is open; empty for any other descriptor. */
    static Optional<Integer> eventId(int tid, int descriptor) {
        Matcher id = EVENT_ID.matcher(read(tid, "fdinfo/" + descriptor));
        return id.find() ? Optional.of(Integer.valueOf(id.group(1))) : Optional.empty();
    }

    static IntStream descriptors(int tid) {
        String[] names = new File("/proc/" + tid + "/fd").list();
        return names == null ? IntStream.empty() : Arrays.stream(names).mapToInt(Integer::parseInt);
    }

    static boolean isAsleep(int tid) {
        return read(tid, "status").contains("\nState:\tS");
    }

    static Optional<Long> currentCall(int tid) {
        Matcher number = Pattern.compile("\\d+").matcher(read(tid, "syscall"));
        return number.lookingAt() ? Optional.of(Long.valueOf(number.group())) : Optional.empty();
    }

    private static long set(String status, String name) {
        int at = status.indexOf("\n" + name + ":\t");
        int from = at + name.length() + 3;
        return at < 0 ? 0 : Long.parseUnsignedLong(status, from, from + 16, 16);
    }

    /** Returns nothing if the thread is gone. Unlike a channel, the stream also serves a thread that is interrupted. */
    private static String read(int tid, String file) {
        try (InputStream in = new FileInputStream("/proc/" + tid + "/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}
