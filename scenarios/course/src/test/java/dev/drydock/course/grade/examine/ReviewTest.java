package dev.drydock.course.grade.examine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Points;
import dev.drydock.scenario.text.Mistakes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReviewTest {
    private static final String FILE = """
            title: Lab
            protocol: lab-raft
            sources: [Raft.java]
            providers: [dev.drydock.course.raft.LabRaftProvider]
            parts:
              - title: First
                options: [clients=refused]
                checks:
                  - name: Votes
                    points: 1
                    rule: R
                    laws: [Old Votes]
                    options: [rules=old-votes]
                    random: { schedules: 5 }
                  - { name: Contract, points: 1, rule: R, contract: Deterministic }
                  - { name: Scenario, points: 1, rule: R, scenario: a.yaml }
                  - { name: Script, points: 1, rule: R, script: a.txt }
            """;

    private static final String SCENARIO = """
            scenario: A
            duration: 1s
            nodes: { group: { protocol: lab-raft, count: 3 }, lab-raft: { rules: none } }
            expect: [invariants]
            """;

    private static final String SCRIPT = """
            # regression: Election Safety
            $ protocol lab-raft
            $ group 3 rules=elections
            $ start
            """;

    @TempDir
    private Path folder;

    private Points read(String right, String wrong) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), SCENARIO.replace(right, wrong));
        Files.writeString(folder.resolve("a.txt"), SCRIPT.replace(right, wrong));
        return Review.read(Files.writeString(folder.resolve(Points.FILE), FILE.replace(right, wrong)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            [Old Votes]           | [Old Vote]               | 12 | did you mean 'Old Votes'?
            rules=old-votes       | rules=old-vote           | 13 | did you mean 'old-votes'?
            clients=refused       | client=refused           | 7  | did you mean 'clients'?
            [Old Votes]           | [Granting Votes]         | 12 | it needs rules=granting-votes
            [Old Votes]           | [Linearizable Reads]     | 12 | it needs clients=served
            laws: [Old Votes]     | needs: []                | 9  | name the invariants, or set clients=served
            schedules: 5          | schedules: 5, members: 2 | 9  | members, not 2
            Deterministic         | Determinstic             | 15 | did you mean 'Deterministic'?
            LabRaftProvider       | LabRaft                  | 4  | Drydock has no class
            LabRaftProvider       | RaftNode                 | 4  | must be a ProtocolProvider
            rules: none           | rules: non               | 16 | did you mean 'none'?
            expect: [invariants]  | seed: 1                  | 16 | must have 'expect'
            rules=elections       | rules=election           | 17 | did you mean 'elections'?
            regression:           | title:                   | 17 | must have the line
            """)
    void aMistakeIsFoundWithoutASubmission(String right, String wrong, int line, String message) {
        assertThatThrownBy(() -> read(right, wrong))
                .isInstanceOfSatisfying(
                        Mistakes.class,
                        mistakes -> assertThat(mistakes.all()).singleElement().satisfies(mistake -> {
                            assertThat(mistake.message()).contains(message);
                            assertThat(mistake.line()).isEqualTo(line);
                        }));
    }

    @Test
    void nothingIsAssumedAboutAProviderOfTheStudents() throws IOException {
        assertThat(read("dev.drydock.course.raft.LabRaftProvider", "Mine").checks())
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "broadcast"})
    void theLabsPassWithoutTheirSkeletons(String lab) throws IOException {
        for (String name : resource(lab, "files.txt").lines().toList()) {
            if (name.endsWith(".yaml")) {
                Files.createDirectories(folder.resolve(name).getParent());
                Files.writeString(folder.resolve(name), resource(lab, name));
            }
        }
        assertThat(Review.read(folder.resolve(Points.FILE)).checks()).isNotEmpty();
    }

    private static String resource(String lab, String name) throws IOException {
        try (InputStream in = ReviewTest.class.getResourceAsStream("/dev/drydock/course/labs/" + lab + "/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
