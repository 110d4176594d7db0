package dev.drydock.manifest.place;

import dev.drydock.manifest.place.PlaceInput.Case;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands.Missing;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.orchestrator.swarm.scheduling.Constraint;
import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.scenario.LimitsAsRequests;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Notes on placements of containers that do not all state their needs. */
public final class PlaceNotes {

    private static final String NEEDS = "0.25,256MiB";
    private static final String EXAMPLE = "--each " + NEEDS;
    private static final String ASSUMES = OptionPhrase.ASSUMES.text.replace("%s", NEEDS);

    private PlaceNotes() {}

    /** Returns true if no container states its needs, so that policies cannot be compared. */
    static boolean nothingIsKnown(List<Case> cases) {
        return cases.stream().allMatch(PlaceNotes::nothingIsKnown);
    }

    static boolean nothingIsKnown(Case each) {
        return AssumedNeeds.silent(each.deployment()).size()
                == each.deployment().workloads().size();
    }

    /** Explains what was assumed and what counts as 0, in a sentence each. */
    static List<String> of(PlaceInput input, Optional<AssumedNeeds> assumed) {
        List<String> notes = new ArrayList<>();
        List<String> limits = input.cases().stream()
                .flatMap(each -> each.limitsAsRequests().stream())
                .distinct()
                .toList();
        if (!limits.isEmpty() && assumed.isEmpty()) {
            notes.add(limitsAsRequests(limits, input.cases().size() > 1));
        }
        List<String> lacking = input.lacking();
        if (assumed.isPresent() && !lacking.isEmpty()) {
            notes.add("Assumed: each container of " + WorkloadNames.of(lacking) + " needs "
                    + amounts(
                            assumed.get().amounts().cpuMillis(),
                            assumed.get().amounts().memoryBytes())
                    + OptionPhrase.EACH.text + ", or its limits if they are lower, unless the file states its needs.");
        } else if (assumed.isEmpty()) {
            Set<String> limited = new TreeSet<>(limits);
            List<String> silent = AssumedNeeds.silent(input.cases().getFirst().deployment()).stream()
                    .filter(name -> !limited.contains(name))
                    .toList();
            if (!silent.isEmpty() && !nothingIsKnown(input.cases())) {
                notes.add("The files do not state what " + WorkloadNames.of(silent)
                        + (silent.size() == 1 ? " needs, so it counts" : " need, so they count") + " as 0; " + ASSUMES
                        + " an amount for each container.");
            }
        }
        return notes;
    }

    /** Names policies that put more on a machine than fits: Compose, which has only one machine. */
    static List<String> overbooked(List<PlaceResult> results) {
        return results.stream()
                .filter(PlaceResult::isOverbooked)
                .map(each -> each.policy() + " starts everything on "
                        + each.layout().machines().getFirst().name()
                        + " whether it fits or not; adding machines does not help.")
                .toList();
    }

    /** Tells how to find out why containers are pending under the first such policy; empty if none is. */
    static Optional<String> pending(List<PlaceResult> results, boolean explained) {
        return results.stream()
                .filter(each -> !explained && each.layout().pending() > 0)
                .findFirst()
                .map(each -> "To see why " + each.unit() + "s are pending, "
                        + (results.stream().anyMatch(other -> !other.policy().equals(each.policy()))
                                ? OptionPhrase.POLICY.text + " " + each.policy()
                                : "add")
                        + " --explain.");
    }

    /** Lists labels that constraints of pending Swarm services require and no machine has. */
    static List<String> missingLabels(List<PlaceResult> results) {
        Set<String> notes = new LinkedHashSet<>();
        for (PlaceResult result : results) {
            Set<String> pending = result.layout().on(ContainerLayout.NOWHERE).stream()
                    .map(replica -> replica.demand().group())
                    .collect(Collectors.toCollection(TreeSet::new));
            for (WorkloadSpec workload : result.deployment().workloads()) {
                workload.swarm().stream()
                        .filter(terms -> pending.contains(workload.name()))
                        .flatMap(terms -> terms.constraints().stream())
                        .map(Constraint::translated)
                        .filter(each -> each.equal() && Constraint.labelOf(each.key()) != null)
                        .filter(each -> result.layout().machines().stream()
                                .noneMatch(machine -> each.holds(new NodeInfo(0, machine, false))))
                        .map(each -> new Missing(Constraint.labelOf(each.key()), each.value()))
                        .forEach(label -> notes.add("Pending: " + workload.name() + ". No machine has the label "
                                + label + "; to add it, "
                                + OptionPhrase.MACHINES.text.replace(
                                        "%s", "3,labels=" + label.inBraces().replace("'", "\""))
                                + "."));
            }
        }
        return List.copyOf(notes);
    }

    /** Explains that the limits of some workloads count as requests. */
    private static String limitsAsRequests(List<String> workloads, boolean others) {
        return LimitsAsRequests.note(workloads)
                + (others ? "; all others count only reservations. " + ASSUMES + " an amount." : ".");
    }

    /**
     * Output in place of the comparison if no needs are stated: the reason, where containers go, and the share of each.
     */
    static List<Block> withoutNeeds(PlaceInput input, List<PlaceResult> shown, List<Block> warnings) {
        ContainerLayout any = shown.getFirst().layout();
        MachineSpec first = any.machines().getFirst();
        int machines = any.machines().size();
        boolean alike = any.machines().stream().allMatch(each -> each.capacity().equals(first.capacity()));
        int count = any.replicas().size();
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Sentence(input.name() + ": "
                + CountText.of(count, shown.getFirst().unit()) + " on " + CountText.of(machines, "machine")
                + (alike ? (machines == 1 ? " with " : ", each with ") + amounts(first, 1) : "")));
        String why = "The files do not state how much CPU or memory "
                + (count == 1 ? "it needs, so it counts as 0" : "they need, so each counts as 0 and all fit anywhere")
                + ": policies cannot be compared.";
        blocks.add(new Block.Sentence(why));
        blocks.addAll(warnings);
        for (PlaceResult result : shown) {
            blocks.add(new Block.Heading("Placement by " + result.policy()));
            blocks.add(layout(result.layout(), result.unit()));
        }
        if (input.isForOneMachine() && alike && count > 0) {
            String one = "docker compose runs all of them on one machine; on one of these each can use "
                    + amounts(first, count) + ".";
            blocks.add(new Block.Sentence(one));
        }
        blocks.add(new Block.Sentence("To compare policies, assume an amount for each container, such as"));
        blocks.add(new Block.Code("drydock place " + input.arguments() + " " + EXAMPLE));
        blocks.add(new Block.Sentence("or write " + input.needs() + " into the file."));
        return blocks;
    }

    /** One row for each machine, with the amount that each container could use if they shared it evenly. */
    private static Block layout(ContainerLayout layout, String unit) {
        List<List<Cell>> rows = new ArrayList<>();
        List<List<PlacedReplica>> byMachine = layout.byMachine();
        for (int machine = 0; machine < byMachine.size(); machine++) {
            List<PlacedReplica> replicas = byMachine.get(machine);
            MachineSpec spec = layout.machines().get(machine);
            rows.add(PlaceText.cells(
                    spec.name(),
                    replicas.isEmpty() ? "" : amounts(spec, replicas.size()),
                    PlaceText.counted(replicas)));
        }
        List<PlacedReplica> pending = layout.on(ContainerLayout.NOWHERE);
        if (!pending.isEmpty()) {
            rows.add(PlaceText.cells("pending", "", PlaceText.counted(pending)));
        }
        return new Block.Table(
                List.of(Column.text("machine"), Column.text("space for each"), Column.text(unit + "s")), rows);
    }

    private static String amounts(MachineSpec machine, int among) {
        return amounts(
                machine.capacity().cpuMillis() / among, machine.capacity().memoryBytes() / among);
    }

    /** Formats amounts such as {@code 1.33 cores, 5.3 GiB}. */
    private static String amounts(long cpuMillis, long memoryBytes) {
        String cores = number(cpuMillis / 1e3, 2);
        double gib = memoryBytes / (double) (1L << 30);
        String memory = gib >= 1 ? number(gib, 1) + " GiB" : Math.round(gib * 1024) + " MiB";
        return cores + (cores.equals("1") ? " core, " : " cores, ") + memory;
    }

    private static String number(double value, int digits) {
        String text = String.format(Locale.ROOT, "%." + digits + "f", value);
        return text.contains(".") ? text.replaceFirst("\\.?0+$", "") : text;
    }
}
