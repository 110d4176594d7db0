package dev.drydock.scenario.search;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.load.SweptSettings;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches a scenario for the value of a key at which conditions stop holding, once for each combination of its other
 * swept keys. Each look at a point is an ordinary run, and the result is a run that sweeps all points. A
 * host that stores trials therefore simulates none twice, and a search that is started again catches up at once.
 */
public final class BoundarySearch {
    /** The points of all must fit into one sweep. */
    private static final int MAX_SERIES = 33;

    private static final String MAX_TRIALS = "measure.maxTrials";

    private final ScenarioRun searched;
    private final Goal goal;
    private final PointRuns runs;
    private final List<Expect> expects;
    private final Looks looks;
    private final List<Line> lines;

    /** Runs the trials of a search. */
    public interface Host {
        /** Returns the runner of a run that is complete, or throws an exception, which ends the search. */
        Runner run(ScenarioRun run);

        /** Hears the result of a point, such as {@code load = 80%: condition met (20 trials)}. */
        default void tried(String result) {}
    }

    /**
     * A finished search.
     *
     * @param run of all points, which was the last that the host ran
     */
    public record Found(RunRecord record, Runner run) {}

    /**
     * A value that was tried, with the results of its last look.
     *
     * @param failed names of checks
     * @param deciding names of the measures that broke a bound
     */
    private record Tried(Line line, String value, Look look, int trials, List<String> failed, List<String> deciding) {
        String point() {
            return line.point(value);
        }
    }

    /**
     * Checks a goal, and prepares the search.
     *
     * @throws InputException if it does not fit the scenario
     */
    public BoundarySearch(ScenarioRun searched, Goal goal) {
        Scenario scenario = searched.loaded().scenario();
        this.searched = searched;
        this.runs = new PointRuns(searched);
        this.goal = new Goal(goal.conditions(), runs.wholeKey(goal.key()), goal.range());
        this.expects = goal.expects(scenario, searched.protocols().measures());
        this.looks = Looks.of(scenario.measure());
        this.lines = lines();
        if (lines.stream().allMatch(line -> line.withoutEffect().isPresent())) {
            throw new InputException("--over must be a key that changes the results, but "
                    + lines.getFirst().withoutEffect().orElseThrow());
        }
    }

    private List<Line> lines() {
        String key = goal.key();
        if (key.matches("seed|(measure|sweep|monitor|live)\\..*")) {
            throw new InputException("--over must be a key of the simulated system or its load, not " + key);
        }
        Document document = runs.document(List.of());
        if (SweepForm.keysOfPoints(document).contains(key)) {
            throw new InputException("--over must be a key that can change by itself, but sweep.points sets " + key
                    + " together with others; remove it from the points");
        }
        List<List<Setting>> combinations = SweptSettings.of(document);
        Map<List<String>, List<Integer>> alike = new LinkedHashMap<>();
        for (int i = 0; i < combinations.size(); i++) {
            List<String> others =
                    others(combinations.get(i)).stream().map(Setting::text).toList();
            alike.computeIfAbsent(others, any -> new ArrayList<>()).add(i);
        }
        if (alike.size() > MAX_SERIES) {
            throw new InputException("--find can search at most " + MAX_SERIES
                    + " combinations of the other swept keys, not " + alike.size() + "; choose fewer with --set");
        }
        return alike.values().stream()
                .map(variants -> new Line(
                        runs,
                        goal,
                        searched.loaded().variants().get(variants.getFirst()),
                        others(combinations.get(variants.getFirst())),
                        variants.stream()
                                .flatMap(i -> combinations.get(i).stream())
                                .filter(setting -> setting.path().equals(key))
                                .map(setting -> setting.value().text().orElse(setting.yaml()))
                                .toList()))
                .toList();
    }

    private List<Setting> others(List<Setting> combination) {
        return combination.stream()
                .filter(setting -> !setting.path().equals(goal.key()))
                .toList();
    }

    /** Returns the scenario with the warnings that apply to a search. */
    public Loaded loaded() {
        Loaded loaded = searched.loaded();
        boolean limits = looks.trials().getLast()
                >= loaded.scenario().measure().precision().maxTrials();
        List<Remark> remarks = new ArrayList<>();
        for (Remark remark : loaded.remarks()) {
            if (remark.forecast()) {
                // It is about the value in the file, which the search replaces.
                continue;
            }
            if (!remark.key().equals(MAX_TRIALS)) {
                remarks.add(remark);
            } else if (!limits) {
                remarks.add(Remark.withoutEffect(
                        MAX_TRIALS,
                        "a point of this search has at most " + looks.trials().getLast() + " trials",
                        "raise measure.trials for more"));
            }
        }
        return new Loaded(loaded.scenario(), loaded.variants(), remarks);
    }

    /** Searches; the same scenario and seed give the same points. */
    public Found run(Host host) {
        Instant startedAt = Instant.now();
        List<Tried> points = new ArrayList<>();
        List<SearchRecord.Series> series = new ArrayList<>();
        List<Tried> inOrder = new ArrayList<>();
        for (Line line : lines) {
            Map<String, Tried> tried = new TreeMap<>();
            Bisection bisection = line.search(value -> {
                inOrder.add(tryOut(line, value, inOrder.stream().findFirst(), host));
                tried.put(value, inOrder.getLast());
                return inOrder.getLast().look();
            });
            List<SearchRecord.Point> ascending = new ArrayList<>();
            bisection.points().forEach((number, look) -> {
                SearchRecord.Value value = line.scale().value(number);
                points.add(tried.get(value.text()));
                ascending.add(new SearchRecord.Point(value, points.size(), look.side(), look.reason()));
            });
            series.add(new SearchRecord.Series(
                    line.labels(), line.changes(), bisection.result(), bisection.boundaries(), ascending));
        }
        ScenarioRun all = sweep(points);
        Runner run = host.run(all);
        SearchRecord search = new SearchRecord(
                goal.conditions(),
                expects.stream()
                        .filter(Expect.Bound.class::isInstance)
                        .map(expect -> ((Expect.Bound) expect).rule().stated())
                        .toList(),
                measures(points),
                goal.key(),
                goal.range(),
                looks.confidence(),
                looks.trials().getLast(),
                searched.resolved(),
                series);
        RunRecord record = PointRuns.record(all, run, startedAt).noting(notes());
        return new Found(RunRecordBuilder.builder(record).search(search).build(), run);
    }

    /**
     * Runs a point until it is decided.
     *
     * @param first the first point of the search. One of its trials leads each later run, because the first trial of a run
     *     is stored with the history of its clients, and that would take much space and memory for every point.
     */
    private Tried tryOut(Line line, String value, Optional<Tried> first, Host host) {
        Conditions conditions = new Conditions(expects, looks.risk());
        List<String> written = Stream.concat(first.stream().map(Tried::point), Stream.of(line.point(value)))
                .toList();
        ScenarioRun point = runs.of(settings(line, value, written, goal.conditions()), UnaryOperator.identity());
        List<VariantRecord> records = new ArrayList<>();
        Look look = looks.decide(trials -> {
            Runner run = host.run(point.withTrials(first.isPresent() ? List.of(1, trials) : List.of(trials)));
            records.add(run.records().getLast());
            return conditions.judge(records.getLast(), bound -> PointRuns.rulings(run, bound));
        });
        VariantRecord last = records.getLast();
        host.tried(labels(line, value).entrySet().stream()
                        .map(each ->
                                each.getKey().substring(each.getKey().lastIndexOf('.') + 1) + " = " + each.getValue())
                        .collect(Collectors.joining(", "))
                + ": condition " + SearchWords.word(look.side())
                + " (" + CountText.grouped(last.trialsDone(), "trial") + ")");
        return new Tried(
                line,
                value,
                look,
                last.trialsDone(),
                last.verdicts().stream()
                        .filter(verdict -> verdict.status() == Verdict.Status.BROKEN)
                        .map(Verdict::name)
                        .toList(),
                last.expectations().stream()
                        .filter(each -> each.status() == Verdict.Status.BROKEN && each.grounds() != null)
                        .map(each -> each.grounds().measure())
                        .toList());
    }

    private SortedMap<String, String> labels(Line line, String value) {
        SortedMap<String, String> labels = line.labels();
        labels.put(goal.key(), value);
        return labels;
    }

    /** The values of the first point also replace lists, such as those of policies, which would be swept again. */
    private List<Setting> settings(Line line, String value, List<String> points, List<String> expect) {
        List<String> settings = SearchRecord.settings(line.changes(), goal.key(), value);
        settings.add("sweep." + SweepForm.POINTS + "=[" + String.join(", ", points) + "]");
        settings.add("expect=" + YamlPrinter.flow(expect));
        settings.add("measure.precision={}");
        settings.add("answer="
                + YamlPrinter.flow(
                        expects.stream().map(BoundarySearch::subject).distinct().toList()));
        return line.settings(settings);
    }

    /** Returns the run of all points, which are named as in the scenario's own sweep. */
    private ScenarioRun sweep(List<Tried> points) {
        Tried first = points.getFirst();
        List<String> written = points.stream().map(Tried::point).toList();
        return runs.of(
                        settings(first.line(), first.value(), written, List.of()),
                        read -> new Loaded(
                                read.scenario(),
                                IntStream.range(0, points.size())
                                        .mapToObj(i -> new Variant(
                                                labels(
                                                        points.get(i).line(),
                                                        points.get(i).value()),
                                                read.variants()
                                                        .get(i)
                                                        .scenario()
                                                        .expecting(excused(points.get(i))),
                                                read.variants().get(i).refused()))
                                        .toList(),
                                loaded().remarks()))
                .withTrials(points.stream().map(Tried::trials).toList());
    }

    /**
     * Returns the failed checks of a point that do not fail the run: those that the scenario expects to fail, those that are
     * searched for, and beyond the boundary also that work was left undone.
     */
    private List<Expect> excused(Tried point) {
        Stream<Expect> allowed = point.line().variant().expectations().stream()
                .filter(expect -> expect instanceof Expect.Fails || expect instanceof Expect.Either);
        Stream<String> beyond = point.look().side() == SearchRecord.Side.MEETS
                ? Stream.empty()
                : Stream.of(Checks.PROGRESS, Checks.COMPLETE);
        return Stream.concat(Stream.concat(allowed, expects.stream()).map(BoundarySearch::subject), beyond)
                .filter(check -> point.failed().stream().anyMatch(name -> Checks.covers(check, name)))
                .distinct()
                .<Expect>map(Expect.Either::new)
                .toList();
    }

    /** Returns the name of the check or measure that an expectation is about. */
    private static String subject(Expect expect) {
        return switch (expect) {
            case Expect.Bound bound -> bound.measure().name();
            case Expect.Holds holds -> holds.check();
            case Expect.Fails fails -> fails.check();
            case Expect.Either either -> either.check();
            case Expect.With with -> subject(with.claim());
        };
    }

    /** Returns the bounded measures, and those of other services that broke a bound which covers them. */
    private List<String> measures(List<Tried> points) {
        Stream<String> written =
                expects.stream().filter(Expect.Bound.class::isInstance).map(BoundarySearch::subject);
        return Stream.concat(written, points.stream().flatMap(point -> point.deciding().stream()))
                .distinct()
                .toList();
    }

    private List<String> notes() {
        Scenario scenario = searched.loaded().scenario();
        List<String> notes = new ArrayList<>();
        if (scenario.expect().stream().anyMatch(expect -> !Checks.EXPECTABLE.contains(subject(expect)))) {
            notes.add("A search does not check the bounds in expect; a further --find adds one.");
        }
        if (scenario.measure().precision().isAsked()) {
            notes.add("A search ignores measure.precision, and adds trials where a point is undecided.");
        }
        return notes;
    }
}
