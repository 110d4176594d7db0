package dev.drydock.imports.haproxy;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.protocol.InputException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes a service of each {@code backend} and {@code listen} section that has servers. */
public final class HaproxyReader implements ImportReader {
    private static final Pattern ADDRESS = Pattern.compile("\\d(\\.\\d{1,3}){3}|::");

    @Override
    public String format() {
        return "HAProxy";
    }

    @Override
    public boolean recognises(InputFile file) {
        return file.start()
                .lines()
                .map(line -> line.split("#", 2)[0].strip())
                .filter(line -> !line.isEmpty() && !line.startsWith("."))
                .limit(file.path().toString().contains(".cfg") ? Long.MAX_VALUE : 1)
                .filter(line -> !line.endsWith(";") && !line.endsWith("{"))
                .map(line -> line.split("\\s", 2)[0])
                .anyMatch(word -> Keywords.PROXY_SECTION.has(word) || Keywords.OTHER_SECTION.has(word));
    }

    @Override
    public Draft read(List<InputFile> files, Load load) {
        if (!load.variables().getOrDefault(Conditions.BRANCH, "0.0").matches("\\d{1,3}(\\.\\d{1,3}){1,2}")) {
            throw new InputException(Conditions.BRANCH + " must be a version of HAProxy, such as 3.2");
        }
        Draft draft = new Draft();
        Configuration all = new Configuration(files, load.variables(), draft.ignored());
        List<Section> enabled = all.proxies.stream()
                .filter(each -> !each.settings.containsKey("disabled"))
                .toList();
        List<Section> frontends =
                enabled.stream().filter(each -> !each.is("backend")).toList();
        // A name that is computed for each request can be that of any backend.
        frontends.stream()
                .filter(each -> each.routes.stream().anyMatch(name -> name.contains("%")))
                .forEach(each -> draft.ignored().addAll(each.ignored));
        // An answer is about the first service, so those come first that get requests by default.
        Set<String> usual =
                frontends.stream().map(HaproxyReader::defaultBackend).collect(Collectors.toSet());
        enabled.stream()
                .filter(each -> !each.servers.isEmpty())
                .sorted(Comparator.comparing(each -> !usual.contains(each.header.word(0))))
                .forEach(backend -> add(backend, frontends, all, draft));
        if (draft.services().isEmpty()) {
            throw files.getLast()
                    .at(0)
                    .error(
                            "no backend or listen section has an enabled server for HTTP or TCP; give all files of the configuration, and its variables with --env");
        }
        return draft;
    }

    private static String defaultBackend(Section frontend) {
        String name = frontend.word("default_backend");
        return name.isEmpty() && frontend.is("listen") ? frontend.header.word(0) : name;
    }

    private static void add(Section section, List<Section> frontends, Configuration all, Draft draft) {
        Line header = section.header;
        String name = header.word(0);
        Backend backend = new Backend(section, all);
        if (draft.find(name).isPresent()) {
            throw header.needs("a name that no other backend has");
        } else if (backend.balances()) {
            backend.fill(
                    draft.service(
                            ADDRESS.matcher(name).find()
                                    ? "backend " + (draft.services().size() + 1)
                                    : name,
                            header.place()),
                    frontends.stream()
                            .filter(each -> defaultBackend(each).equals(name) || each.routes.contains(name))
                            .toList());
        } else {
            draft.notes()
                    .add("The section at " + header.place() + " is left out: none of its servers takes HTTP or TCP.");
        }
    }
}
