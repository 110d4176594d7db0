package dev.drydock.imports;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Source;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.scenario.text.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the drafts of several readers by the names of their services. It reports every join of unequal names. */
final class Join {
    static final int MOST_SERVICES = 500;
    private static final Set<String> FILLERS =
            Set.of("backend", "be", "bk", "upstream", "cluster", "pool", "servers", "service", "svc");

    private final Draft whole = new Draft();
    /** Services by the traced name or the file that the user joined with them; an entry is removed when it is used. */
    private final Map<String, String> asked = new LinkedHashMap<>();
    /** The name that each service has in its file. */
    private final Map<String, String> written = new LinkedHashMap<>();

    private final Map<String, String> latencyFiles = new HashMap<>();

    Join(List<String> joins) {
        for (String join : joins) {
            String[] sides = join.split("=", 2);
            if (sides.length < 2 || sides[0].isEmpty() || sides[1].isEmpty() || asked.put(sides[1], sides[0]) != null) {
                throw new InputException(
                        "--join " + join
                                + ": expected SERVICE=NAME, with each traced service or file once, such as api=checkout or api=latency.prom");
            }
        }
    }

    /** Adds a draft. Those of proxies must come first, then that of the traces. */
    void add(Draft part) {
        if (written.size() + part.services().size() > MOST_SERVICES) {
            throw new InputException(
                    "the files must have at most " + MOST_SERVICES + " services; import a part of them");
        }
        List<String> known = List.copyOf(written.keySet());
        List<String> free = new ArrayList<>(known);
        free.removeAll(asked.values().stream()
                .filter(name -> part.services().stream().anyMatch(each -> name.equals(asked.get(each.name()))))
                .toList());
        Map<String, String> names = new HashMap<>();
        for (DraftService service : part.services()) {
            Optional<String> partner = service.settings().has("proxy")
                    ? Optional.empty()
                    : chosen(service, part, known).or(() -> similar(service, part, free));
            String name = partner.orElseGet(() -> unused(service));
            if (names.containsValue(name)) {
                throw service.place()
                        .error("only one of its services can be " + name + "; choose it with --join " + name + "=NAME");
            }
            names.put(service.name(), name);
            written.putIfAbsent(name, service.name());
        }
        for (DraftService service : part.services()) {
            DraftService target = whole.service(names.get(service.name()), service.place());
            merge(service, target);
            service.calls()
                    .forEach(call ->
                            target.calls().add(new DraftService.Call(names.get(call.service()), call.settings())));
        }
        whole.ignored().addAll(part.ignored());
        whole.notes().addAll(part.notes());
    }

    Draft whole() {
        if (!asked.isEmpty()) {
            String name = asked.keySet().iterator().next();
            throw new InputException("--join: '" + name
                    + "' must be a traced service or a file of latencies; write the backend first, as in api=checkout");
        }
        List<String> unmeasured = whole.services().stream()
                .filter(each -> each.settings().has("proxy") && each.latency().isEmpty())
                .map(DraftService::name)
                .toList();
        if (!unmeasured.isEmpty()
                && whole.services().stream().anyMatch(each -> !each.settings().has("proxy"))) {
            whole.notes()
                    .add("No measured service is named like "
                            + Nearest.oneOf(unmeasured.stream().limit(3).toList()) + ". If one is the same, add --join "
                            + unmeasured.getFirst() + "=NAME.");
        }
        return whole;
    }

    private Optional<String> chosen(DraftService service, Draft part, List<String> known) {
        String file = service.place().file();
        return asked.keySet().stream()
                .filter(other -> other.equals(service.name())
                        || other.equals(valid(service.name()))
                        || (part.services().size() == 1
                                && Path.of(file)
                                        .toAbsolutePath()
                                        .normalize()
                                        .endsWith(Path.of(other).normalize())))
                .findFirst()
                .map(other -> {
                    String name = valid(asked.remove(other));
                    // Without a proxy or traces, the option only gives a name.
                    if (!known.contains(name) && whole.services().stream().anyMatch(each -> !isOnlyLatency(each))) {
                        throw new InputException("--join: unknown service '" + name + "'" + Nearest.hint(name, known));
                    }
                    return name;
                });
    }

    private Optional<String> similar(DraftService service, Draft part, List<String> free) {
        List<String> found = free.stream()
                .filter(name -> written.get(name).equals(service.name()))
                .toList();
        if (found.isEmpty()) {
            found = free.stream()
                    .filter(name -> part.find(written.get(name)).isEmpty())
                    .filter(name ->
                            service.name().isEmpty() || stem(written.get(name)).equals(stem(service.name())))
                    .toList();
        }
        String other = service.name().isEmpty() ? service.place().file() : valid(service.name());
        if (found.size() > 1
                || (found.isEmpty()
                        && !free.isEmpty()
                        && isOnlyLatency(service)
                        && part.services().size() == 1)) {
            List<String> candidates = found.isEmpty() ? free : found;
            throw service.place()
                    .error((service.name().isEmpty() ? "it" : other) + " must belong to one service, such as "
                            + Nearest.oneOf(candidates.stream()
                                    .limit(4)
                                    .map(name -> name + " ("
                                            + whole.find(name).orElseThrow().place() + ")")
                                    .toList())
                            + "; say which with --join "
                            + candidates.getFirst() + "=" + other);
        }
        found.stream()
                .filter(name -> !name.equals(other))
                .forEach(name -> whole.notes().add("Joined " + other + " with " + name + "."));
        return found.stream().findFirst();
    }

    private static boolean isOnlyLatency(DraftService service) {
        return service.latency().isPresent()
                && service.ownTime().isEmpty()
                && !service.settings().has("proxy");
    }

    private void merge(DraftService from, DraftService to) {
        if (isOnlyLatency(from)) {
            String earlier = latencyFiles.put(to.name(), from.place().file());
            if (earlier != null) {
                throw from.place()
                        .error(to.name() + " already has the latency of " + earlier
                                + "; leave one file out, or name its service with --join SERVICE=FILE");
            } else if (to.latency().isPresent()) {
                whole.notes()
                        .add("The latency of " + to.name() + " is that of "
                                + from.place().file() + ", not of the traces.");
            }
        }
        from.settings().all().forEach((key, value) -> {
            if (key.equals("servers.count")
                    && !to.servers().isEmpty()
                    && !to.settings().has(key)) {
                if (value.source().equals(Source.MEASURED)
                        && !value.yaml().equals(String.valueOf(to.servers().size()))) {
                    whole.notes()
                            .add(to.name() + " has the "
                                    + CountText.of(to.servers().size(), "server") + " of its proxy; the traces show "
                                    + value.yaml() + ".");
                }
            } else if (to.settings()
                    .get(key)
                    .map(old -> old.source().kind().compareTo(value.source().kind()) < 0)
                    .orElse(true)) {
                to.settings().set(key, value.yaml(), value.source());
            }
        });
        to.servers().addAll(from.servers());
        to.ignored().addAll(from.ignored());
        // Only traces tell requests from outside from calls.
        if (to.ownTime().isEmpty()) {
            from.rate().ifPresent(to::rate);
        }
        from.latency().ifPresent(to::latency);
        from.ownTime().ifPresent(to::ownTime);
    }

    private String unused(DraftService service) {
        String wanted = valid(service.name());
        String name = wanted;
        for (int number = 2; written.containsKey(name); number++) {
            name = wanted + "-" + number;
        }
        if (!name.equals(wanted)) {
            whole.notes().add(wanted + " of " + service.place() + " is called " + name + ".");
        }
        return name;
    }

    /** Returns a name that a service of a scenario may have, without any IP address in it. */
    static String valid(String name) {
        String word = name.substring(0, Math.min(name.length(), 100))
                .replaceAll("\\d{1,3}([._-]\\d{1,3}){3}", "")
                .replaceAll("[^\\w-]+", "-")
                .replaceAll("^[_-]+|[_-]+$", "");
        return word.isEmpty()
                ? "api"
                : Character.isLetter(word.charAt(0)) && !word.equals("group") ? word : "service-" + word;
    }

    /** Returns what {@code be_cart}, {@code cart-svc} and {@code CartService} have in common. */
    private static String stem(String name) {
        String stem = Stream.of(
                        name.toLowerCase(Locale.ROOT).replaceAll("service$", "").split("[^\\p{L}\\d]+"))
                .filter(word -> !FILLERS.contains(word))
                .collect(Collectors.joining());
        return stem.isEmpty() ? name : stem;
    }
}
