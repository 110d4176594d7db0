package dev.drydock.course.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.examine.Examination;
import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.submission.Build;
import dev.drydock.course.grade.submission.StudentClasses;
import dev.drydock.course.grade.submission.Submission;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: what a student adds to the class works or is refused, and a wrong call is explained. */
@Tag("simulation")
class StudentClassTest {
    private static final String MEMBERS = "public class Raft extends RaftNode {";
    private static final String ELECTION = "currentTerm++;";

    @TempDir
    private Path folder;

    private static final String SMALL = """
            import dev.drydock.course.raft.*;
            import java.util.*;
            class Raft extends RaftNode { MEMBERS
                protected void onTimeout(Timeout timeout) { HANDLER }
                protected RequestVoteReply onRequestVote(RequestVote request) { return null; }
                protected AppendEntriesReply onAppendEntries(AppendEntries request) { return null; }
                protected void onReply(int from, Reply reply) {}
                protected void onClientRequest(Command command) {}
            }
            """;

    private static String small(String members, String inHandler) {
        return SMALL.replace("MEMBERS", members).replace("HANDLER", inHandler);
    }

    private Examiner examiner(String source) throws IOException {
        Files.writeString(folder.resolve("Raft.java"), source);
        return new Examiner(
                new Examination.Job(Grading.POINTS, Submission.find(Grading.POINTS, folder), folder.resolve("build")));
    }

    private Outcome with(String members, String inHandler) throws IOException {
        return new Grading(small(members, inHandler), folder).check("Start an election");
    }

    /** A server that takes its steps in a row is never restored, so it shows what plain Java does. */
    @Test
    void goesOnFromAnyEarlierStateAsPlainJavaWould() throws IOException {
        Files.copy(Path.of("src/test/resources/fields/Sundries.java"), folder.resolve("Sundries.java"));
        Files.writeString(
                folder.resolve("Raft.java"),
                small("Sundries all = new Sundries(); int[] next = nextIndex;", "")
                        .replace(
                                "Reply reply) {",
                                "Reply reply) { next[1] += from; explain(all.change(from) + nextIndex[1]);"));
        Outcome built = Build.run(Grading.POINTS, Submission.find(Grading.POINTS, folder), folder.resolve("build"));
        assertThat(built.isPassed()).as(built.reason()).isTrue();
        try (URLClassLoader loader = StudentClasses.loader(folder.resolve("build"))) {
            Student student = Student.in(loader, Surroundings.FIXED);
            Reply input = new RequestVoteReply(new RequestVote(0, 1, 0, 0), 0, false);
            Random random = new Random(1);
            List<Step> steps = new ArrayList<>();
            for (int boot = 0; boot < 5; boot++) {
                Server server = student.boot(1, List.of(2, 3), Disk.EMPTY);
                assertThat(server)
                        .isEqualTo(steps.isEmpty() ? server : steps.getFirst().before());
                for (int count = 0; count < 7; count++) {
                    steps.add(student.step(server, input, random.nextInt(9), false));
                    server = steps.getLast().after();
                }
            }
            Collections.shuffle(steps, random);
            for (Step first : steps) {
                Step other = student.step(first.before(), input, first.from() + 1, false);
                Step again = student.step(first.before(), input, first.from(), false);
                assertThat(again.turn().explanations).hasSize(1).isEqualTo(first.turn().explanations);
                assertThat(again.after().own())
                        .isEqualTo(first.after().own())
                        .hasSameHashCodeAs(first.after().own())
                        .isNotEqualTo(other.after().own());
            }
        }
    }

    @Test
    void runsClassesThatNameEachOtherByTheirPackages() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("util")).resolve("Config.java"), """
                package edu.util;
                public class Config {
                    public record Peer(long id) {}
                    public static String show(Object any) { return any instanceof Peer(long id) ? "edu.util.Config " + id : ""; }
                }
                """);
        String source = "package edu; import static edu.util.Config.*; import edu.util.Config.Peer;"
                + small(
                                "edu.Mine self = this; Peer peer = new edu.util.Config.Peer(7);",
                                "throw new IllegalStateException(show(peer));")
                        .replace("class Raft", "class Mine");
        assertThat(new Grading(source, folder).check("Start an election").reason())
                .contains("edu.util.Config 7")
                .doesNotContain("interim");
        assertThat(examiner(source.replace("Config.Peer;", "Config.Pear;"))
                        .build()
                        .reason())
                .contains(" Raft.java:1: error")
                .doesNotContain("interim");
    }

    @Test
    void acceptsWhatIsOnlyPrintedOrMakesNoDifference() throws IOException {
        String members = """
                static boolean debug = true; static int lines; static final Map<Integer, Integer> HALVES = new HashMap<>();
                static final Comparator<Entry> BY_TERM = Comparator.comparingInt(Entry::term);
                static final java.io.PrintStream OUT = System.out; static final System.Logger SYSTEM = System.getLogger("raft");
                final java.util.logging.Logger logger = java.util.logging.Logger.getLogger("student");
                { logger.addHandler(new java.util.logging.ConsoleHandler()); }
                final long born = System.nanoTime(); final UUID name = UUID.randomUUID();
                """;
        Logger logger = Logger.getLogger("student");
        Outcome built = examiner(Grading.edited(
                        MEMBERS,
                        MEMBERS + members,
                        ELECTION,
                        "if (debug) { logger.fine(++lines + \" \" + name + (System.nanoTime() - born)); }" + ELECTION,
                        "clusterSize / 2",
                        "HALVES.computeIfAbsent(clusterSize, size -> size / 2)"))
                .build();
        assertThat(built.reason())
                .contains(
                        "Warning: The clock that is read at Raft.java:10, Raft.java:20 is frozen",
                        "Warning: Each server has its own copy of the static Raft.debug, Raft.lines, Raft.HALVES, and");
        assertThat(built.isPassed()).isTrue();
        assertThat(logger.getHandlers()).hasSize(1);
    }

    /** Maven and IDEs replace System.out with such a class. This one is loaded as it is, not as a student's. */
    @Test
    void doesNotLookIntoAnOutputOfTheSurroundingProgram() throws IOException, ReflectiveOperationException {
        Files.writeString(folder.resolve("Raft.java"), small("""
                public static class Console extends java.io.PrintStream {
                    final ThreadLocal<String> test = new ThreadLocal<>();
                    public Console() { super(nullOutputStream()); }
                }
                """, ""));
        Build.run(Grading.POINTS, Submission.find(Grading.POINTS, folder), folder.resolve("build"));
        try (URLClassLoader loader = StudentClasses.loader(folder.resolve("build"))) {
            List<?> fields =
                    List.of(loader.loadClass("Raft$Console").getConstructor().newInstance());
            assertThat(new Snapshot(fields, Shape.of(fields)).canChange()).isFalse();
        }
    }

    @Test
    void refusesAStaticFieldThatMattersOnlyAfterACrashWithCommittedEntries() throws IOException {
        String source = Grading.edited(
                MEMBERS,
                MEMBERS + "static int lines; static final int[] DONE = new int[9];",
                "apply(++lastApplied);",
                "lines++; if (++lastApplied > DONE[id]) { apply(++DONE[id]); }");
        assertThat(examiner(source).build().reason()).contains("the static Raft.DONE. Remove 'static'");
    }

    /** Each row has a habit, the refusal, and the code that follows its advice. All mended rows are built as one class. */
    @Test
    void refusesHiddenStateWithAdviceThatWorks() throws IOException {
        String rows = """
                static Set<Integer> seen = new HashSet<>(); | if (seen.add(id)) currentTerm++; \
                | the static Raft.seen. Remove 'static' \
                | Set<Integer> seen = new HashSet<>(); | if (seen.add(id)) currentTerm++;
                enum One { ONLY; int count; } | currentTerm += One.ONLY.count++; \
                | Raft.One.ONLY. Keep that data in a field of Raft \
                | int count; | currentTerm += count++;
                long since = System.currentTimeMillis(); | if (System.currentTimeMillis() - since > 150) currentTerm++; \
                | clock, but those of onTimeout do. It is read at Raft.java:3, Raft.java:4 \
                | int calls; | if (++calls > 3) currentTerm++;
                Random random = new Random(); | if (random.nextBoolean()) resetElectionTimer(); \
                | Random random = new Random(id) \
                | Random random = new Random(id); | if (random.nextBoolean()) resetElectionTimer();
                | new Timer().schedule(new TimerTask() { public void run() { resetElectionTimer(); } }, 150); \
                | starts a thread (new Timer), at Raft.onTimeout(Raft.java:4) \
                | | resetElectionTimer();
                StringJoiner words = new StringJoiner(","); | words.add("a"); \
                | the StringJoiner in Raft.words. Make it a local variable \
                | List<String> words = new ArrayList<>(); | words.add("a"); words.forEach(new StringJoiner(",")::add);
                IntSummaryStatistics sizes = new IntSummaryStatistics(); | sizes.accept(id); \
                | the IntSummaryStatistics in Raft.sizes. Make it a local variable \
                | List<Integer> sizes = new ArrayList<>(); | sizes.add(id); sizes.forEach(new IntSummaryStatistics()::accept);
                """;
        StringBuilder members = new StringBuilder("static boolean debug;");
        StringBuilder inHandler = new StringBuilder();
        for (String row : rows.lines().toList()) {
            String[] cells = row.split("\\|", -1);
            Outcome refused = examiner(small(cells[0], cells[1])).build();
            assertThat(refused.reason()).contains(cells[2].strip());
            assertThat(refused.isPassed()).isFalse();
            members.append(cells[3]);
            inHandler.append(cells[4]);
        }
        Outcome mended =
                examiner(small(members.toString(), inHandler.toString())).build();
        assertThat(mended.isPassed()).as(mended.reason()).isTrue();
        assertThat(mended.reason()).as("the rehearsal has come to its end").contains("Raft.debug");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "int commitIndex; | | hides the one in RaftNode",
                "Raft() { log.append(new Entry(0, Command.NONE)); } | | needs no dummy entry",
                "Raft() { resetElectionTimer(); } | | must be called in a handler",
                "Raft(int id) {} | | a constructor without arguments",
                " | send(id, new RequestVote(0, 0, 0, 0)); | not to itself",
                " | while (log.termAt(0) == 0) {} | keeps using the log",
                " | while (id > 0) { resetElectionTimer(); } | check the condition of its loop"
            })
    void explainsAWrongUseOfTheLab(String members, String inHandler, String message) throws IOException {
        Outcome outcome = with(members == null ? "" : members, inHandler == null ? "" : inHandler);
        assertThat(outcome.isPassed()).isFalse();
        assertThat(outcome.reason()).contains(message);
    }

    @Test
    void countsTheLogFromOne() {
        Log log = new Log();
        Entry first = new Entry(1, Command.NONE);
        Entry second = new Entry(3, Command.NONE);
        List.of(first, second).forEach(log::append);
        assertThat(List.of(log.termAt(0), log.termAt(1), log.lastIndex(), log.lastTerm()))
                .containsExactly(0, 1, 2, 3);
        assertThat(log.from(1, 1)).containsExactly(first);
        assertThat(log.from(2)).containsExactly(second);
        assertThat(log.from(3)).isEmpty();
        assertThatThrownBy(() -> log.get(0)).hasMessageStartingWith("log.get(0), but the first entry has index 1");
        assertThatThrownBy(() -> log.deleteFrom(4))
                .hasMessageStartingWith("log.deleteFrom(4), but the log ends at index 2");
        List<Entry> before = log.frozen();
        log.deleteFrom(2);
        assertThat(log.from(1)).containsExactly(first);
        assertThat(before).containsExactly(first, second);
    }
}
