package dev.drydock.imports.haproxy;

import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.InputFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The sections of files that HAProxy reads one after the other, as with several {@code -f}. */
final class Configuration {
    private static final int LARGEST = 4 << 20;
    private static final int MOST_SECTIONS = 1_000;
    private static final int MOST_IGNORED = 1_000;

    final Map<String, String> variables;
    final List<Section> proxies = new ArrayList<>();
    final Section global;

    /** By name, and the latest also under the empty name. */
    private final Map<String, Section> defaults = new HashMap<>();

    private Section current;
    private int sections;
    private int servers;

    Configuration(List<InputFile> files, Map<String, String> given, List<Ignored> ignored) {
        variables = new HashMap<>(given);
        global = new Section(new Line("global", List.of(), files.getFirst().at(0), false));
        Words words = new Words(variables);
        Conditions conditions = new Conditions(variables, ignored);
        for (InputFile file : files) {
            current = null;
            List<String> lines = file.text(LARGEST).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                words.split(lines.get(i), file.at(i + 1))
                        .filter(conditions::applies)
                        .ifPresent(this::add);
            }
            conditions.endFile();
        }
        ignored.addAll(global.ignored);
    }

    private void add(Line line) {
        if (line.name().startsWith("{") || line.name().startsWith("<%")) {
            throw line.place().error("this is a template; import the file that is made from it");
        } else if (Keywords.PROXY_SECTION.has(line.name())) {
            begin(line);
        } else if (Keywords.OTHER_SECTION.has(line.name())) {
            current = line.name().equals("global") ? global : new Section(line);
        } else if (current == null) {
            throw line.place()
                    .error("a file of HAProxy must begin with a section, such as global, defaults or backend");
        } else if (current.is("global")) {
            switch (line.name()) {
                case "setenv" -> variables.put(line.word(0), line.word(1));
                case "presetenv" -> variables.putIfAbsent(line.word(0), line.word(1));
                case "unsetenv" -> line.arguments().forEach(variables::remove);
                case "resetenv" -> variables.keySet().retainAll(new HashSet<>(line.arguments()));
                default -> global.add(line);
            }
        } else if (Keywords.PROXY_SECTION.has(current.header.name())) {
            servers -= current.servers.size();
            current.add(line);
            servers += current.servers.size();
        }
        if (sections > MOST_SECTIONS || servers > Section.MOST_SERVERS || current.ignored.size() > MOST_IGNORED) {
            throw line.place()
                    .error(
                            "a configuration may have at most 1,000 sections, 1,000 rules in each, and 10,000 servers; import a part of it");
        }
    }

    private void begin(Line header) {
        sections++;
        current = new Section(header);
        boolean isDefaults = current.is("defaults");
        int from = isDefaults && header.word(0).equals("from") ? 0 : 1;
        boolean namesDefaults = header.word(from).equals("from");
        Section inherited = defaults.get(namesDefaults ? header.word(from + 1) : "");
        if (namesDefaults && inherited == null) {
            throw header.needs("the name of an earlier defaults section after from; give that section's file first");
        } else if (inherited != null && (namesDefaults || !isDefaults)) {
            current.inherit(inherited);
        }
        if (isDefaults) {
            defaults.put("", current);
            defaults.put(header.word(0), current);
        } else if (header.word(0).matches("[\\w.:-]+")) {
            proxies.add(current);
        } else {
            throw header.needs("a name of letters, digits and - _ . :");
        }
    }
}
