package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.Fleet;
import dev.drydock.protocol.placement.Resources;
import java.util.SortedMap;
import org.apache.commons.math3.util.FastMath;

/**
 * Nomad's score of a machine after a container is placed on it, 0 to 18 (hashicorp/nomad, nomad/structs/funcs.go,
 * ScoreFitBinPack and ScoreFitSpread). All machines are scored, and the first of equals is chosen. Nomad itself scores
 * a sample of the machines, and its scheduler adds other scores, such as anti-affinity within a job; these are not
 * modelled.
 */
final class NomadFit implements Picker {
    private static final double MOST = 18;

    private final Fleet fleet;
    private final boolean spread;
    private final BestMachines machines;

    NomadFit(Fleet fleet, boolean spread) {
        this.fleet = fleet;
        this.spread = spread;
        this.machines = new BestMachines(fleet, this::score);
    }

    /** Returns 0 for an empty machine and 18 for a full one. */
    static double binpack(double freeCpu, double freeMemory) {
        return clamped(20 - total(freeCpu, freeMemory));
    }

    /** Returns 18 for an empty machine and 0 for a full one. */
    static double spread(double freeCpu, double freeMemory) {
        return clamped(total(freeCpu, freeMemory) - 2);
    }

    private static double total(double freeCpu, double freeMemory) {
        return FastMath.pow(10, freeCpu) + FastMath.pow(10, freeMemory);
    }

    private static double clamped(double score) {
        return Math.max(0, Math.min(MOST, score));
    }

    @Override
    public int pick(Demand demand, Randomness random) {
        return machines.best(demand.requests());
    }

    @Override
    public void changed(int machine) {
        machines.changed(machine);
    }

    private double score(Resources requests, int machine) {
        Resources capacity = fleet.machine(machine).capacity();
        double cpu = share(fleet.freeCpuMillis(machine) - requests.cpuMillis(), capacity.cpuMillis());
        double memory = share(fleet.freeMemoryBytes(machine) - requests.memoryBytes(), capacity.memoryBytes());
        return spread ? spread(cpu, memory) : binpack(cpu, memory);
    }

    private static double share(long part, long whole) {
        return whole == 0 ? 0 : (double) part / whole;
    }

    @Override
    public SortedMap<String, Double> scores(Demand demand, Fleet of, int machine) {
        return OneByOne.score(score(demand.requests(), machine));
    }
}
