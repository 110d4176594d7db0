package dev.drydock.scenario.remark;

import dev.drydock.check.schedule.Channels;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.network.NetworkSpec;
import java.util.ArrayList;
import java.util.List;

/** Finds where a trial differs from the model that a protocol's provider states for searches. */
final class ProtocolModel {
    private final List<Remark> remarks = new ArrayList<>();
    private final String name;
    private final Channels channels;

    private ProtocolModel(ProtocolProvider<?, ?, ?> provider) {
        name = provider.name();
        channels = Channels.of(provider.searchBounds());
        provider.invariants().stream()
                .filter(law -> law instanceof GroupInvariant)
                .forEach(law -> remarks.add(new Remark(
                        "nodes.group.protocol",
                        "has an invariant over all nodes, " + law.name() + ", which trials do not check",
                        "check it with drydock explore " + name)));
    }

    static List<Remark> remarks(VariantView view) {
        return view.trial()
                .cluster()
                .map(cluster -> new ProtocolModel(cluster.group().protocol().provider()).of(cluster))
                .orElse(List.of());
    }

    private List<Remark> of(ClusterSpec cluster) {
        NetworkSpec network = cluster.network();
        if (!network.connections()) {
            if (channels.ordered() && !network.ordered()) {
                add("network.ordered", "is false, so messages can overtake each other", "set it to true");
            }
            check("network.", network.loss(), network.duplicate(), network.reorder());
            for (int i = 0; i < network.links().size(); i++) {
                check("network.links[" + i + "].", network.links().get(i).loss().orElse(0), 0, 0);
            }
        }
        for (int i = 0; i < cluster.faults().size(); i++) {
            String key = "faults[" + i + "]";
            for (Fault fault : faults(cluster.faults().get(i))) {
                if (fault instanceof Fault.Network some) {
                    if (!network.connections()) {
                        check(key, some.loss(), some.duplicate(), some.reorder());
                    }
                } else if (fault.traits().onRealNodes() == FaultTraits.OnRealNodes.WITH_PROXIES) {
                    // All other faults that act on links cut them.
                    check(key, 1, 0, 0);
                }
            }
        }
        remarks.addAll(ProgramRemarks.of(cluster));
        return remarks;
    }

    static List<Fault> faults(FaultSpec spec) {
        return switch (spec) {
            case FaultSpec.Once once -> List.of(once.fault());
            case FaultSpec.Repeated each -> List.of(each.fault());
            case FaultSpec.RandomFaults random ->
                random.kinds().stream().map(RandomFault::example).toList();
            case FaultSpec.RollingRestart rolling -> List.of();
        };
    }

    /** @param path a key; or, if it ends with a dot, what the keys of the three shares begin with */
    private void check(String path, double loss, double duplicate, double reorder) {
        addIf(loss > 0 && channels.lossless(), path, "loss", "loses messages");
        addIf(duplicate > 0 && !channels.duplicating(), path, "duplicate", "delivers messages twice");
        addIf(reorder > 0 && channels.ordered(), path, "reorder", "reorders messages");
    }

    private void addIf(boolean ruledOut, String path, String share, String what) {
        if (ruledOut) {
            add(path.endsWith(".") ? path + share : path, what, "remove it");
        }
    }

    private void add(String key, String what, String change) {
        remarks.add(new Remark(
                key,
                what + ", which " + name + " assumes never happens",
                change + ", unless you want to see what breaks"));
    }
}
