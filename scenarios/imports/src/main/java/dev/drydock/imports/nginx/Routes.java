package dev.drydock.imports.nginx;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds where a configuration sends requests, and makes a service of each target. */
final class Routes {
    private final Draft draft = new Draft();
    private final Statement root;
    private final Map<Target, Scope> upstreams = new LinkedHashMap<>();
    private final Map<Target, List<Route>> routes = new LinkedHashMap<>();

    /** Every block, with the services to which it or its inner blocks lead. */
    private final Map<Scope, Set<DraftService>> reached = new LinkedHashMap<>();

    private int suffix = 1;

    private record Target(boolean stream, String name) {}

    Routes(Statement root) {
        this.root = root;
        walk(new Scope(root, root.body(), null));
    }

    private void walk(Scope scope) {
        List<Statement> ports = scope.own("listen");
        if (!ports.isEmpty() && ports.stream().allMatch(port -> port.arguments().contains("udp"))) {
            draft.ignored().add(new Ignored("listen udp", ports.getFirst().place()));
            return;
        }
        reached.put(scope, new HashSet<>());
        for (Statement each : scope.block.body()) {
            Vocabulary.check(each);
            if (Vocabulary.BLOCKS.contains(each.name())) {
                walk(new Scope(each, each.body(), scope));
            } else if (each.is("upstream")) {
                Target target = new Target(scope.isIn("stream"), each.value().toLowerCase(Locale.ROOT));
                Scope first = upstreams.put(target, new Scope(each, List.of(), scope));
                if (first != null) {
                    throw each.place().error("an upstream must have its own name, not that at " + first.block.place());
                }
            } else if (Vocabulary.PASS.matcher(each.name()).matches()) {
                Route route = new Route(scope.find(each.name()).orElseThrow(), scope);
                routes.computeIfAbsent(new Target(scope.isIn("stream"), route.target()), absent -> new ArrayList<>())
                        .add(route);
            }
        }
    }

    Draft draft() {
        routeOtherUpstreams();
        routes.forEach((target, all) -> all.sort(Comparator.comparingInt(Route::rank)));
        routes.keySet().stream()
                .sorted(Comparator.comparing((Target target) -> !upstreams.containsKey(target))
                        .thenComparingInt(
                                target -> routes.get(target).getFirst().rank()))
                .forEach(this::addService);
        listOthers();
        if (routes.isEmpty()) {
            throw draft.ignored().stream()
                    .filter(each -> each.directive().equals("include"))
                    .map(each -> each.place()
                            .error("this include must be found, as nothing else passes requests on;"
                                    + " copy the whole folder, or import the output of nginx -T"))
                    .findFirst()
                    .orElse(root.place()
                            .error("it must pass HTTP or TCP on to servers, as with proxy_pass, but does not"));
        }
        return draft;
    }

    /** Gives the upstreams that no location names to one with a variable, or to the defaults if there is no location. */
    private void routeOtherUpstreams() {
        Map<Boolean, Route> variable = new LinkedHashMap<>();
        routes.forEach((target, all) ->
                all.stream().filter(Route::isVariable).forEach(route -> variable.putIfAbsent(target.stream(), route)));
        boolean alone = routes.isEmpty() && draft.ignored().isEmpty();
        upstreams.forEach((target, upstream) -> {
            Statement block = upstream.block;
            Route route = variable.get(target.stream());
            if (routes.containsKey(target)) {
                return;
            } else if (alone) {
                route = new Route(
                        new Statement("proxy_pass", block.arguments(), List.of(), block.place()), upstream.parent);
                draft.ignored().add(new Ignored("upstream", block.place(), "a location with the defaults uses it"));
            }
            if (route == null) {
                draft.ignored().add(new Ignored("unused upstream", block.place()));
            } else {
                List<Route> all = route.target().contains("$")
                        ? routes.remove(new Target(target.stream(), route.target()))
                        : null;
                routes.put(target, all == null ? new ArrayList<>(List.of(route)) : all);
            }
        });
    }

    private void addService(Target target) {
        List<Route> all = routes.get(target);
        Optional<Statement> upstream =
                Optional.ofNullable(upstreams.get(target)).map(scope -> scope.block);
        Statement where = upstream.orElse(all.getFirst().pass());
        String base = upstream.map(Statement::value).orElse("backend");
        String name = base;
        while (draft.find(name).isPresent()) {
            name = base + "-" + ++suffix;
        }
        DraftService service = draft.service(name, where.place());
        new Upstream(service, where, all).read();
        for (Route route : all) {
            for (Scope scope = route.scope(); scope != null; scope = scope.parent) {
                reached.get(scope).add(service);
            }
        }
    }

    /** Lists unknown directives, except in virtual servers that pass nothing on. */
    private void listOthers() {
        Set<Ignored> shared = new LinkedHashSet<>();
        for (Scope scope : reached.keySet()) {
            Scope around = scope;
            while (reached.get(around).isEmpty() && around.parent != null && !around.block.is("server")) {
                around = around.parent;
            }
            Set<DraftService> services = reached.get(around);
            for (Statement each : scope.block.body()) {
                if (Vocabulary.isListed(each)
                        && (!services.isEmpty() || each.name().matches("include|.*pass"))) {
                    (services.size() == 1 ? services.iterator().next().ignored() : shared)
                            .add(new Ignored(each.name(), each.place(), each.is("include") ? "not found" : ""));
                }
            }
        }
        draft.ignored().addAll(shared);
    }
}
