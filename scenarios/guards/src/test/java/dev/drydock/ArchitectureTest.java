package dev.drydock;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.AndFullName.Predicates.fullNameMatching;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.drydock.api.ApiFile;
import dev.drydock.check.schedule.contract.Finding;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.Expectation;
import dev.drydock.record.Verdict;
import dev.drydock.sim.node.Membership;
import dev.drydock.stats.Steps;
import dev.drydock.stats.TrimmedMean;
import dev.drydock.verdict.Margin;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Holds the arrows of docs/architecture.md. */
@AnalyzeClasses(packages = "dev.drydock", importOptions = ArchitectureTest.NoTests.class)
class ArchitectureTest {

    /** Leaves out the tests of all modules, and what JMH generates. */
    static final class NoTests implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes/")
                    && !location.contains("-tests.jar")
                    && !location.contains("/jmh_generated/");
        }
    }

    /** Released programs know who the members are from another package than the operator who changes them. */
    private static final DescribedPredicate<JavaClass> OPERATOR =
            resideInAPackage("dev.drydock.sim.operator..").or(type(Membership.class));

    private static final List<String> TEXT_PACKAGES = List.of("scenario.text", "scenario.form");
    private static final List<String> MANIFEST_TOOL_PACKAGES =
            List.of("manifest.place", "manifest.rollout", "manifest.change", "manifest.scenario");
    private static final List<String> LIVE_SCENARIO_PACKAGES =
            List.of("scenario.live", "scenario.placed", "scenario.model");

    /** YAML with positions, and options as keys: what the readers of manifests and of scenarios share. */
    private static final DescribedPredicate<JavaClass> TEXT = in(TEXT_PACKAGES);

    /** What is computed from manifests, also by running scenarios. */
    private static final DescribedPredicate<JavaClass> MANIFEST_TOOLS = in(MANIFEST_TOOL_PACKAGES);

    /** The only packages of {@code scenario} that may use {@code live}, and with it Netty and Docker. */
    private static final DescribedPredicate<JavaClass> LIVE_SCENARIO = in(LIVE_SCENARIO_PACKAGES);

    private static DescribedPredicate<JavaClass> in(List<String> packages) {
        return resideInAnyPackage(
                packages.stream().map(name -> "dev.drydock." + name + "..").toArray(String[]::new));
    }

    /** Fails too if a layer has no classes, or a class has no layer. */
    @ArchTest
    static final ArchRule eachPackageUsesOnlyPackagesBelowIt = layeredArchitecture()
            .consideringOnlyDependenciesInAnyPackage("dev.drydock..")
            .layer("protocol")
            .definedBy("dev.drydock.protocol..")
            .layer("record")
            .definedBy("dev.drydock.record..")
            .layer("engine")
            .definedBy("dev.drydock.engine..")
            .layer("random")
            .definedBy("dev.drydock.sim.random..")
            .layer("fault")
            .definedBy("dev.drydock.sim.fault..")
            .layer("operator")
            .definedBy(OPERATOR)
            .layer("sim")
            .definedBy(resideInAPackage("dev.drydock.sim..")
                    .and(not(resideInAnyPackage("dev.drydock.sim.random..", "dev.drydock.sim.fault..")))
                    .and(not(OPERATOR)))
            .layer("orchestrator")
            .definedBy("dev.drydock.orchestrator..")
            .layer("trial")
            .definedBy("dev.drydock.trial..")
            .layer("check")
            .definedBy("dev.drydock.check..")
            .layer("stats")
            .definedBy("dev.drydock.stats..")
            .layer("verdict")
            .definedBy("dev.drydock.verdict..")
            .layer("raft")
            .definedBy("dev.drydock.raft..")
            .layer("paxos")
            .definedBy("dev.drydock.paxos..")
            .layer("balance")
            .definedBy("dev.drydock.balance..")
            .layer("live")
            .definedBy("dev.drydock.live..")
            .layer("report")
            .definedBy("dev.drydock.report..")
            .layer("turns")
            .definedBy("dev.drydock.turns..")
            .layer("regression")
            .definedBy("dev.drydock.regression..")
            .layer("text")
            .definedBy(TEXT)
            .layer("manifest readers")
            .definedBy(resideInAPackage("dev.drydock.manifest..").and(not(MANIFEST_TOOLS)))
            .layer("scenario")
            .definedBy(resideInAPackage("dev.drydock.scenario..").and(not(TEXT)).and(not(LIVE_SCENARIO)))
            .layer("manifest tools")
            .definedBy(MANIFEST_TOOLS)
            .layer("live scenario")
            .definedBy(LIVE_SCENARIO)
            .layer("imports")
            .definedBy("dev.drydock.imports..")
            .layer("player")
            .definedBy("dev.drydock.player..")
            .layer("program")
            .definedBy("dev.drydock.program..")
            .layer("jvm")
            .definedBy("dev.drydock.jvm..")
            .layer("course")
            .definedBy("dev.drydock.course..")
            .layer("cli")
            .definedBy("dev.drydock.cli..")
            .layer("lab")
            .definedBy("dev.drydock.lab..")
            .layer("junit")
            .definedBy("dev.drydock.junit..")
            .layer("spark")
            .definedBy("dev.drydock.spark..")
            .layer("packages")
            .definedBy("dev.drydock.packages..")
            .layer("bench")
            .definedBy("dev.drydock.bench..")
            .layer("build")
            .definedBy("dev.drydock.build..")
            .layer("testing")
            .definedBy("dev.drydock.testing..")
            .whereLayer("protocol")
            .mayNotAccessAnyLayer()
            .whereLayer("record")
            .mayOnlyAccessLayers("protocol")
            .whereLayer("engine")
            .mayOnlyAccessLayers("protocol", "record")
            .whereLayer("random")
            .mayOnlyAccessLayers("protocol")
            .whereLayer("fault")
            .mayOnlyAccessLayers("protocol", "record", "engine", "random")
            .whereLayer("operator")
            .mayOnlyAccessLayers("protocol", "record", "engine", "random", "fault")
            .whereLayer("sim")
            .mayOnlyAccessLayers("protocol", "record", "engine", "random", "fault", "operator")
            .whereLayer("orchestrator")
            .mayOnlyAccessLayers("protocol", "record", "engine", "random", "fault", "operator", "sim")
            .whereLayer("trial")
            .mayOnlyAccessLayers("protocol", "record", "engine", "random", "fault", "operator", "sim", "orchestrator")
            .whereLayer("check")
            .mayOnlyAccessLayers("protocol", "record", "engine")
            .whereLayer("stats")
            .mayOnlyAccessLayers("record")
            .whereLayer("verdict")
            .mayOnlyAccessLayers("record", "stats")
            .whereLayer("raft")
            .mayOnlyAccessLayers("protocol")
            .whereLayer("paxos")
            .mayOnlyAccessLayers("protocol")
            .whereLayer("balance")
            .mayOnlyAccessLayers("protocol")
            .whereLayer("live")
            .mayOnlyAccessLayers(
                    "protocol", "record", "engine", "fault", "operator", "check", "stats", "raft", "paxos", "balance")
            .whereLayer("report")
            .mayOnlyAccessLayers("protocol", "record", "stats", "verdict", "check")
            .whereLayer("turns")
            .mayNotAccessAnyLayer()
            .whereLayer("regression")
            .mayOnlyAccessLayers("protocol", "record", "stats", "turns")
            .whereLayer("live")
            .mayOnlyBeAccessedByLayers("live scenario", "cli", "packages", "bench")
            .whereLayer("turns")
            .mayOnlyBeAccessedByLayers("regression", "cli")
            .whereLayer("regression")
            .mayOnlyBeAccessedByLayers("cli")
            .whereLayer("text")
            .mayOnlyBeAccessedByLayers(
                    "jvm",
                    "manifest readers",
                    "scenario",
                    "manifest tools",
                    "live scenario",
                    "imports",
                    "player",
                    "course",
                    "cli",
                    "lab",
                    "junit",
                    "bench",
                    "packages")
            .whereLayer("manifest readers")
            .mayOnlyBeAccessedByLayers(
                    "scenario", "manifest tools", "live scenario", "imports", "player", "cli", "lab", "junit", "bench")
            .whereLayer("scenario")
            .mayOnlyBeAccessedByLayers(
                    "manifest tools",
                    "live scenario",
                    "imports",
                    "player",
                    "program",
                    "jvm",
                    "course",
                    "cli",
                    "lab",
                    "junit",
                    "bench",
                    "spark",
                    "packages")
            .whereLayer("manifest tools")
            .mayOnlyBeAccessedByLayers("live scenario", "imports", "player", "cli", "lab", "bench")
            .whereLayer("live scenario")
            .mayOnlyBeAccessedByLayers("cli")
            .whereLayer("imports")
            .mayOnlyBeAccessedByLayers("cli", "bench")
            .whereLayer("player")
            .mayOnlyBeAccessedByLayers("course", "cli", "lab", "junit", "bench")
            .whereLayer("jvm")
            .mayOnlyBeAccessedByLayers("course")
            .whereLayer("program")
            .mayOnlyBeAccessedByLayers("cli", "bench")
            .whereLayer("course")
            .mayOnlyBeAccessedByLayers("cli", "bench")
            .whereLayer("cli")
            .mayOnlyBeAccessedByLayers("packages", "bench")
            .whereLayer("build")
            .mayOnlyBeAccessedByLayers("lab", "packages")
            .whereLayer("lab")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("junit")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("spark")
            .mayOnlyAccessLayers("protocol", "record", "scenario")
            .whereLayer("spark")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("packages")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("bench")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("testing")
            .mayNotBeAccessedByAnyLayer()
            .ensureAllClassesAreContainedInArchitecture();

    /** A layer can be made of several packages, and would not be empty if one of them were missing. */
    @ArchTest
    static void everyPackageThatIsNamedHereHasClasses(JavaClasses classes) {
        assertThat(Stream.of(TEXT_PACKAGES, MANIFEST_TOOL_PACKAGES, LIVE_SCENARIO_PACKAGES)
                        .flatMap(List::stream))
                .as("packages of the layers; if one was renamed or moved, change its name in ArchitectureTest")
                .allMatch(name -> classes.containPackage("dev.drydock." + name), "has classes");
    }

    /** A module that this one does not depend on would escape all rules. */
    @ArchTest
    static void everyModuleIsSeen(JavaClasses classes) throws IOException {
        for (String module : Modules.withCode()) {
            assertThat(Modules.sources(module).stream()
                            .filter(file -> file.startsWith("dev/drydock") && !file.endsWith("package-info.java"))
                            .map(file -> file.toString().replace(".java", "").replace(File.separatorChar, '.')))
                    .as("classes of " + module + "; add it to scenarios/guards/pom.xml")
                    .allMatch(classes::contain, "is seen");
        }
    }

    @ArchTest
    static final ArchRule reportsUseOnlyTheFormatsOfTheContract = noClasses()
            .that(in(List.of("report")))
            .should()
            .dependOnClassesThat(in(List.of("protocol")).and(not(in(List.of("protocol.text")))));

    /** It may print an interval, and a step that another package has found. */
    @ArchTest
    static final ArchRule theCommandLineTestsNoSignificance = noClasses()
            .that(in(List.of("cli")))
            .should()
            .accessTargetWhere(target(owner(resideInAnyPackage(
                            "dev.drydock.stats",
                            "org.apache.commons.math3.stat.inference",
                            "org.apache.commons.math3.distribution")
                    .or(type(Margin.class))
                    .and(not(type(TrimmedMean.class).or(type(Steps.Step.class)))))))
            .because("the page, JUnit and Java programs need the same judge: put the rule into verdict");

    /** Each of these can be read, changed or removed without the others in its list. */
    @ArchTest
    static void modelsOfDifferentSystemsStayApart(JavaClasses classes) {
        for (List<String> models : List.of(
                List.of("sim.service.queue", "sim.registry", "sim.service.connection"),
                List.of("sim.service.queue.kafka", "sim.service.queue.rabbitmq"),
                List.of("sim.registry.zookeeper", "sim.registry.etcd", "sim.registry.consul"),
                List.of("orchestrator.compose", "orchestrator.swarm", "orchestrator.kube"))) {
            for (String model : models) {
                DescribedPredicate<JavaClass> own = in(List.of(model));
                noClasses()
                        .that(own)
                        .should()
                        .dependOnClassesThat(in(models).and(not(own)))
                        .check(classes);
            }
        }
    }

    /** A provider puts the parts of its protocol together, so it alone may look both ways. */
    @ArchTest
    static final ArchRule noPackagesGoInCircles = slices().matching("dev.drydock.(**)")
            .should()
            .beFreeOfCycles()
            .ignoreDependency(assignableTo(ProtocolProvider.class), alwaysTrue());

    /** Their constructors are public for released programs, but would let a check hold without evidence. */
    @ArchTest
    static final ArchRule verdictsAreMadeWithEvidenceOrAReason = noClasses()
            .that()
            .doNotBelongToAnyOf(Verdict.class, Expectation.class, Finding.class)
            .should()
            .callConstructorWhere(target(owner(type(Verdict.class).or(type(Expectation.class)))))
            .because("nothing holds without evidence: use Verdict.held, broken or notChecked, and Expectation.of");

    /** Test helpers, and what is called by name: by JMH, TeaVM, rewritten code, another class loader or a page. */
    private static final DescribedPredicate<JavaClass> CALLED_FROM_OUTSIDE = in(List.of(
                    "testing", "bench", "lab.jdk", "spark"))
            .or(
                    nameMatching(
                            "dev.drydock.(jvm.rewrite.(Hooks|Waits|LibraryLogger)|jvm.grpc.channel.SimulatedChannels|scenario.LoopEnd"
                                    + "|turns.OwnIterations|turns.Fixtures|turns.LoopBytes|turns.WorkerTurn|cli.view.RecordedRun)"));

    @ArchTest
    static void everyMemberIsReachedWithoutTests(JavaClasses classes) throws IOException {
        Set<String> api = ApiFile.classes();
        // The types that are nested in a public one were released with it.
        UnreachedMembers unreached = new UnreachedMembers(
                classes,
                type -> api.contains(type.getName())
                        || api.contains(type.getName().replaceFirst("[$].*", "")));
        unreached.keep(member -> CALLED_FROM_OUTSIDE.test(member.getOwner()) || isWireFactory(member));
        Path file = Path.of("src/test/resources/only-for-tests.txt");
        List<String> listed = Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        assertThat(listed).as("lines of %s", file).hasSizeLessThanOrEqualTo(40);
        List<String> stale = new ArrayList<>(listed);
        stale.removeAll(unreached.stream().map(UnreachedMembers::name).toList());

        unreached.keep(member -> listed.contains(UnreachedMembers.name(member)));

        assertThat(unreached.stream()
                        .filter(member -> !member.getModifiers().contains(JavaModifier.ABSTRACT))
                        .filter(member -> !isGeneratedBuilder(member.getOwner(), classes))
                        .map(UnreachedMembers::name)
                        .sorted())
                .as(
                        "No command, provider or public API reaches these. Delete them, move them to the tests, or list them in %s",
                        file)
                .isEmpty();
        assertThat(stale)
                .as("These are gone or in use. Remove them from %s", file)
                .isEmpty();
    }

    /** {@code live.wire} finds this method by reflection, to rebuild a value from its parts. */
    private static boolean isWireFactory(JavaCodeUnit member) {
        return UnreachedMembers.name(member).endsWith(".of(Parts)");
    }

    private static boolean isGeneratedBuilder(JavaClass type, JavaClasses classes) {
        String built = type.getName().replaceFirst("Builder([$].*)?$", "");
        return !built.equals(type.getName())
                && classes.contain(built)
                && classes.get(built).isRecord();
    }

    /** The last bit of these depends on the platform; what else {@link Math} has is exact. */
    private static final String INEXACT = "java.lang.(StrictMath.*|Math.("
            + "a?(sin|cos|tan)h?|atan2|exp|expm1|log|log10|log1p|pow|cbrt|hypot)[(].*)";

    @ArchTest
    static final ArchRule logarithmsAreTheSameEverywhere = noClasses()
            .that()
            .resideOutsideOfPackage("dev.drydock.bench..")
            .should()
            .accessTargetWhere(target(fullNameMatching(INEXACT)))
            .because("the last bit must be the same everywhere, in a browser too: use Commons Math's FastMath for"
                    + " logarithms, powers and angles, and Math for all else");

    /** TeaVM, which compiles the lab page, would take the method for one that overrides the other. */
    @ArchTest
    static final ArchRule noMethodIsNamedLikeOneThatItsClassInheritsButCannotSee = noMethods()
            .that()
            .areDeclaredInClassesThat()
            // The page does not have the grader, which overrides such a method of InheritableThreadLocal.
            .resideOutsideOfPackage("dev.drydock.course..")
            .should(new ArchCondition<JavaMethod>("have the signature of a package-private one above") {
                @Override
                public void check(JavaMethod method, ConditionEvents events) {
                    JavaClass owner = method.getOwner();
                    for (JavaClass above : owner.getAllRawSuperclasses()) {
                        boolean hidden = above.tryGetMethod(method.getName(), names(method))
                                .filter(other -> !method.getModifiers().contains(JavaModifier.STATIC))
                                .filter(other -> isPackagePrivate(other.getModifiers()))
                                .isPresent();
                        if (hidden && !above.getPackageName().equals(owner.getPackageName())) {
                            events.add(SimpleConditionEvent.satisfied(
                                    method, method.getFullName() + " and " + above.getName()));
                        }
                    }
                }
            });

    private static String[] names(JavaMethod method) {
        return method.getRawParameterTypes().stream().map(JavaClass::getName).toArray(String[]::new);
    }

    private static boolean isPackagePrivate(Set<JavaModifier> modifiers) {
        return Collections.disjoint(
                modifiers,
                Set.of(JavaModifier.PUBLIC, JavaModifier.PROTECTED, JavaModifier.PRIVATE, JavaModifier.STATIC));
    }
}
