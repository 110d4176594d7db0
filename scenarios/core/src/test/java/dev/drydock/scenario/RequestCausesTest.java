package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For each cause of a service's requests, a scenario in which it is the largest, and in which the key that it names
 * removes most of it. The scenarios are in {@code request-causes.txt}.
 */
@Tag("simulation")
class RequestCausesTest {
    private static final Pattern CHOICE = Pattern.compile("<([^<>|]*)\\|([^<>|]*)>");

    /**
     * One scenario.
     *
     * @param about a {@link Fate}, or TIME for the slowest percent
     * @param words a part of the reason
     */
    record Case(String about, String name, String key, String words, String text) {
        static Case parse(String paragraph) {
            String[] lines = paragraph.split("\n", 2);
            String[] head = lines[0].split(" ", 4);
            return new Case(head[0], head[1], head[2], head[3], lines[1]);
        }

        TrialRecord trial(boolean cured) {
            String chosen =
                    CHOICE.matcher(text).replaceAll(each -> Matcher.quoteReplacement(each.group(cured ? 2 : 1)));
            return InlineTrials.trial(chosen);
        }

        /** Returns the causes of the service api, the largest first. */
        List<Size> sizes(TrialRecord trial) {
            Stream<Size> sizes = about.equals("TIME")
                    ? trial.times().stream()
                            .filter(spent -> spent.of().owner().equals("api"))
                            .map(TimeSpent::parts)
                            .flatMap(List::stream)
                            .map(part -> new Size(part.cause(), part.slowestNanos()))
                    : trial.causes().stream()
                            .filter(count -> count.of().owner().equals("api")
                                    && count.of().noun().equals("request")
                                    && count.fate() == Fate.valueOf(about))
                            .map((CauseCount count) -> new Size(count.cause(), (double) count.count()));
            return sizes.sorted(Comparator.comparingDouble(size -> -size.amount))
                    .toList();
        }

        @Override
        public String toString() {
            return about + " " + name + " " + key;
        }
    }

    record Size(Cause cause, double amount) {}

    static Stream<Case> cases() throws IOException {
        try (InputStream in = RequestCausesTest.class.getResourceAsStream("request-causes.txt")) {
            return Arrays.stream(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
                    .filter(paragraph -> !paragraph.startsWith("#"))
                    .map(Case::parse);
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theCauseIsTheLargestAndItsKeyRemovesIt(Case example) {
        List<Size> sick = example.sizes(example.trial(false));

        assertThat(sick).as("%s", example).isNotEmpty();
        Cause largest = sick.getFirst().cause();
        assertThat(largest.name() + " " + largest.key()).as("%s", sick).isEqualTo(example.name + " " + example.key);
        assertThat(largest.reason()).contains(example.words);
        assertThat(largest.title()).hasSizeLessThanOrEqualTo(44);
        List<Size> cured = example.sizes(example.trial(true));
        assertThat(cured)
                .as("%s, cured of %s", example, sick.getFirst())
                .noneMatch(size -> size.cause.name().equals(example.name) && size.amount > sick.getFirst().amount / 2);
    }
}
