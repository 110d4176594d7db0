package dev.drydock.imports.draft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Services as one reader, or all of them together, found them. Readers add to the lists that it returns. */
public final class Draft {
    private final Settings settings = new Settings();
    private final SequencedMap<String, DraftService> services = new LinkedHashMap<>();
    private final List<Ignored> ignored = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * Returns the service of this name, and adds it if it is new.
     *
     * @param name as in the file, but never an address; empty if the file names none, like most histograms
     */
    public DraftService service(String name, Place place) {
        return services.computeIfAbsent(name, key -> new DraftService(key, place));
    }

    public Optional<DraftService> find(String name) {
        return Optional.ofNullable(services.get(name));
    }

    public List<DraftService> services() {
        return List.copyOf(services.values());
    }

    /** Keys at the top of the scenario, such as {@code duration}. */
    public Settings settings() {
        return settings;
    }

    /** Returns true if another service calls this one. */
    public boolean isCalled(DraftService service) {
        return services.values().stream()
                .filter(each -> !each.calls().isEmpty())
                .flatMap(each -> each.calls().stream())
                .anyMatch(call -> call.service().equals(service.name()));
    }

    public void keepOnly(Set<String> names) {
        services.keySet().retainAll(names);
    }

    /** Moves a service to the top, so that a run's answer is about it. */
    public void putFirst(DraftService service) {
        services.putFirst(service.name(), service);
    }

    /** Directives that concern all services of this draft. */
    public List<Ignored> ignored() {
        return ignored;
    }

    /** Short sentences for the user, such as the number of spans without a parent. */
    public List<String> notes() {
        return notes;
    }
}
