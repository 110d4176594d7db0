package dev.drydock.cli.manifest;

import dev.drydock.cli.manifest.SetupJson.Omitted;
import dev.drydock.imports.draft.Place;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Imported proxies, traces and latency as text: what was read, guessed and ignored, and the next command. */
final class SetupText {
    private SetupText() {}

    static String of(SetupJson setup, Optional<Path> written, TextStyle style) {
        Screen screen = new Screen(style);
        String files = setup.files().entrySet().stream()
                .map(each -> each.getKey() + " (" + each.getValue() + ")")
                .collect(Collectors.joining(", "));
        list(
                screen,
                "Read " + files,
                setup.services().stream()
                        .map(each -> each.name() + ": " + CountText.of(each.servers(), "server") + ", " + each.policy()
                                + (each.calls().isEmpty() ? "" : "; calls " + String.join(", ", each.calls()))));
        Listing.ofSentences(
                screen, Need.MAIN, setup.notes().stream().map(Visible::of).toList());
        Map<String, List<String>> guessed = new LinkedHashMap<>();
        setup.services()
                .forEach(service -> service.guesses()
                        .forEach(guess -> guessed.computeIfAbsent(
                                        guess.key() + ": " + guess.value(), any -> new ArrayList<>())
                                .add(service.name())));
        list(
                screen,
                "Guessed (give your own values with --rate and --set)",
                guessed.entrySet().stream()
                        .map(each -> each.getKey()
                                + (each.getValue().size() == setup.services().size()
                                        ? ""
                                        : " for "
                                                + (each.getValue().size() > 3
                                                        ? each.getValue().size() + " services"
                                                        : String.join(", ", each.getValue())))));
        list(
                screen,
                "Ignored or approximated",
                setup.services().stream()
                        .flatMap(each -> each.ignored().stream())
                        .distinct()
                        .sorted(Comparator.comparing(Omitted::file).thenComparingInt(Omitted::line))
                        .map(each -> new Place(each.file(), each.line()) + ": " + each.directive()
                                + (each.instead().isEmpty() ? "" : " (" + each.instead() + ")")));
        String next = setup.services().stream().anyMatch(each -> each.servers() > 1) ? "compare " : "run ";
        String others =
                setup.services().stream().filter(each -> each.servers() > 1).count() > 1
                        ? " (--by SERVICE chooses the service)"
                        : "";
        screen.add(
                        Need.ESSENTIAL,
                        written.map(Path::toString)
                                .map(file -> Listing.lines("Wrote " + file + ". Next" + others + ":", style)
                                        + Listing.command("drydock " + next + CommandLineText.quoted(file), style))
                                .orElse("To write the scenario, add --scenario NEW.yaml.\n"))
                .last();
        return screen.render();
    }

    private static void list(Screen screen, String heading, Stream<String> entries) {
        Listing.of(
                screen,
                Need.MAIN,
                Listing.lines(Visible.of(heading) + ":", screen.style()),
                entries.map(each -> "  "
                                + TextStyle.wrap(
                                        Visible.of(each), screen.style().width() - 4, "    ") + "\n")
                        .toList());
    }
}
