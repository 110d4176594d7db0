package dev.drydock.scenario;

import dev.drydock.engine.node.guest.HostedProvider;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.Measures;
import dev.drydock.record.SectionProvider;
import dev.drydock.scenario.example.AbdProvider;
import dev.drydock.scenario.example.ChainReplicationProvider;
import dev.drydock.scenario.example.TwoPhaseCommitProvider;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.program.ProgramStarter;
import dev.drydock.sim.operator.LeaderPolicySpec;
import dev.drydock.sim.orchestration.OrchestratorProvider;
import dev.drydock.sim.service.Brokers;
import dev.drydock.trial.PartProvider;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The protocols, balancing, placement and leader policies, orchestrators, parts, measures and sections available to scenario files by name.
 *
 * @param byName every provider of a protocol
 * @param policies every provider of a balancing policy, by its name
 * @param placements every provider of a placement policy, by its name
 * @param orchestrators every provider of an orchestrator, by its name
 * @param parts every provider of a further kind of part, by its key
 * @param measureProviders every provider of a measure, in order of their names
 * @param measures Drydock's own, and those of the providers of parts and measures
 * @param sections every provider of a section of reports, by its name
 * @param jars the plug-ins that were added by {@link #with}
 * @param programs the provider of programs, which starts nothing unless it comes from {@link #allowing}
 */
public record Protocols(
        SortedMap<String, ProtocolProvider<?, ?, ?>> byName,
        SortedMap<String, PolicyProvider<?>> policies,
        SortedMap<String, PlacementPolicyProvider<?>> placements,
        SortedMap<String, OrchestratorProvider<?>> orchestrators,
        SortedMap<String, PartProvider<?>> parts,
        List<MeasureProvider> measureProviders,
        MeasureCatalogue measures,
        SortedMap<String, SectionProvider> sections,
        List<Path> jars,
        ProgramProvider programs) {
    /** The name of the class loader of plug-ins, by which stack traces show whose code failed. */
    public static final String PLUG_INS = "plug-ins";

    /** The lists of providers that only live runs or grpc-java read. */
    private static final List<String> OTHER_LISTS = List.of(
            "META-INF/services/dev.drydock.live.system.StoreSystem",
            "META-INF/services/dev.drydock.live.proxy.ProxySystem",
            "META-INF/services/io.grpc.LoadBalancerProvider");

    private static final List<ProtocolProvider<?, ?, ?>> SERVING_EXAMPLES =
            List.of(new AbdProvider(), new ChainReplicationProvider());

    /** Creates a set of providers that starts no programs. */
    public Protocols(
            SortedMap<String, ProtocolProvider<?, ?, ?>> byName,
            SortedMap<String, PolicyProvider<?>> policies,
            SortedMap<String, PlacementPolicyProvider<?>> placements,
            SortedMap<String, OrchestratorProvider<?>> orchestrators,
            SortedMap<String, PartProvider<?>> parts,
            List<MeasureProvider> measureProviders,
            MeasureCatalogue measures,
            SortedMap<String, SectionProvider> sections,
            List<Path> jars) {
        this(
                byName,
                policies,
                placements,
                orchestrators,
                parts,
                measureProviders,
                measures,
                sections,
                jars,
                ProgramProvider.REFUSING);
    }

    /** Creates a set of providers without further parts or measures. */
    public Protocols(
            SortedMap<String, ProtocolProvider<?, ?, ?>> byName,
            SortedMap<String, PolicyProvider<?>> policies,
            SortedMap<String, PlacementPolicyProvider<?>> placements,
            SortedMap<String, OrchestratorProvider<?>> orchestrators) {
        this(
                byName,
                policies,
                placements,
                orchestrators,
                Collections.emptySortedMap(),
                List.of(),
                Measures.catalogue(),
                Collections.emptySortedMap(),
                List.of());
    }

    /** The built-in providers. */
    public static Protocols builtIn() {
        return of(OwnJars.classLoader(), List.of(), new ProviderNames());
    }

    /**
     * The built-in providers and those that a class loader finds, such as the one of a test.
     *
     * @throws InputException if a provider cannot be used
     */
    public static Protocols in(ClassLoader loader) {
        try {
            return of(loader, List.of(), new ProviderNames());
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new InputException("a provider on the class path cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * The built-in providers and those in these jars, folders of classes, or {@linkplain PlugInSources sources}.
     *
     * @throws InputException if a jar cannot be read or has no provider
     */
    public static Protocols with(List<Path> jars) {
        return with(jars, warning -> {});
    }

    /**
     * Like {@link #with(List)}.
     *
     * @param warnings gets a sentence for each provider that is left out because another has its name
     */
    public static Protocols with(List<Path> plugins, Consumer<String> warnings) {
        if (plugins.isEmpty()) {
            return builtIn();
        }
        List<Path> jars = PlugInCompiler.places(plugins);
        URLClassLoader loader = KeptCode.loader(jars);
        int before = builtIn().size();
        try {
            ProviderNames names = new ProviderNames();
            Protocols all = of(loader, jars, names);
            if (all.size() == before && OTHER_LISTS.stream().noneMatch(list -> loader.findResource(list) != null)) {
                if (!names.clashes().isEmpty()) {
                    throw new InputException(names.clashes().getFirst());
                }
                if (PlugInSources.of(plugins.getFirst()).isPresent()) {
                    throw new InputException(
                            plugins.getFirst() + " contains no plugin. A public class in it must implement"
                                    + " ProtocolProvider, PolicyProvider or another kind of provider; if it has META-INF/services, a file there must name that class");
                }
                throw new InputException(plugins.get(0)
                        + " contains no plugin. A file in its META-INF/services must name a new provider: "
                        + ProtocolProvider.class.getName() + " for a protocol, " + PolicyProvider.class.getName()
                        + " for a policy, "
                        + GuestProvider.class.getName()
                        + " for a guest, or the name of its interface for any other kind."
                        + " A balancer of grpc-java needs META-INF/services/io.grpc.LoadBalancerProvider");
            }
            names.clashes().forEach(warnings);
            return all;
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new InputException(
                    "a provider in " + (jars.size() == 1 ? jars.getFirst() : "one of " + jars) + " cannot be used: "
                            + e.getMessage(),
                    e);
        }
    }

    /**
     * Returns a loader of the classes in plug-ins. They load classes as long as they run, so only {@link KeptCode} closes it.
     *
     * @throws InputException if a jar cannot be read
     */
    public static ClassLoader loader(List<Path> jars) {
        return KeptCode.loader(PlugInCompiler.places(jars));
    }

    private static Protocols of(ClassLoader loader, List<Path> jars, ProviderNames names) {
        SortedMap<String, ProtocolProvider<?, ?, ?>> byName = new TreeMap<>();
        for (ProtocolProvider<?, ?, ?> provider : ServiceLoader.load(ProtocolProvider.class, loader)) {
            names.add(byName, "protocol", provider.name(), provider, provider.getClass());
        }
        for (GuestProvider<?> provider : ServiceLoader.load(GuestProvider.class, loader)) {
            GuestProvider<?> guest =
                    Libraries.LOADER.isPresent() ? Libraries.LOADER.get().rewritten(provider) : provider;
            names.add(byName, "protocol", provider.name(), new HostedProvider<>(guest), provider.getClass());
        }
        SortedMap<String, PolicyProvider<?>> policies = new TreeMap<>();
        for (PolicyProvider<?> provider : ServiceLoader.load(PolicyProvider.class, loader)) {
            names.add(policies, "policy", provider.name(), provider, provider.getClass());
        }
        SortedMap<String, PlacementPolicyProvider<?>> placements = new TreeMap<>();
        for (PlacementPolicyProvider<?> provider : ServiceLoader.load(PlacementPolicyProvider.class, loader)) {
            names.add(placements, "placement policy", provider.name(), provider, provider.getClass());
        }
        SortedMap<String, LeaderPolicyProvider<?>> leaders = onlyDefaultLeaderPolicy();
        for (LeaderPolicyProvider<?> provider : ServiceLoader.load(LeaderPolicyProvider.class, loader)) {
            names.add(leaders, "leader policy", provider.name(), provider, provider.getClass());
        }
        SortedMap<String, OrchestratorProvider<?>> orchestrators = new TreeMap<>();
        for (OrchestratorProvider<?> provider : ServiceLoader.load(OrchestratorProvider.class, loader)) {
            names.add(orchestrators, "orchestrator", provider.name(), provider, provider.getClass());
        }
        SortedMap<String, PartProvider<?>> parts = new TreeMap<>();
        for (PartProvider<?> provider : ServiceLoader.load(PartProvider.class, loader)) {
            names.add(parts, "part", provider.key(), provider, provider.getClass());
        }
        List<MeasureProvider> measures = new ArrayList<>();
        for (MeasureProvider provider : ServiceLoader.load(MeasureProvider.class, loader)) {
            measures.add(provider);
        }
        measures.sort(Comparator.comparing(provider -> provider.measure().name()));
        SortedMap<String, SectionProvider> sections = new TreeMap<>();
        for (SectionProvider provider : ServiceLoader.load(SectionProvider.class, loader)) {
            names.add(sections, "section", provider.name(), provider, provider.getClass());
        }
        List<Measure> declared = new ArrayList<>();
        parts.values().forEach(provider -> declared.addAll(provider.measures()));
        measures.forEach(provider -> declared.add(provider.measure()));
        return new Protocols(
                Collections.unmodifiableSortedMap(byName),
                Collections.unmodifiableSortedMap(policies),
                new PlacementProviders(placements, leaders),
                Collections.unmodifiableSortedMap(orchestrators),
                Collections.unmodifiableSortedMap(parts),
                List.copyOf(measures),
                Measures.catalogue().with(declared),
                Collections.unmodifiableSortedMap(sections),
                List.copyOf(jars));
    }

    /** Returns these providers with the right to start the programs that scenarios name. It takes the user's consent. */
    public Protocols allowing(ProgramStarter starter) {
        return new Protocols(
                byName,
                policies,
                placements,
                orchestrators,
                parts,
                measureProviders,
                measures,
                sections,
                jars,
                new ProgramProvider(Optional.of(starter)));
    }

    /** Returns true if the user has consented to starting programs. */
    public boolean startsPrograms() {
        return programs.starter().isPresent();
    }

    /** Returns all that can be named as the policy of a service: the policies, grpc-java, and the brokers that servers can pull from. */
    public SortedMap<String, PolicyProvider<?>> policiesAndBrokers() {
        SortedMap<String, PolicyProvider<?>> all = new TreeMap<>(policies);
        Brokers.ALL.forEach(broker -> all.putIfAbsent(broker.name(), broker));
        all.putIfAbsent(GrpcProvider.NAME, new GrpcProvider(Libraries.LOADER, jars, List.of(), false));
        return all;
    }

    /** Returns every provider of a leader policy, by its name. */
    public SortedMap<String, LeaderPolicyProvider<?>> leaderPolicies() {
        return placements instanceof PlacementProviders loaded ? loaded.ofLeaders : onlyDefaultLeaderPolicy();
    }

    private static SortedMap<String, LeaderPolicyProvider<?>> onlyDefaultLeaderPolicy() {
        SortedMap<String, LeaderPolicyProvider<?>> providers = new TreeMap<>();
        providers.put(LeaderPolicySpec.NONE.name(), LeaderPolicySpec.NONE.provider());
        return providers;
    }

    private int size() {
        return byName.size()
                + policies.size()
                + placements.size()
                + leaderPolicies().size()
                + orchestrators.size()
                + parts.size()
                + measureProviders.size()
                + sections.size();
    }

    /** Returns all protocols that scenarios can use: the providers, the examples that serve clients, and programs. A provider wins. */
    public SortedMap<String, ProtocolProvider<?, ?, ?>> inScenarios() {
        SortedMap<String, ProtocolProvider<?, ?, ?>> all = new TreeMap<>(byName);
        SERVING_EXAMPLES.forEach(example -> all.putIfAbsent(example.name(), example));
        all.putIfAbsent(ProgramProvider.NAME, new HostedProvider<>(programs));
        return all;
    }

    /** Returns true if scenarios get a simplified example by this name. */
    public boolean isExample(String name) {
        return SERVING_EXAMPLES.stream()
                .anyMatch(example -> example.equals(inScenarios().get(name)));
    }

    /** Returns all protocols that scripts and searches can use: those of scenarios, and two-phase commit. */
    public SortedMap<String, ProtocolProvider<?, ?, ?>> withExamples() {
        SortedMap<String, ProtocolProvider<?, ?, ?>> all = inScenarios();
        TwoPhaseCommitProvider example = new TwoPhaseCommitProvider();
        all.putIfAbsent(example.name(), example);
        return all;
    }

    public List<String> names() {
        return List.copyOf(byName.keySet());
    }
}
