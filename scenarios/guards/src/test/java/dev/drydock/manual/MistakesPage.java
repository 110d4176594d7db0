package dev.drydock.manual;

import dev.drydock.scenario.Protocols;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Writes the page about the seeded mistakes of the built-in protocols. */
final class MistakesPage {
    static final String FILE = "mistakes.md";

    private MistakesPage() {}

    static String page(Protocols protocols) {
        Markdown page = new Markdown("Rules to break");
        page.paragraph("""
            What is each rule of a protocol for? To find out, make every node ignore it, and see what breaks. A *mistake* is
            such a seeded bug. In a [story](stories.md), add `mistake=NAME` to the command `group`. A group can have one
            mistake at a time; scenario files and live runs cannot have any.""");
        page.block("", """
            $ protocol raft
            $ group 3 preVote=false mistake=votes-twice
            $ start
            $ timeout n1 election
            $ timeout n3 election
            $ deliver""");
        page.paragraph("""
            Here n1 and n3 both win term 1, which breaks Election Safety. Whenever the mistake changes what a node does, the
            player says "by mistake", and gives the rule and its place in the paper. The player's other explanations say what
            a node believes, which may be false once an invariant is broken. A node halts if the mistake leads to a state that the
            protocol's code cannot handle.""");
        page.heading(2, "The mistakes");
        page.paragraph("""
            The last column names one [invariant](first-protocol.md#the-laws-that-are-checked) that the mistake can break;
            `explore` may find another first. A mistake that breaks only *progress* violates no invariant, but
            can leave clients unserved.
            In the repository, each name links to a script that shows the damage; open it with `drydock play FILE`.""");
        List<List<String>> rows = new ArrayList<>();
        protocols
                .byName()
                .forEach((protocol, provider) -> provider.mistakes()
                        .forEach(mistake -> rows.add(List.of(
                                protocol,
                                "[" + Markdown.code(mistake.name())
                                        + "](../scenarios/player/src/test/resources/seeded-mistakes/" + protocol + "/"
                                        + mistake.name() + ".txt)",
                                Markdown.text(mistake.description()),
                                mistake.breaks()))));
        rows.sort(Comparator.comparing(row -> !row.getFirst().equals("raft")));
        page.table(List.of("protocol", "name", "what the nodes do wrong", "what it breaks"), rows);
        addPlugIns(page);
        return page.page();
    }

    private static void addPlugIns(Markdown page) {
        page.heading(2, "In a plug-in");
        page.paragraph("""
            Return your mistakes from `mistakes()` in your `ProtocolProvider`. `SeededMistake.of` wraps the correct protocol,
            which needs no change. Its last argument is a function that takes a `MistakenStep` and returns the new state.
            This program defines a mistake for Raft:""");
        page.block("java", PROGRAM);
        page.block("", "ignores-timers breaks progress");
        page.paragraph("""
            Wherever a step differs from the correct one, explain it in a sentence that contains "by mistake"; the player
            appends the rule. `preview()` returns what the correct step would do. `withState` and `withMessage` give the step
            a forged input. Add `silent()` to those two, or the correct protocol will explain the forged input as if it were
            real.""");
    }

    private static final String PROGRAM = """
        import dev.drydock.protocol.*;
        import dev.drydock.raft.*;

        public class OwnMistake {
            public static void main(String[] args) {
                var mistake = SeededMistake.of(
                        "ignores-timers",
                        SeededMistake.PROGRESS,
                        "A node does nothing when a timer fires.",
                        "A follower that hears no leader starts an election (Raft §5.2).",
                        new RaftProvider()::create,
                        step -> {
                            if (!(step.input() instanceof Input.Timeout)) {
                                return step.take();
                            }
                            step.explain(() -> "ignores its timer by mistake");
                            return step.state();
                        });
                System.out.println(mistake.name() + " breaks " + mistake.breaks());
            }
        }""";
}
