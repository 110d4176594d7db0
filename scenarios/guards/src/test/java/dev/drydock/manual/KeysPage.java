package dev.drydock.manual;

import static dev.drydock.manual.Markdown.code;

import dev.drydock.protocol.KeyRole;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.KeyRoles;
import dev.drydock.scenario.keys.ScenarioKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reference of scenario files, from their JSON Schema. A map that is large or used twice has a section of its own. */
final class KeysPage {
    static final String FILE = "reference-keys.md";

    /** A map with more keys than this, counting those below it, is large. */
    private static final int FEW = 12;

    private static final String ABOUT = """
            This page lists every key of a scenario file. `a.b` is the key `b` in the map `a`, which is also how `--set` and
            `sweep` name it. `[]` is an item of a list, and `NAME` a name that you choose. Adjacent keys in **bold** are
            alternatives: write exactly one of them. A key is optional unless it is marked as required. Top-level keys that
            begin with `x-` may hold anything, such as values for YAML aliases.""";

    private static final String SEE_ALSO = """
            The options of protocols, policies and orchestrators are in [Protocols and policies](reference-policies.md). You
            can copy from these valid files, which use every key: [groups](../scenarios/reference.yaml),
            [services](../scenarios/reference-services.yaml), [queues](../scenarios/reference-queues.yaml) and
            [containers](../scenarios/reference-containers.yaml).""";

    private final Protocols protocols;
    private final Schema root;
    private final ValueTypes types = new ValueTypes("");
    private final Map<Schema, Integer> uses = new HashMap<>();
    private final Map<Schema, Section> sectionOf = new HashMap<>();

    /** A map with the path at which it is first used, and the sections that its table leads to. */
    private record Section(String path, Schema map, List<List<String>> rows, List<Section> below) {
        Stream<Section> all() {
            return Stream.concat(Stream.of(this), below.stream().flatMap(Section::all));
        }
    }

    KeysPage(Protocols protocols) {
        this.protocols = protocols;
        root = new Schema(ScenarioKeys.schema(protocols));
        count(root);
        root.named("definitions").values().forEach(this::count);
    }

    private void count(Schema value) {
        if (value.maps().isEmpty() || uses.merge(value.shape(), 1, Integer::sum) == 1) {
            value.children().distinct().forEach(this::count);
        }
    }

    private static int size(Schema value) {
        return value.maps().stream().mapToInt(map -> map.keys().size()).sum()
                + value.children().mapToInt(KeysPage::size).sum();
    }

    String page() {
        Section top = new Section("", root, new ArrayList<>(), new ArrayList<>());
        fill(top);
        Markdown page = new Markdown("Keys of scenario files");
        page.paragraph(ABOUT);
        page.paragraph(SEE_ALSO);
        page.heading(2, "Top level");
        page.table(KeyTable.COLUMNS, top.rows());
        ValueTypes.write(page, root.named("definitions"));
        times(page);
        for (Section first : top.below()) {
            first.all().forEach(section -> {
                page.heading(section.path().equals(first.path()) ? 2 : 3, code(section.path()));
                page.table(KeyTable.COLUMNS, section.rows());
            });
        }
        roles(page);
        editors(page);
        return page.page();
    }

    private void fill(Section section) {
        section.rows().addAll(new KeyTable(types, (path, value) -> link(section, path, value)).rows("", section.map()));
        section.below().forEach(this::fill);
    }

    private Optional<String> link(Section parent, String key, Schema value) {
        String path = parent.path().isEmpty() ? key : parent.path() + "." + key;
        Optional<String> options = PoliciesPage.link(protocols, path, value);
        Optional<String> defined = value.reference();
        Schema map = defined.map(root.named("definitions")::get).orElse(value).shape();
        if (options.isPresent() || map.maps().isEmpty() || defined.equals(Optional.of("time"))) {
            return options;
        }
        boolean isShared = uses.get(map) > 1 && size(map) > 2;
        if (!parent.path().isEmpty() && defined.isEmpty() && !isShared && size(map) <= FEW) {
            return Optional.empty();
        }
        Section section = sectionOf.computeIfAbsent(map, any -> {
            parent.below().add(new Section(path, map, new ArrayList<>(), new ArrayList<>()));
            return parent.below().getLast();
        });
        String text = section.path().equals(path) ? "map" : "map as in " + code(section.path());
        return Optional.of(Markdown.link(text, "", section.path()));
    }

    private void times(Markdown page) {
        page.heading(2, ValueTypes.TIMES);
        page.paragraph("""
                A value of this type is drawn at random each time it is needed. Write a fixed duration such as `5ms`, a
                uniform range such as `30ms..40ms`, or a distribution such as `{ lognormal: { median: 1ms, p99: 8ms } }`:""");
        new KeyTable(types, (path, value) -> Optional.empty())
                .write(page, root.named("definitions").get("time"));
    }

    private static void roles(Markdown page) {
        page.heading(2, "Roles");
        page.paragraph("""
                The role of a key decides whether a cure may change it. A cure changes a *setting*, or else raises *capacity*. It
                never changes the *world* or the *experiment*, and never weakens *safety*. A key that is not listed has the role of its
                block. A plug-in's option can declare its role with `@OptionRole(KeyRole.SETTING)`; without that, only the options of
                policies count as settings.""");
        Map<String, Map<KeyRole, List<String>>> blocks = new TreeMap<>();
        KeyRoles.listed()
                .forEach((path, role) -> blocks.computeIfAbsent(
                                path.substring(0, Math.max(0, path.lastIndexOf('.'))), any -> new TreeMap<>())
                        .computeIfAbsent(role, any -> new ArrayList<>())
                        .add(code(path.substring(path.lastIndexOf('.') + 1))));
        List<List<String>> rows = new ArrayList<>();
        blocks.forEach((block, roles) -> rows.add(List.of(
                block.isEmpty() ? "top level" : code(block),
                roles.entrySet().stream()
                        .map(each -> "**" + each.getKey().name().toLowerCase(Locale.ROOT) + "**: "
                                + String.join(", ", each.getValue()))
                        .collect(Collectors.joining("; ")))));
        page.table(List.of("block", "roles of its keys"), rows);
    }

    private static void editors(Markdown page) {
        page.heading(2, "In an editor");
        page.paragraph("With the schema, your editor can complete these keys, explain them and mark errors:");
        page.block("sh", "drydock schema > drydock.schema.json");
        page.paragraph("""
                Start the scenario with one of these lines. The first is for VS Code with Red Hat's YAML extension, and for
                other editors that use its language server. The second is for IntelliJ IDEA and other JetBrains editors.""");
        page.block("yaml", """
                # yaml-language-server: $schema=drydock.schema.json
                # $schema: drydock.schema.json""");
    }
}
