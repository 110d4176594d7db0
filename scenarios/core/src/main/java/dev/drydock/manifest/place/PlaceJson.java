package dev.drydock.manifest.place;

import dev.drydock.orchestrator.kube.Luck;
import dev.drydock.orchestrator.placement.Packing;
import dev.drydock.record.Json;
import dev.drydock.report.json.EstimateJson;
import dev.drydock.sim.orchestration.Decision;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Placements as JSON. */
@Json(name = "placements", value = "Placements of containers. Shares are between 0 and 1, times in seconds.")
public record PlaceJson(List<Input> inputs) {

    /** The placements of one input. */
    @Json("A scenario, or files that belong together.")
    public record Input(
            String name,

            @Json(value = "The result in a sentence or two.", required = false)
            String answer,

            @Json(
                    value = "Whether everything fits; the exit status is 0 if that is true of all inputs.",
                    required = false)
            boolean fits,

            @Json("Workloads that state no needs, so that any number fits.")
            List<String> unknownNeeds,

            List<String> notes,

            @Json("What is ignored in the files although it can change the answer; whole sentences.")
            List<String> warnings,

            List<Placement> placements,

            @Json("With --live; the answer and fits then follow from the real runs too.")
            Optional<LivePlaceJson> live) {}

    @Json(name = "placement", value = "Placement by one policy.")
    public record Placement(
            String policy,
            @Json("Containers with a machine.") int placed,
            @Json("Containers without one.") int pending,
            @Json("Number of machines.") int machines,
            @Json("Machines with a container.") int used,

            @Json(
                    value = "Fewest machines on which this policy places everything; null if there are none.",
                    nullable = true)
            OptionalInt needed,

            @Json("Fewest machines that any policy could need.")
            int lowerBound,

            @Json("Share requested.") double cpu,
            @Json("Share requested.") double memory,
            double fragmentation,
            double imbalance,
            double costPerHour,

            @Json(value = "Hard rules of the files that this policy does not follow.", omitEmpty = true)
            List<String> ignores,

            @Json("Under kubernetes, if all pods fit in some tries but not in others.")
            Optional<Tries> luck,

            List<Container> containers,

            @Json(value = "With --explain.", omitEmpty = true)
            List<Choice> decisions,

            @Json("With --blast.") Optional<List<Loss>> blast) {
        /** @param blasts empty if they were not asked for */
        static Placement of(PlaceResult result, Optional<List<Blast>> blasts) {
            Packing packing = result.packing();
            return new Placement(
                    result.policy(),
                    packing.placed(),
                    packing.pending(),
                    packing.machines(),
                    packing.machinesUsed(),
                    result.needed(),
                    result.lowerBound(),
                    packing.cpuUse(),
                    packing.memoryUse(),
                    packing.fragmentation(),
                    packing.imbalance(),
                    packing.costPerHour(),
                    result.ignored(),
                    result.luck().filter(Luck::matters).map(Tries::of),
                    result.layout().replicas().stream()
                            .map(replica -> new Container(
                                    replica.demand().group(),
                                    replica.demand().replica() + 1,
                                    replica.isPending() ? null : result.machineName(replica.machine())))
                            .toList(),
                    result.decisions().stream()
                            .map(each -> Choice.of(result, each))
                            .toList(),
                    blasts.map(all -> all.stream().map(Loss::of).toList()));
        }
    }

    @Json(name = "luck", value = "Placements of the same pods in other orders; a sample, not probabilities.")
    record Tries(
            @Json("Tries in the order of the files, with other timing and ties.")
            int races,

            @Json("Those in which all pods fit.") int racesFitting,

            @Json("Tries with the workloads in other orders.")
            int orders,

            @Json("Those in which all pods fit.") int ordersFitting,

            @Json("Workloads with a pending pod in some try.")
            List<String> atRisk,

            @Json("Another order of the workloads in which all pods fit; empty if none was found.")
            List<String> fittingOrder) {
        static Tries of(Luck luck) {
            return new Tries(
                    luck.races().size(),
                    luck.racesFitting(),
                    luck.reordered().size(),
                    luck.ordersFitting(),
                    luck.atRisk(),
                    luck.fittingOrder());
        }
    }

    @Json("A container.")
    record Container(
            String workload,
            @Json("From 1.") int replica,

            @Json(value = "null if pending.", nullable = true)
            String machine) {}

    @Json(name = "decision", value = "How a machine was chosen.")
    record Choice(
            @Json("Such as web.1.") String replica,

            @Json(value = "null if none was suitable.", nullable = true)
            String machine,

            String text,
            List<Look> looks) {
        static Choice of(PlaceResult result, Decision decision) {
            return new Choice(
                    decision.replica(),
                    decision.machine().isPresent()
                            ? result.machineName(decision.machine().getAsInt())
                            : null,
                    decision.text(),
                    decision.looks().stream().map(look -> Look.of(result, look)).toList());
        }
    }

    @Json("A machine that was considered.")
    record Look(
            String machine,
            @Json(inline = true) Optional<Score> score,

            @Json(value = "The rule that excluded it.", omitEmpty = true)
            String refusedBy) {
        static Look of(PlaceResult result, Decision.Look look) {
            return new Look(
                    result.machineName(look.machine()),
                    look.refusedBy().isEmpty() ? Optional.of(new Score(look.scores(), look.total())) : Optional.empty(),
                    look.refusedBy());
        }
    }

    record Score(@Json("By rule.") Map<String, Double> scores, double total) {}

    @Json(name = "loss", value = "What the loss of a machine, rack, zone or region takes down.")
    record Loss(
            @Json("machine, rack, zone or region.") String kind,
            String name,
            @Json("Share of all CPU.") double cpu,
            @Json("Share of all memory.") double memory,
            @Json("Replicas lost, by workload.") Map<String, Integer> lost,
            @Json("Workloads without a replica.") List<String> allGone,
            @Json("Groups without a majority.") List<String> quorumLost,
            @Json("Replicas that fit nowhere else.") int noRoom,

            @Json(value = "Shortest and longest time until all replicas serve again.", nullable = true)
            Optional<List<Double>> predicted,

            @Json("Workloads that stay down until the machine is back.")
            List<String> untilBack,

            @Json("Simulated trials.") int trials,
            @Json("Trials in which it was never repaired.") int never,

            @Json(value = "Time until all replicas serve again.", nullable = true)
            Optional<EstimateJson> simulated,

            @Json(value = "Time without a majority.", nullable = true)
            Optional<EstimateJson> quorum) {
        static Loss of(Blast blast) {
            return new Loss(
                    blast.loss().domain().kind().name().toLowerCase(Locale.ROOT),
                    blast.loss().domain().name(),
                    blast.loss().cpuShare(),
                    blast.loss().memoryShare(),
                    blast.loss().lost(),
                    blast.loss().down(),
                    blast.loss().quorumLost(),
                    blast.loss().unplaceable(),
                    blast.predicted().map(span -> List.of(span.lowNanos() / 1e9, span.highNanos() / 1e9)),
                    blast.stays(),
                    blast.trials(),
                    blast.never(),
                    blast.simulated().map(EstimateJson::of),
                    blast.quorum().map(EstimateJson::of));
        }
    }
}
