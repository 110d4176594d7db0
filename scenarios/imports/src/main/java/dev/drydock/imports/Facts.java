package dev.drydock.imports;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.Source;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies what the user says with options to a draft. */
final class Facts {
    private static final String NUMBER = "(\\d{1,9}(?:\\.\\d+)?|\\.\\d+)";
    private static final Pattern SHARE = Pattern.compile(NUMBER + " ?(%?)");
    private static final Pattern RATE = Pattern.compile("(?:(.+)=)?" + NUMBER + "/(s|m|min|h)");
    private static final Pattern SECTION =
            Pattern.compile("services(\\.[^.]+(\\.(traffic|servers|balancer|caller))?)?");

    private static final int MANY_ENTRIES = 5;

    private Facts() {}

    /** Keeps the chosen services and all that calls connect them with, whose load they share. */
    static void only(Draft draft, List<String> chosen) {
        Set<String> kept = new HashSet<>();
        chosen.forEach(name -> kept.add(named(draft, name, "--only").name()));
        for (int before = 0; before < kept.size(); ) {
            before = kept.size();
            draft.services()
                    .forEach(service -> service.calls().stream()
                            .filter(call -> kept.contains(service.name()) || kept.contains(call.service()))
                            .forEach(call -> kept.addAll(List.of(service.name(), call.service()))));
        }
        if (!kept.isEmpty()) {
            draft.keepOnly(kept);
        } else if (draft.services().stream()
                        .filter(each -> !draft.isCalled(each))
                        .count()
                > MANY_ENTRIES) {
            draft.notes()
                    .add(
                            "Every run simulates all these services. For a quicker and more precise comparison, import one with --only SERVICE.");
        }
    }

    static OptionalDouble sampling(String typed) {
        Matcher words = SHARE.matcher(typed);
        double share = words.matches()
                ? Double.parseDouble(words.group(1)) / (words.group(2).isEmpty() ? 1 : 100)
                : 0;
        if (share <= 0 || share > 1) {
            throw new InputException("--sampling must be above 0 and at most 100%, such as 1% or 0.01, not " + typed);
        }
        return OptionalDouble.of(share);
    }

    /** Returns a unit in nanoseconds. It may be written as in a scenario: {@code 1ms}. */
    static long unit(String typed) {
        String word = typed.replaceFirst("^1", "");
        if (!ImportChoices.UNITS.contains(word)) {
            throw new InputException("--unit must be " + Nearest.oneOf(ImportChoices.UNITS) + ", not " + typed);
        }
        return Quantity.DURATION.parse("1" + word);
    }

    /** Sets rates. Without a sampling rate, the first rate of a traced service scales those of the others too. */
    static void rates(Draft draft, ImportChoices choices) {
        boolean scaled = choices.sampling().isPresent();
        for (String typed : choices.rates()) {
            Matcher words = RATE.matcher(typed);
            if (!words.matches() || Double.parseDouble(words.group(2)) == 0) {
                throw new InputException("--rate must be a rate above 0, such as 200/s or api=200/s, not " + typed);
            }
            double rate = Double.parseDouble(words.group(2))
                    / (words.group(3).equals("s") ? 1 : words.group(3).equals("h") ? 3600 : 60);
            DraftService service =
                    words.group(1) == null ? entry(draft, typed) : named(draft, words.group(1), "--rate");
            if (service.rate().isEmpty() && draft.isCalled(service)) {
                throw new InputException("--rate must name a service with requests from outside, but " + service.name()
                        + " only gets calls");
            }
            if (!scaled && isTraced(service)) {
                double factor = rate / service.rate().orElseThrow();
                draft.services().stream()
                        .filter(Facts::isTraced)
                        .forEach(each -> each.rate(each.rate().orElseThrow() * factor));
                scaled = true;
            }
            service.rate(rate);
        }
        if (!scaled && !choices.rates().isEmpty() && draft.services().stream().anyMatch(Facts::isTraced)) {
            throw new InputException("--rate must name a traced service too, or else add --sampling");
        }
    }

    private static boolean isTraced(DraftService service) {
        return service.ownTime().isPresent() && service.rate().isPresent();
    }

    private static DraftService entry(Draft draft, String rate) {
        boolean measured =
                draft.services().stream().anyMatch(each -> each.latency().isPresent());
        List<String> entries = draft.services().stream()
                .filter(each -> each.latency().isPresent() == measured && !draft.isCalled(each))
                .map(DraftService::name)
                .limit(6)
                .toList();
        if (entries.size() != 1) {
            throw new InputException("--rate must name its service, such as " + Nearest.oneOf(entries)
                    + ": write --rate SERVICE=" + rate);
        }
        return draft.find(entries.getFirst()).orElseThrow();
    }

    /** Sets keys, which may be as short as those of {@code drydock run --set}. */
    static void settings(Draft draft, List<String> typed) {
        if (typed.isEmpty()) {
            return;
        }
        ScenarioText text = new ScenarioText("import", DraftText.of(draft));
        for (String each : typed) {
            set(
                    draft,
                    DraftText.LOADER
                            .completed(text, List.of(Setting.parse(each)))
                            .getFirst());
        }
    }

    private static void set(Draft draft, Setting setting) {
        String[] steps = setting.path().split("\\.", 3);
        if (SECTION.matcher(setting.path()).matches() && setting.value().isMap()) {
            setting.value().entries().forEach((key, value) -> set(draft, value.settingOf(setting.path() + "." + key)));
        } else if (steps.length == 3 && steps[0].equals("services")) {
            named(draft, steps[1], "--set")
                    .settings()
                    .set(steps[2], setting.yaml().strip(), Source.OPTION);
        } else {
            draft.settings().set(setting.path(), setting.yaml(), Source.OPTION);
        }
    }

    private static DraftService named(Draft draft, String name, String option) {
        return draft.find(Join.valid(name))
                .orElseThrow(() -> new InputException(option + ": unknown service '" + name + "'"
                        + Nearest.hint(
                                name,
                                draft.services().stream()
                                        .map(DraftService::name)
                                        .toList())));
    }
}
