package dev.drydock.scenario.load;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.ShardMeasures;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.MeasuredPlaces;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.form.KeyLabels;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.remark.Remarks;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.RememberingFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads scenario files, fills in every default and expands sweeps. */
public final class ScenarioLoader {
    private final Protocols protocols;
    private final RecordForm<Scenario> form;

    public ScenarioLoader(Protocols protocols) {
        this.protocols = protocols;
        this.form = ScenarioKeys.form(protocols);
    }

    /**
     * A scenario and its variants.
     *
     * @param scenario as written in the file, including its sweep
     * @param variants one for each combination of swept values; a single one without settings when nothing is swept
     * @param remarks settings that cannot have any effect
     */
    public record Loaded(Scenario scenario, List<Variant> variants, List<Remark> remarks) {
        public Loaded {
            variants = List.copyOf(variants);
            remarks = List.copyOf(remarks);
        }
    }

    /**
     * Reads a scenario.
     *
     * @param settings from the command line, applied in order before anything is checked
     * @throws Mistakes with every error in the file
     */
    public Loaded load(ScenarioText text, List<Setting> settings) throws Mistakes {
        return CompletedScenario.of(this, text, settings).loaded();
    }

    /** Like {@link #load}, but a setting that gives only the end of a key is an error. */
    public Loaded loadWithWholeKeys(ScenarioText text, List<Setting> settings) throws Mistakes {
        return load(text, settings, ScenarioText::document);
    }

    /**
     * Like {@link #load}, but ignores the model that the scenario or a setting names. Used for live runs, where the
     * machine is there that the model describes.
     */
    public Loaded loadUnmodelled(ScenarioText text, List<Setting> settings) throws Mistakes {
        return load(text, completed(text, settings), ScenarioText::unmodelled);
    }

    /**
     * Returns settings with their whole keys, where they give only the end of one.
     *
     * @throws Mistakes if that fits several places
     */
    public List<Setting> completed(ScenarioText text, List<Setting> settings) throws Mistakes {
        return ShortKeys.completed(form, List.copyOf(protocols.inScenarios().keySet()), text, settings);
    }

    /** Composes a document from a text. */
    private interface Composing {
        Document compose(ScenarioText text, List<Setting> settings) throws Mistakes;
    }

    /** A scenario before its sweep is expanded, and what it was read from. */
    private record Base(Scenario scenario, Document document, List<Setting> settings) {}

    /** Reads it. If it is not valid without the keys that only its sweep sets, they get their first values. */
    private Base base(ScenarioText text, List<Setting> settings, Composing composing) throws Mistakes {
        Document document = composing.compose(text, settings);
        try {
            return new Base(read(document, text, settings), document, settings);
        } catch (Mistakes incomplete) {
            if (document.root().under("sweep").isEmpty()
                    || incomplete.all().stream().anyMatch(each -> Setting.isAtOrBelow(each.path(), "sweep"))) {
                throw incomplete;
            }
            List<Setting> all = new ArrayList<>(settings);
            Document filled;
            try {
                all.addAll(SweptSettings.ofMissingKeys(composing.compose(text, settings)));
                filled = composing.compose(text, all);
            } catch (Mistakes ofSweep) {
                throw incomplete;
            }
            return new Base(read(filled, text, all), filled, all);
        }
    }

    private Loaded load(ScenarioText given, List<Setting> settings, Composing composing) throws Mistakes {
        ScenarioText text = new ScenarioText(given.name(), given.text(), new RememberingFiles(given.files()));
        Base base = base(text, settings, composing);
        Document document = base.document();
        Scenario scenario = base.scenario();
        Remarks found = new Remarks(protocols, form);
        List<Variant> variants = variants(text, settings, document, scenario, composing, found);
        found.complain();
        checkPlaces(scenario, variants, document);
        List<Remark> remarks = new ArrayList<>(found.all(document, variants));
        scenario.figures()
                .flatMap(figures -> checkFigures(figures, variants, settings, document))
                .ifPresent(remarks::add);
        if (document.isModelled() && scenario.equals(read(text.unmodelled(base.settings()), text, base.settings()))) {
            remarks.add(Remark.withoutEffect(
                    "model",
                    "it changes nothing in this scenario",
                    "leave the key out, or name a model of this scenario's network, nodes or services"));
        }
        remarks.addAll(overruled(settings, document));
        scenario = document.isModelled() ? SameTraffic.ofSweep(scenario, variants) : scenario;
        UnmatchedExpectations expectations = UnmatchedExpectations.of(scenario, variants);
        if (expectations.unmatched().isEmpty()) {
            return new Loaded(scenario, variants, remarks);
        }
        expectations.refuseAllBut(settings.isEmpty() ? List.of() : expectationsAsWritten(text, composing), document);
        remarks.add(expectations.remark());
        return new Loaded(expectations.without(), variants, remarks);
    }

    /** Refuses measures of places at which no variant has clients, and of machines that none has. */
    private void checkPlaces(Scenario scenario, List<Variant> variants, Document document) throws Mistakes {
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < scenario.expect().size(); i++) {
            Expect expect = scenario.expect().get(i);
            if ((expect instanceof Expect.With with ? with.claim() : expect) instanceof Expect.Bound bound) {
                keys.put(bound.measure().name(), "expect[" + i + "]");
            }
        }
        scenario.answer().forEach(name -> keys.put(name, "answer"));
        scenario.measure().precision().bounds().keySet().forEach(name -> keys.put(name, "measure.precision"));
        keys.keySet()
                .removeIf(name -> PlaceMeasures.placeOf(name).isEmpty()
                        && ShardMeasures.machineOf(name).isEmpty());
        if (!keys.isEmpty()) {
            MeasuredPlaces places = MeasuredPlaces.of(variants, protocols);
            keys.forEach((name, key) -> places.problem(name).ifPresent(document.at(key)::mistake));
            document.complain();
        }
    }

    /**
     * Accepts what compare and --find can add to the sweep. A file may keep the names of values that were taken out of its
     * sweep, as the scenario of a stored run does.
     */
    private Optional<Remark> checkFigures(
            FigureOptions figures, List<Variant> variants, List<Setting> settings, Document document) throws Mistakes {
        boolean resweeps = settings.stream().anyMatch(setting -> (setting.path() + ".").startsWith("sweep."));
        List<String> unused = new ArrayList<>();
        new FigureCheck(
                        protocols.measures().all().stream().map(Measure::name).toList(),
                        protocols.measures()::named,
                        variants.stream().map(Variant::settings).toList())
                .check(
                        figures,
                        document,
                        name -> KeyLabels.about(form, name).isPresent() || resweeps,
                        value -> resweeps
                                || protocols.policies().containsKey(value)
                                || protocols.leaderPolicies().containsKey(value)
                                || protocols.inScenarios().containsKey(value)
                                || (settings.stream()
                                                .noneMatch(setting ->
                                                        setting.path().equals("figures.names." + value))
                                        && unused.add(value)));
        document.complain();
        return unused.stream()
                .findFirst()
                .map(value -> Remark.withoutEffect(
                        "figures.names." + value, "the sweep has no such value", "correct or remove it"));
    }

    /** Finds settings of keys whose values come from the sweep. */
    private static List<Remark> overruled(List<Setting> settings, Document document) {
        Set<String> swept = document.root()
                .under("sweep")
                .map(sweep -> sweep.entries().keySet())
                .orElse(Set.of());
        List<String> together = SweepForm.keysOfPoints(document);
        return settings.stream()
                .flatMap(setting -> Stream.concat(swept.stream(), together.stream())
                        .filter(key -> Setting.isAtOrBelow(setting.path(), key))
                        .filter(key -> SweptValue.combinations(document).stream()
                                .flatMap(List::stream)
                                .flatMap(value -> value.settings().stream())
                                .anyMatch(each -> each.path().equals(key) && each.replaces(setting.path())))
                        .map(key -> new Remark(
                                setting.path(),
                                "has no effect: the sweep replaces the value that was set",
                                together.contains(key)
                                        ? "set sweep.points to other points instead"
                                        : "set sweep." + key + " to a list instead",
                                Remark.Kind.OVERRULED)))
                .toList();
    }

    /** Returns the expectations of a file without settings; none if it is only valid with them. */
    private List<Expect> expectationsAsWritten(ScenarioText text, Composing composing) {
        try {
            return load(text, List.of(), composing).scenario().expect();
        } catch (Mistakes e) {
            return List.of();
        }
    }

    private Scenario read(Document document, ScenarioText text, List<Setting> settings) throws Mistakes {
        Optional<Scenario> scenario = read(document);
        try {
            document.complain();
        } catch (Mistakes wrong) {
            if (document.isModelled() && wrong.all().getFirst().source().equals(text.name())) {
                ModelMistakes.blame(
                        wrong.all().getFirst(),
                        text.document(settings),
                        other -> read(other).isPresent() && !other.isWrong());
            }
            throw wrong;
        }
        return document.isModelled()
                ? SameTraffic.of(scenario.orElseThrow(), read(text.unmodelled(settings), text, settings))
                : scenario.orElseThrow();
    }

    /** Reads the scenario; errors are noted in the document. */
    private Optional<Scenario> read(Document document) {
        MeshSettings.fill(document.root());
        Optional<Scenario> scenario = form.read(document.root());
        References.check(document);
        scenario.ifPresent(read -> new ScenarioChecks(protocols).check(read, document));
        return scenario;
    }

    private List<Variant> variants(
            ScenarioText text,
            List<Setting> settings,
            Document document,
            Scenario whole,
            Composing composing,
            Remarks remarks)
            throws Mistakes {
        List<Variant> variants = new ArrayList<>();
        List<Mistake> mistakes = new ArrayList<>();
        for (List<SweptValue> combination : SweptValue.combinations(document)) {
            List<Setting> all = new ArrayList<>(settings);
            combination.forEach(choice -> all.addAll(choice.settings()));
            try {
                Document composed = combination.isEmpty() ? document : composing.compose(text, all);
                Scenario scenario = combination.isEmpty() ? whole : read(composed, text, all);
                List<String> refused = remarks.check(composed, scenario);
                variants.add(new Variant(SweptValue.described(combination), scenario, refused));
            } catch (Mistakes e) {
                mistakes.addAll(e.all());
            }
        }
        if (!mistakes.isEmpty()) {
            throw new Mistakes(text.name(), mistakes);
        }
        return TrialStart.alike(variants);
    }

    /**
     * Returns the scenario as maps, lists and values, with every key; its sweep is not expanded.
     *
     * @throws Mistakes with every error in the file
     */
    public Object tree(ScenarioText text, List<Setting> settings) throws Mistakes {
        return tree(
                base(text, completed(text, settings), ScenarioText::document).scenario());
    }

    /** Returns a scenario as maps, lists and values, with every key. */
    public Object tree(Scenario scenario) {
        return form.print(scenario);
    }

    /**
     * Like {@link #print(Scenario)}, but leaves out the keys that a swept preset or number of shards sets: if they were written, they would win
     * over it when the text is read back. It also leaves out a default to which a swept key is an alternative.
     */
    public String print(Loaded loaded) {
        return SweepPrinter.print(form, loaded);
    }

    /** Prints the scenario as YAML with every key, in a fixed order; the text reads back to an equal scenario. */
    public String print(Scenario scenario) {
        return YamlPrinter.print(tree(scenario));
    }
}
