package dev.drydock.report;

import static j2html.TagCreator.button;
import static j2html.TagCreator.code;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.section;
import static j2html.TagCreator.summary;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.Quantities;
import j2html.tags.DomContent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Section with the scenario as written and as run, and the command that repeats the run. */
final class ScenarioSection {
    /** More characters of a scenario are not shown; it contains every time of its data files. */
    private static final int LONGEST = 1 << 20;

    private ScenarioSection() {}

    static DomContent of(RunRecord run) {
        return each(again(run), PageFrame.folded(scenario(run)));
    }

    private static DomContent again(RunRecord run) {
        return section(
                h2("Run it again"),
                command(run),
                p("The same scenario, seed and version give the same trace hash on every machine.")
                        .withClass("note"),
                details(
                                summary("Seed, version, hashes and machine"),
                                dl(each(facts(run), fact -> div(dt(fact.getKey()), dd(fact.getValue()))))
                                        .withClass("facts wide"))
                        .withClass("printed"));
    }

    private static DomContent scenario(RunRecord run) {
        return section(
                h2("Scenario"),
                details(
                                summary("As written: " + run.file()),
                                pre(HighlightedYaml.highlighted(run.source()))
                                        .withClass("yaml")
                                        .attr("tabindex", "0"))
                        .attr("open"),
                details(
                        summary("As run, with every default"),
                        pre(HighlightedYaml.highlighted(shortened(run.scenario())))
                                .withId("resolved")
                                .withClass("yaml")
                                .attr("tabindex", "0")));
    }

    /** Renders the command that repeats the run, with a button that copies it. */
    static DomContent command(RunRecord run) {
        return div(
                        pre(code(run.command()).withId("command")).attr("tabindex", "0"),
                        button("Copy").withType("button").withId("copy").withClass("needs-script"))
                .withClass("command");
    }

    private static String shortened(String scenario) {
        return scenario.length() <= LONGEST
                ? scenario
                : scenario.substring(0, scenario.lastIndexOf('\n', LONGEST) + 1)
                        + "# The rest is too long for this page; run.json has all of it.\n";
    }

    private static List<Map.Entry<String, String>> facts(RunRecord run) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Seed", Long.toString(run.seed()));
        facts.put("Version", run.version());
        facts.put("Scenario digest (SHA-256)", run.digest());
        List<String> labels = new Labels(run).variants();
        for (int i = 0; i < labels.size(); i++) {
            String name = labels.size() == 1 ? "Trace hash" : "Trace hash, " + labels.get(i);
            facts.put(name, run.variants().get(i).traceHash());
        }
        Machine machine = run.machine();
        facts.put(
                "Machine",
                machine.operatingSystem() + " " + machine.architecture() + ", "
                        + CountText.of(machine.processors(), "processor") + ", Java " + machine.java());
        facts.put("Started", machine.startedAt());
        facts.put("Took", Quantities.time(machine.wallMillis() * 1e6));
        return List.copyOf(facts.entrySet());
    }
}
