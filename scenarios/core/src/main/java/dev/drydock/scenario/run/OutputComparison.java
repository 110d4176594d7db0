package dev.drydock.scenario.run;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.sim.trace.GuestOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Keeps the messages and replies of guests in one run of a trial, and finds the first that differs in another. */
final class OutputComparison {
    /** Of a longer text only the hash and this much are kept. */
    private static final int KEPT = 1_000;

    private static final int SHOWN = 70;
    private static final long SECOND = 1_000_000_000;

    /** How much is shown of what two texts have in common before they differ. */
    private static final int BEFORE = 30;

    private record Output(GuestOutput start, int hash) {
        static Output of(GuestOutput whole) {
            String text = whole.content();
            return new Output(
                    new GuestOutput(
                            whole.nanos(),
                            whole.early(),
                            whole.node(),
                            whole.to(),
                            text.substring(0, Math.min(KEPT, text.length()))),
                    text.hashCode());
        }
    }

    private final List<Output> first = new ArrayList<>();
    private int matched;
    private boolean onlyBeginning;

    /** Null while the runs agree. */
    private String difference;

    /** Adds the next output of the first run. */
    void keep(GuestOutput output) {
        first.add(Output.of(output));
    }

    /**
     * Forgets all but the beginning of the first run: whole seconds, at least as many as given, with at least this many outputs.
     *
     * @return the seconds that are kept; empty if they hold all outputs
     */
    OptionalLong keepBeginning(long leastSeconds, int leastOutputs) {
        long seconds = leastSeconds;
        for (int i = 0; i < first.size(); i++) {
            GuestOutput output = first.get(i).start();
            long second = output.early() ? 0 : output.nanos() / SECOND;
            if (second >= seconds && i >= leastOutputs) {
                // The first output after them stays, to show that the second run has no further one before it.
                first.subList(i + 1, first.size()).clear();
                onlyBeginning = true;
                return OptionalLong.of(seconds);
            }
            seconds = Math.max(seconds, second + 1);
        }
        return OptionalLong.empty();
    }

    /** Returns true once the second run has repeated all that {@link #keepBeginning} kept. */
    boolean hasRepeatedBeginning() {
        return onlyBeginning && matched == first.size();
    }

    int matched() {
        return matched;
    }

    /** Compares the next output of the second run. */
    void compare(GuestOutput output) {
        if (difference != null || hasRepeatedBeginning()) {
            return;
        }
        if (matched == first.size()) {
            difference = in(output) + ": the first run did not send it";
        } else if (first.get(matched).equals(Output.of(output))) {
            matched++;
        } else {
            GuestOutput was = first.get(matched).start();
            difference = in(was) + ": " + contrast(was, Output.of(output).start());
        }
    }

    /** Returns true once the second run has sent something else than the first. */
    boolean differs() {
        return difference != null;
    }

    /** Names the first output that differed, after the second run; a colon separates it from how it did. */
    Optional<String> difference() {
        return difference == null && matched < first.size()
                ? Optional.of(in(first.get(matched).start()) + ": the second run did not send it")
                : Optional.ofNullable(difference);
    }

    private String in(GuestOutput output) {
        return "message " + CountText.grouped(matched + 1L) + ", " + route(output);
    }

    private static String route(GuestOutput output) {
        String time = TimeText.seconds(output.nanos(), 3);
        return "from " + output.node() + " to " + output.to()
                + (output.early() ? ", " + time + " after the nodes started" : " at " + time);
    }

    private static String contrast(GuestOutput was, GuestOutput is) {
        String one = was.content();
        String other = is.content();
        if (!was.node().equals(is.node()) || !was.to().equals(is.to())) {
            return "it was '" + part(one, 0) + "', but the second run sent '" + part(other, 0) + "' " + route(is);
        } else if (was.nanos() != is.nanos() || was.early() != is.early()) {
            return "it was sent at " + TimeText.seconds(was.nanos(), 9) + ", and then at "
                    + TimeText.seconds(is.nanos(), 9);
        } else if (one.equals(other)) {
            return "the two differ after their first " + CountText.grouped(KEPT) + " characters";
        }
        int same = 0;
        while (same < Math.min(one.length(), other.length()) && one.charAt(same) == other.charAt(same)) {
            same++;
        }
        int from = same < SHOWN - BEFORE ? 0 : same - BEFORE;
        return "it was '" + part(one, from) + "', and then '" + part(other, from) + "'";
    }

    private static String part(String text, int from) {
        return (from == 0 ? "" : "...") + ShortText.start(text.substring(from), SHOWN);
    }
}
