package dev.drydock.course.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.SearchBounds;
import dev.drydock.scenario.text.Mistakes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PointsTest {
    private static final String FILE = """
            title: Lab
            protocol: mine
            sources: [Mine.java]
            providers: [MineProvider]
            options: [a=1, b=1]
            parts:
              - title: First
                options: [b=2]
                checks:
                  - { name: One, points: 0.1, rule: R, contract: Recovers }
                  - { name: Two, points: 0.2, rule: R, needs: [One], options: [a=3], search: { crashes: any, slowDisks: true } }
              - title: Second
                optional: true
                checks:
                  - { name: 'A leader''s "log": what next?', points: 1, rule: R, needs: [Two], random: { schedules: 5 } }
            """;

    @TempDir
    private Path folder;

    private Points read(String text) throws IOException {
        return Points.read(Files.writeString(folder.resolve(Points.FILE), text));
    }

    @Test
    void checksAreNumberedAndInheritOptions() throws IOException {
        List<Check> checks = read(FILE).checks();
        assertThat(checks)
                .extracting(Check::stem)
                .containsExactly("1.1-one", "1.2-two", "2.1-a-leader-s-log-what-next");
        assertThat(checks)
                .extracting(Check::options)
                .containsExactly(List.of("a=1", "b=2"), List.of("a=3", "b=2"), List.of("a=1", "b=1"));
        assertThat(checks.get(0).points().add(checks.get(1).points())).hasToString("0.3");
        Method.Complete search =
                ((Method.Searches) checks.get(1).method()).complete().getFirst();
        assertThat(search.bounds().apply(SearchBounds.DEFAULTS))
                .isEqualTo(SearchBounds.DEFAULTS
                        .with(SearchBounds.Bound.CRASHES, SearchBounds.ANY)
                        .with(SearchBounds.Switch.SLOW_DISKS, true));
    }

    @Test
    void aChosenCheckBringsAllThatItNeeds() throws IOException {
        Points points = read(FILE);
        assertThat(points.named(List.of("second", "1.1")))
                .extracting(Check::number)
                .containsExactly("1.1", "2.1");
        assertThat(points.named(List.of("second, 1.1"))).isEqualTo(points.named(List.of("1.1", "2.1")));
        assertThat(points.withNeeds(points.named(List.of("2")))).isEqualTo(points.checks());
        assertThatThrownBy(() -> points.named(List.of("1.1,9"))).hasMessageEndingWith("from 1.1 to 2.1");
    }

    @Test
    void aDanglingNeedIsReportedTogetherWithOtherErrors() {
        assertThatThrownBy(() -> read(FILE.replace("[One]", "[Gone]").replace("0.1", "-1")))
                .isInstanceOfSatisfying(
                        Mistakes.class,
                        mistakes ->
                                assertThat(mistakes.text()).contains("must be at least 0", "there is no check 'Gone'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            needs: [One]       | needs: [Onee]                 | 11 | there is no check 'Onee'; did you mean 'One'?
            needs: [One]       | needs: [Two]                  | 11 | must name earlier checks
            name: Two          | name: One                     | 11 | an earlier check has this name
            points: 0.1        | points: -1                    | 10 | must be at least 0
            contract: Recovers | laws: []                      | 10 | a check needs one of scenario
            contract: Recovers | scenario: no.yaml             | 10 | there is no file 'no.yaml'
            contract: Recovers | script: points.yaml, laws: A  | 10 | 'laws' has no effect on a script
            contract: Recovers | contract: A, search: {}       | 10 | both 'contract' and 'search'
            crashes: any       | writes: any                   | 11 | writes must be from 0 to 100
            schedules: 5       | time: 5s, schedules: 5        | 15 | unknown key
            schedules: 5       | schedules: 5, without: crashs | 15 | did you mean 'crash'?
            protocol: mine     | memory: 1GiB                  | 10 | needs the key 'protocol'
            protocol: mine     | programs: { file: a, run: b } | 1  | either 'sources' or 'programs'
            [Mine.java]        | [../Mine.java]                | 3  | without a folder
            """)
    void aMistakeIsReportedWithItsLine(String right, String wrong, int line, String message) {
        assertThatThrownBy(() -> read(FILE.replace(right, wrong))).isInstanceOfSatisfying(Mistakes.class, mistakes -> {
            assertThat(mistakes.all().getFirst().message()).contains(message);
            assertThat(mistakes.all().getFirst().line()).isEqualTo(line);
        });
    }
}
