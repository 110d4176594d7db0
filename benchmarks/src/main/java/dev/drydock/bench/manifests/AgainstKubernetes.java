package dev.drydock.bench.manifests;

import dev.drydock.bench.manifests.Comparison.Agreement;
import dev.drydock.live.kube.ControlPlane;
import dev.drydock.record.CommandLineText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Gives generated manifests to {@code place} and {@code rollout}, with and without {@code --live}, and prints how often
 * they agree. Real answers are kept in {@code answers.txt}, so an interrupted comparison resumes.
 *
 * <p>The arguments are a folder, the number of the series of cases, and a regular expression for their names, or an
 * empty text for all.
 */
public final class AgainstKubernetes {
    /** Control planes mostly wait. Each needs about 500 MiB. */
    private static final int PLANES = 3;

    private final Path folder;
    private final Recording recording;

    private AgainstKubernetes(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.recording = new Recording(folder.resolve("answers.txt"));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        AgainstKubernetes against = new AgainstKubernetes(Path.of(arguments[0]));
        String names = arguments[2];
        List<Case> cases = Case.series(Integer.parseInt(arguments[1])).stream()
                .filter(each -> names.isEmpty() || each.name().matches(names))
                .toList();
        against.record(cases);
        List<String> missing =
                against.unanswered(cases).stream().map(Case::name).toList();
        if (!missing.isEmpty()) {
            System.err.println(
                    "no real answer for " + String.join(", ", missing) + "; run this again to repeat only those");
            System.exit(1);
        }
        if (names.isEmpty()) {
            against.recording.retain(cases);
        }
        print(against.compare(cases));
    }

    private List<Case> unanswered(List<Case> cases) {
        return cases.stream().filter(each -> recording.of(each).isEmpty()).toList();
    }

    private void record(List<Case> cases) throws InterruptedException {
        Queue<Case> open = new ConcurrentLinkedQueue<>(unanswered(cases));
        List<Thread> threads = Stream.generate(() -> Thread.ofPlatform().start(() -> recordOnOnePlane(open)))
                .limit(PLANES)
                .toList();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void recordOnOnePlane(Queue<Case> open) {
        ControlPlane.Kept plane = ControlPlane.keep();
        try (plane) {
            for (Case next = open.poll(); next != null; next = open.poll()) {
                try {
                    JsonNode json = askKubernetes(next);
                    Files.writeString(folder.resolve(next.name() + ".json"), json.toPrettyString());
                    recording.add(next, Answers.real(next.question(), json));
                } catch (IOException e) {
                    System.err.println(e.getMessage());
                }
            }
        }
    }

    private JsonNode askKubernetes(Case asked) throws IOException {
        if (asked.question() != Question.CLUSTER) {
            return asked.ask(folder, "--live");
        }
        // A single run cannot confirm that pods fit only by luck.
        boolean namesLuck = Answers.model(asked.question(), asked.ask(folder)).size() > 1;
        return asked.ask(folder, "--live", "--trials", namesLuck ? "5" : "1");
    }

    private List<Comparison> compare(List<Case> cases) throws IOException {
        List<Comparison> all = new ArrayList<>();
        for (Case each : cases) {
            Comparison comparison = Comparison.of(each, recording.of(each).orElseThrow(), folder);
            all.add(comparison);
            if (comparison.agreement() != Agreement.AGREES || !comparison.hasSamePods()) {
                System.err.println(comparison);
                System.err.println(each.write(folder).stream()
                        .map(CommandLineText::quoted)
                        .collect(Collectors.joining(" ", "  drydock ", " --live")));
            }
        }
        return all;
    }

    private static void print(List<Comparison> all) {
        System.out.println(
                "| command | cases | really pass | same verdict | named as luck | other verdict | undecided | same pods |");
        System.out.println("|---|" + "---:|".repeat(7));
        for (Question question : Question.values()) {
            List<Comparison> row = all.stream()
                    .filter(each -> each.asked().question() == question)
                    .toList();
            if (!row.isEmpty()) {
                System.out.println("| " + question.title + " | " + counts(row) + " |");
            }
        }
    }

    private static String counts(List<Comparison> row) {
        List<Predicate<Comparison>> columns = new ArrayList<>(List.of(each -> true, Comparison::reallyPasses));
        for (Agreement agreement : Agreement.values()) {
            columns.add(each -> each.agreement() == agreement);
        }
        columns.add(Comparison::hasSamePods);
        return columns.stream()
                .map(column -> Long.toString(row.stream().filter(column).count()))
                .collect(Collectors.joining(" | "));
    }
}
