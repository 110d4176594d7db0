package dev.drydock.manual;

import dev.drydock.scenario.limit.Limit;
import dev.drydock.scenario.limit.ListedLimit;
import dev.drydock.scenario.limit.ModelledSystem;
import dev.drydock.scenario.limit.ShownIf;
import dev.drydock.scenario.limit.Topic;
import java.util.List;
import java.util.stream.Stream;

/** The page of the manual that lists the limits of the model, and the real systems that it follows. */
final class LimitsPage {
    static final String FILE = "limits.md";

    private LimitsPage() {}

    static String page() {
        Markdown page = new Markdown("Limits of the model");
        page.paragraph("""
            What does the model leave out, and could that change your answer? This page lists the known limits. A run names
            those that could affect its answer: in the terminal, in the report's section Why, and under `limits` in JSON. Which
            ones it names depends on the scenario, on its results, and on the measures that the answer, the expectations or
            the ranking use. Most runs have none. The one that can mislead most is beside the answer, unless that has a graver caveat. A limit never changes the exit status.""");
        page.paragraph("""
            Limits marked *only listed here* never appear in a run, because no scenario can ask for the feature or no run can
            detect the case. Settings that Drydock ignores in Compose files and manifests are [named in
            warnings](placement.md#what-an-answer-ignores). [Model against reality](calibration.md) compares the model with
            real systems.""");
        addSystems(page);
        for (Topic topic : Topic.values()) {
            addLimits(page, topic);
        }
        return page.page();
    }

    private static void addSystems(Markdown page) {
        page.heading(2, "Versions");
        page.paragraph("""
            Keys that are named after a real system's settings behave as in these versions, apart from the limits below. A
            run lists the versions that it uses after "Modelled on" in the terminal and the report, and as `systems` in JSON.""");
        page.table(
                List.of("system", "version", "used by"),
                Stream.of(ModelledSystem.values())
                        .map(system -> List.of(system.title(), system.version(), condition(system)))
                        .toList());
        page.paragraph("""
            You get a warning for a value that the real system would refuse or replace. The simulated registries and gRPC
            clients replace such a value as the real ones do. If Kafka's broker would refuse a timeout, [no consumer joins
            the group](queues.md#times-that-the-broker-refuses).""");
    }

    private static void addLimits(Markdown page, Topic topic) {
        String name = topic.page().substring(topic.page().indexOf('#') + 1);
        page.heading(2, Character.toUpperCase(name.charAt(0)) + name.substring(1));
        page.paragraph("For how this is modelled, see " + guides(topic) + ".");
        List<List<String>> shown = Stream.of(Limit.values())
                .filter(limit -> limit.topic() == topic)
                .map(limit -> List.of(Markdown.code(limit.id()), Markdown.text(limit.text()), condition(limit)))
                .toList();
        if (!shown.isEmpty()) {
            page.table(List.of("name", "limit", "shown if"), shown);
        }
        page.table(
                List.of("only listed here"),
                ListedLimit.ALL.stream()
                        .filter(limit -> limit.topic() == topic)
                        .map(limit -> List.of(limit.text()))
                        .toList());
    }

    private static String guides(Topic topic) {
        return switch (topic) {
            case PROCESSORS -> "[Processors](placement.md#processors-limits-and-shared-cores)";
            case CONNECTIONS -> "[Connections](discovery.md#connections)";
            case QUEUES -> "[Message queues](queues.md)";
            case DISCOVERY -> "[Discovery](discovery.md)";
            case BALANCING -> "[Load balancing](balancing.md)";
            case GROUPS -> "[Consensus groups](simulator.md)";
            case ORCHESTRATORS -> "[Docker, Swarm and Kubernetes](orchestrators.md)";
        };
    }

    private static String condition(Enum<?> constant) {
        try {
            return constant.getDeclaringClass()
                    .getField(constant.name())
                    .getAnnotation(ShownIf.class)
                    .value();
        } catch (NoSuchFieldException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
