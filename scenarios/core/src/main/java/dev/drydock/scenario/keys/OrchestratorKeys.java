package dev.drydock.scenario.keys;

import dev.drydock.orchestrator.placement.PlacementOrchestrator;
import dev.drydock.orchestrator.placement.PlacementSpec;
import dev.drydock.orchestrator.placement.PlacementTerms;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.ChoiceForm;
import dev.drydock.scenario.form.ChoiceForm.Alternative;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.sim.orchestration.OrchestratorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Orchestrators, and {@code placement:} with a placement policy. */
final class OrchestratorKeys {
    private static final String PLACEMENT = "placement";

    private OrchestratorKeys() {}

    static Form<Chosen> form(Protocols protocols) {
        List<PlugIn<Chosen>> plugIns = protocols.orchestrators().values().stream()
                .map(OrchestratorKeys::orchestrator)
                .toList();
        List<Alternative<? extends Chosen>> alternatives =
                new ArrayList<>(PlugIn.alternatives("an orchestrator", plugIns, Chosen::name, Chosen::options));
        alternatives.add(new Alternative<>(
                PLACEMENT,
                TimeForms.wrapped(
                        PLACEMENT,
                        policy(protocols.placements()),
                        "Replicas are placed by a placement policy, also after a failure.",
                        "best-fit"),
                chosen -> ((Chosen) chosen).policy().isPresent()));
        return new NamedForm<>(
                "orchestrator", new ChoiceForm<>("an orchestrator", "swarm or { placement: best-fit }", alternatives));
    }

    @SuppressWarnings("unchecked") // The options are read in the form of the provider's own record.
    private static <O extends Record> PlugIn<Chosen> orchestrator(OrchestratorProvider<O> provider) {
        return new PlugIn<>(
                provider.name(),
                provider.summary(),
                provider.defaults(),
                options -> new Chosen(provider.name(), Optional.empty(), options, provider.create((O) options)));
    }

    /** Returns the form of placement policies as orchestrators. */
    static Form<Chosen> policy(SortedMap<String, PlacementPolicyProvider<?>> providers) {
        return placements(providers)
                .as(
                        spec -> new Chosen(
                                PLACEMENT,
                                Optional.of(spec.name()),
                                spec.options(),
                                PlacementOrchestrator.factory(spec, PlacementTerms.DEFAULT)),
                        chosen -> placement(providers.get(chosen.policy().orElseThrow()))
                                .build()
                                .apply(chosen.options()));
    }

    /** Returns the form of placement policies. */
    static Form<PlacementSpec<?>> placements(SortedMap<String, PlacementPolicyProvider<?>> providers) {
        List<PlugIn<PlacementSpec<?>>> plugIns =
                providers.values().stream().map(OrchestratorKeys::placement).toList();
        return new NamedForm<>(
                "placement policy",
                new ChoiceForm<>(
                        "a placement policy",
                        "best-fit",
                        PlugIn.alternatives(
                                "a placement policy", plugIns, PlacementSpec::name, PlacementSpec::options)));
    }

    @SuppressWarnings("unchecked") // The options are read in the form of the provider's own record.
    private static <O extends Record> PlugIn<PlacementSpec<?>> placement(PlacementPolicyProvider<O> provider) {
        return new PlugIn<>(provider.name(), provider.summary(), provider.defaults(), options -> {
            provider.create((O) options);
            return new PlacementSpec<>(provider, (O) options);
        });
    }
}
