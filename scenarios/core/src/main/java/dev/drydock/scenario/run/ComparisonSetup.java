package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Comparing;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.VariantNames;
import dev.drydock.scenario.EntryMeasures;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.scenario.MeasuredPlaces;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.MeasureSynonyms;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.operator.LeaderPolicySpec;
import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines what a scenario compares, and adds what is missing. */
final class ComparisonSetup {
    private static final String WORST = "random";
    private static final String BEST = "clairvoyant";
    private static final String TAIL = "sojourn.p99";
    private static final String LEADERS = VariantNames.LEADER_POLICY;
    private static final String PROTOCOL = "nodes.group.protocol";

    private final ScenarioText text;
    private final Protocols protocols;
    private final List<Setting> settings;

    /** The file with the user's settings, without those that the comparison adds. */
    private final Document document;

    private final List<String> references = new ArrayList<>();
    private final List<String> added = new ArrayList<>();
    private Loaded loaded;
    private String key;
    /** The service whose only policy is compared with its {@link Alternatives}. */
    private final Optional<ServiceSpec> real;

    private final Optional<Current> current;

    /** The settings of the points, beginning with their name if they have one; empty without points. */
    private final List<String> ofPoints = new ArrayList<>();

    private final String measure;
    private final Comparing comparing;

    /** @throws InputException if the choices do not fit the scenario, or there is nothing to compare */
    ComparisonSetup(ScenarioRun run, ComparisonChoices choices) {
        this.text = run.text();
        this.protocols = run.protocols();
        this.settings = new ArrayList<>(run.settings());
        this.document = text.document(settings);
        this.loaded = run.loaded();
        if (keys().contains(VariantNames.POINT)) {
            ofPoints.add(VariantNames.POINT);
        }
        ofPoints.addAll(SweepForm.keysOfPoints(document));
        this.measure = choices.measure() == null
                ? null
                : new EntryMeasures(loaded.scenario().services(), protocols.measures())
                        .plain(checked(choices.measure(), loaded.scenario()));
        if (loaded.scenario().measure().trials() == 1 && choices.trials() != 1) {
            set("--trials ", "measure.trials", Integer.toString(choices.trials()));
        }
        this.real = Alternatives.service(loaded.scenario().services(), keys(), choices.by());
        choose(real.isPresent() ? null : choices.by(), choices.policies(), choices.withReferences());
        this.current = real.map(service -> new Current(
                service.name(),
                choices.policies() == null && key.endsWith(".policy")
                        ? names().getFirst()
                        : service.balancer().policies().getFirst().toString()));
        boolean againstCurrent = real.isPresent() && choices.policies() == null && choices.baseline() == null;
        this.comparing = comparing(againstCurrent ? names().getFirst() : choices.baseline());
    }

    /** @param option by which errors name the setting */
    private void set(String option, String path, String value) {
        settings.add(Setting.parse(option + value, path + "=" + value));
        loaded = new ScenarioLoader(protocols).load(text, settings);
    }

    /** The scenario with everything to compare. */
    Loaded loaded() {
        return loaded;
    }

    /** The settings of the user, and those that the comparison has added. */
    List<Setting> settings() {
        return List.copyOf(settings);
    }

    AddedReferences added() {
        return AddedReferences.of(key, added, loaded);
    }

    /** The policy that a real service has, named as a contender. */
    record Current(String service, String policy) {
        String note() {
            return "The current policy of " + service + " is " + policy + ".";
        }
    }

    Optional<Current> current() {
        return current;
    }

    /** What is ranked, for the record. */
    Comparing comparing() {
        return comparing;
    }

    /**
     * Returns the tail latency of what the compared key belongs to. If that is not the first service, but another with traffic
     * or a group beside it, a measure that the scenario names as its answer comes first.
     */
    private String usualMeasure(Scenario scenario) {
        String ofGroup = scenario.workload().isPresent()
                ? "all.p99"
                : Shards.of(scenario).isPresent() ? ShardMeasures.Quantity.LEADERS.imbalance() : Measures.FIRST_LEADER;
        List<String> entries = scenario.services().stream()
                .filter(service -> service.traffic().isPresent())
                .map(ServiceSpec::name)
                .toList();
        if (entries.isEmpty()) {
            return ofGroup;
        } else if (real.isPresent() && !real.get().name().equals(entries.getFirst())) {
            return real.get().name() + "." + TAIL;
        }
        Optional<String> other = entries.stream()
                .skip(1)
                .filter(name -> isComparedIn("services." + name + ".") || isComparedIn("queues." + name + "."))
                .map(name -> name + "." + TAIL)
                .findFirst()
                .or(() -> Optional.of(ofGroup)
                        .filter(any -> scenario.workload().isPresent()
                                && !GroupCallers.areAmong(scenario.services())
                                && !isComparedIn("services.")
                                && !isComparedIn("queues.")));
        return other.map(usual -> scenario.answer().stream()
                        .filter(name -> protocols
                                .measures()
                                .named(name)
                                .filter(known -> known.better() != Measure.Better.NEITHER)
                                .isPresent())
                        .findFirst()
                        .orElse(usual))
                .orElse(TAIL);
    }

    private boolean isComparedIn(String section) {
        return compared().stream().anyMatch(each -> each.startsWith(section));
    }

    /** The settings in which the contenders differ. A key of the points means the points. */
    private List<String> compared() {
        return ofPoints.contains(key) ? ofPoints : List.of(key);
    }

    private String checked(String written, Scenario scenario) {
        String wanted = ExpectParser.plain(written);
        List<String> names =
                protocols.measures().all().stream().map(Measure::name).toList();
        Measure known = protocols
                .measures()
                .meant(wanted)
                .orElseThrow(() -> new InputException("--measure: " + MeasureSynonyms.unknown(wanted, names)));
        if (known.better() == Measure.Better.NEITHER) {
            throw new InputException(
                    "--measure: neither higher nor lower " + wanted + " is better, so it cannot rank policies");
        }
        MeasuredPlaces.of(loaded.variants(), protocols).problem(wanted).ifPresent(problem -> {
            throw new InputException("--measure: " + problem);
        });
        Measures.serviceOf(known.name()).ifPresent(service -> {
            List<String> services =
                    scenario.services().stream().map(ServiceSpec::name).toList();
            if (!services.contains(service)) {
                throw new InputException("--measure: unknown service '" + service + "'"
                        + (services.isEmpty() ? "" : Nearest.hint(service, services)));
            }
        });
        return wanted;
    }

    /**
     * Chooses what to compare.
     *
     * @param by a swept key; null for the policies or the protocols
     * @param policies replace those of the scenario; null to keep them
     * @param withReferences whether to add the reference policies random and clairvoyant
     */
    private void choose(String by, String policies, boolean withReferences) {
        Optional<ServiceSpec> service = real.or(this::balanced);
        boolean leaders = meansLeaders(service, policies);
        if (policies != null && service.isEmpty() && !leaders) {
            throw new InputException(
                    "--policies: this scenario must have a service with a balancer, or a group with shards");
        }
        if (by != null) {
            key = swept(by);
        } else if (leaders || (service.isPresent() && (policies != null || hasPolicy(service.get())))) {
            key = leaders ? LEADERS : "services." + service.get().name() + ".balancer.policy";
            if (policies != null && ofPoints.contains(key)) {
                throw new InputException("--policies: the points of the sweep set the policy; leave the option out to"
                        + " compare them, or remove " + key + " from the points");
            }
            Optional<String> enclosing = sweptAroundPolicy();
            if (enclosing.isPresent() && policies != null) {
                throw new InputException("--policies: the sweep of " + enclosing.get() + " sets the policy; leave the"
                        + " option out to compare its values, or remove that key from the sweep");
            } else if (enclosing.isPresent()) {
                key = enclosing.get();
            } else if (policies != null || !(isInSweep() || ofPoints.contains(key))) {
                List<String> all = leaders
                        ? leaderPolicies(policies, withReferences)
                        : policies(service.get().name(), policies, withReferences);
                set("--policies ", (isInSweep() ? "sweep." : "") + key, "[" + String.join(", ", all) + "]");
            }
        } else {
            key = onlyKey();
        }
        if (names().size() < 2) {
            throw new InputException(key + " has only one value, so there is nothing to compare; name several"
                    + (leaders
                            ? ", such as --policies equal-counts,by-load"
                            : service.isPresent() ? ", such as --policies random,two-choices" : " in a list"));
        }
    }

    /** True if the leader policies of shards are compared, rather than the policies of a service or another key. */
    private boolean meansLeaders(Optional<ServiceSpec> service, String policies) {
        if (Shards.of(loaded.scenario()).isEmpty()) {
            return false;
        } else if (policies == null) {
            return keys().contains(LEADERS) || (service.isEmpty() && keys().isEmpty());
        }
        return service.isEmpty()
                || PolicyList.names(policies).stream()
                        .anyMatch(name -> protocols.leaderPolicies().containsKey(name)
                                && !protocols.policies().containsKey(name));
    }

    /** Returns the swept key whose values replace the policy, such as the whole balancer; empty if the sweep sets it by itself. */
    private Optional<String> sweptAroundPolicy() {
        return isInSweep() || ofPoints.contains(key)
                ? Optional.empty()
                : keys().stream().filter(each -> key.startsWith(each + ".")).reduce((outer, inner) -> inner);
    }

    /** False if the orchestrator of its containers chooses, so that another key must be meant. */
    private boolean hasPolicy(ServiceSpec service) {
        return !service.balancer().policies().isEmpty()
                || keys().contains("services." + service.name() + ".balancer.policy");
    }

    /** The service with several policies, or else the first that receives requests. */
    private Optional<ServiceSpec> balanced() {
        List<ServiceSpec> services = loaded.scenario().services().stream()
                .filter(service -> service.queue().isEmpty())
                .toList();
        return services.stream()
                .filter(service -> service.balancer().policies().size() > 1)
                .findFirst()
                .or(() -> services.stream()
                        .filter(service -> service.traffic().isPresent())
                        .findFirst());
    }

    private String swept(String by) {
        List<String> keys = keys();
        if (!ofPoints.isEmpty() && List.of(SweepForm.POINTS, VariantNames.POINT).contains(by)) {
            return ofPoints.getFirst();
        }
        List<String> meant = keys.contains(by)
                ? List.of(by)
                : keys.stream().filter(each -> each.endsWith("." + by)).toList();
        if (meant.isEmpty()) {
            throw new InputException("--by: this scenario does not have several values for '" + by + "'"
                    + (keys.isEmpty()
                            ? Nearest.question(
                                    by,
                                    loaded.scenario().services().stream()
                                            .map(ServiceSpec::name)
                                            .toList())
                            : Nearest.hint(by, keys)));
        } else if (meant.size() > 1) {
            throw new InputException("--by: several keys end in '" + by + "'; choose " + Nearest.oneOf(meant));
        }
        return meant.getFirst();
    }

    private String onlyKey() {
        if (keys().contains(PROTOCOL)) {
            return PROTOCOL;
        }
        List<String> keys = keys().stream()
                .map(each -> ofPoints.contains(each) ? SweepForm.POINTS : each)
                .distinct()
                .toList();
        if (keys.isEmpty()) {
            throw new InputException("there is nothing to compare: the scenario must name several protocols,"
                    + " such as nodes.group.protocol: [raft, multi-paxos], or sweep a key"
                    + (balanced().isPresent() ? "; --policies random,two-choices compares policies" : ""));
        }
        if (keys.size() > 1) {
            throw new InputException(
                    "several keys have more than one value; choose one with --by " + Nearest.oneOf(keys));
        }
        return swept(keys.get(0));
    }

    private List<String> keys() {
        return loaded.variants().stream()
                .flatMap(variant -> variant.settings().keySet().stream())
                .distinct()
                .toList();
    }

    private List<String> policies(String service, String wanted, boolean withReferences) {
        List<String> all = new ArrayList<>(
                wanted == null
                        ? written("services", service, "balancer", "policy")
                        : PolicyList.of(wanted, protocols.policiesAndBrokers().keySet()));
        if (wanted == null && real.isPresent()) {
            Alternatives.complete(all, real.get());
        }
        boolean oracle = all.contains(BEST);
        if (withReferences && all.size() + (all.contains(WORST) ? 0 : 1) > 1) {
            for (String name : List.of(WORST, BEST)) {
                if (!all.contains(name) && protocols.policies().containsKey(name)) {
                    all.add(name);
                    references.add(name);
                    added.add(name);
                }
            }
        }
        if (oracle && all.size() > 2) {
            references.add(BEST);
        }
        return all;
    }

    /** The reference is ranked like the others: a policy that is no better than doing nothing must not win. */
    private List<String> leaderPolicies(String wanted, boolean withReference) {
        List<String> all = new ArrayList<>(
                wanted == null
                        ? written(LEADERS.split("\\.", -1))
                        : PolicyList.ofLeaders(
                                wanted, protocols.leaderPolicies().keySet()));
        String none = LeaderPolicySpec.NONE.name();
        if (all.isEmpty()
                || (withReference && all.stream().map(PolicyList::nameOf).noneMatch(none::equals))) {
            all.add(none);
            added.add(none);
        }
        return all;
    }

    private boolean isInSweep() {
        return document.root()
                .under("sweep")
                .filter(sweep -> sweep.entries().containsKey(key))
                .isPresent();
    }

    /** Policies as written in the file and the settings. */
    private List<String> written(String... path) {
        Optional<YamlValue> value = Optional.of(document.root());
        for (String name : path) {
            value = value.flatMap(outer -> outer.under(name));
        }
        return value.stream()
                .flatMap(policy -> policy.isList() ? policy.elements().stream() : Stream.of(policy))
                .map(YamlValue::inline)
                .toList();
    }

    /** Names of what is compared, in the order of the variants. */
    private List<String> names() {
        return loaded.variants().stream()
                .map(Variant::settings)
                .filter(settings -> settings.containsKey(key))
                .map(settings -> Comparing.contender(compared(), settings))
                .distinct()
                .toList();
    }

    /** @param baseline name of one of the policies or protocols; null for none */
    private Comparing comparing(String baseline) {
        List<String> names = names();
        String against = baseline == null ? "" : contender(baseline, names);
        boolean gap = names.contains(WORST) && names.contains(BEST);
        return new Comparing(
                String.join(", ", compared()),
                measure == null ? usualMeasure(loaded.scenario()) : measure,
                against,
                gap ? WORST : "",
                gap ? BEST : "",
                Stream.concat(references.stream(), names.stream().filter(this::isExample))
                        .toList());
    }

    /** Returns true if a contender runs only example protocols, and would be ranked against another protocol. */
    private boolean isExample(String contender) {
        List<String> own = protocolsOf(loaded.variants().stream()
                .filter(variant -> variant.settings().containsKey(key)
                        && Comparing.contender(compared(), variant.settings()).equals(contender)));
        return !own.isEmpty()
                && own.stream().allMatch(protocols::isExample)
                && !own.containsAll(protocolsOf(loaded.variants().stream()));
    }

    private List<String> protocolsOf(Stream<Variant> variants) {
        return variants.flatMap(variant -> variant.scenario().trial(protocols).cluster().stream())
                .map(cluster -> cluster.group().protocol().provider().name())
                .toList();
    }

    /** Finds a policy or protocol by name, with or without its options. */
    private static String contender(String name, List<String> names) {
        String compact = PolicyList.compact(name);
        return names.stream()
                .filter(each -> PolicyList.compact(each).equals(compact))
                .findFirst()
                .or(() -> only(names.stream()
                        .filter(each -> PolicyList.nameOf(each).equals(name))
                        .toList()))
                .orElseThrow(() -> new InputException("--baseline: '" + name + "' is not compared"
                        + Nearest.hint(
                                name, names.stream().map(PolicyList::compact).toList())));
    }

    private static Optional<String> only(List<String> found) {
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
