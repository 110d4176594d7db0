package dev.drydock.scenario.live;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * The real cores of each simulated machine: as many as it has, but no more than the threads on it can use. If this computer
 * has too few, machines overlap, so that none is ever faster than in the simulation.
 */
final class CorePlan {
    private static final long MILLIS = 1_000;

    private final List<Integer> host;
    private final Map<MachineSpec, List<Integer>> ofMachines = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private int taken;

    /**
     * @param threads that can compute at the same time, by machine
     * @param host the numbers of this computer's cores
     */
    CorePlan(SequencedMap<MachineSpec, Integer> threads, List<Integer> host) {
        this.host = host;
        threads.forEach(this::assign);
        if (taken > host.size()) {
            warnings.add("The containers can use " + taken + " cores of the simulated machines, but this computer has "
                    + host.size() + ", so they are slower than simulated whenever they need more at the same time.");
        } else if (taken == host.size()) {
            warnings.add("The containers have every core of this computer, so balancers and load generators take some"
                    + " of their time.");
        }
    }

    private void assign(MachineSpec machine, int threads) {
        long millis = machine.capacity().cpuMillis();
        boolean suffices = millis == 0 || millis >= threads * MILLIS;
        int cores = suffices ? threads : (int) Math.ceilDiv(millis, MILLIS);
        if (!suffices && millis % MILLIS != 0) {
            warnings.add("Containers can only be pinned to whole cores, so those on a machine with cpu: "
                    + (double) millis / MILLIS + " have " + CountText.of(cores, "core")
                    + ", and are faster than simulated when it is busy.");
        }
        // From the last core down, because the first ones usually handle the interrupts.
        ofMachines.put(
                machine,
                IntStream.range(taken, taken + Math.min(cores, host.size()))
                        .mapToObj(i -> host.reversed().get(i % host.size()))
                        .sorted()
                        .toList());
        taken += cores;
    }

    List<Integer> of(MachineSpec machine) {
        return ofMachines.get(machine);
    }

    /** Returns the cores that no machine has. */
    List<Integer> spare() {
        return host.subList(0, Math.max(0, host.size() - taken));
    }

    /** Returns a sentence for each way in which the real cores differ from the simulated ones. */
    List<String> warnings() {
        return warnings.stream().distinct().toList();
    }
}
