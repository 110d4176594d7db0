package dev.drydock.manifest.compose;

import dev.drydock.manifest.CheckCommand;
import dev.drydock.manifest.Concern;
import dev.drydock.sim.container.HealthCheck;
import java.util.List;
import java.util.Optional;

/** Reads {@code healthcheck}. Values that are missing or 0 are Docker's defaults. */
final class HealthReader {
    private HealthReader() {}

    /** Returns the check; empty if there is none, it is disabled, or its test is defined in the image. */
    static Optional<HealthCheck> read(Part check) {
        List<Part> test = check.at("test").elements();
        boolean none = test.isEmpty() || test.get(0).text().orElse("").strip().equals("NONE");
        if (none || check.at("disable").truth(false)) {
            return Optional.empty();
        }
        HealthCheck usual = HealthCheck.DOCKER;
        return Optional.of(new HealthCheck(
                0,
                time(check, "interval", usual.intervalNanos()),
                time(check, "timeout", usual.timeoutNanos()),
                retries(check.at("retries"), usual.retries()),
                usual.successes(),
                check.at("start_period").duration().orElse(0),
                time(check, "start_interval", usual.startIntervalNanos()),
                CheckCommand.asksTheServer(command(test)),
                true));
    }

    /** Returns the words of a test without the one that says how to run them. */
    private static List<String> command(List<Part> test) {
        List<String> words = test.stream().flatMap(word -> word.text().stream()).toList();
        return !words.isEmpty() && words.getFirst().matches("CMD(-SHELL)?") ? words.subList(1, words.size()) : words;
    }

    /** Reports settings of a check whose test is unknown. */
    static void reportUnknownTest(Part check) {
        boolean disabled = check.at("disable").truth(false);
        if (check.isThere() && !disabled && check.at("test").elements().isEmpty()) {
            check.warn(
                    "there is no test, so the one of the image is used, which is unknown: no health check is modelled",
                    Concern.TIMING);
        }
    }

    private static long time(Part check, String key, long usual) {
        long nanos = check.at(key).duration().orElse(0);
        return nanos > 0 ? nanos : usual;
    }

    private static int retries(Part part, int usual) {
        int retries = part.whole(0, 1_000_000, 0);
        return retries > 0 ? retries : usual;
    }
}
