package dev.drydock.scenario.remark;

import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Checks;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.scenario.Expect;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;

/** What the keys of a workload, and the checks of its answers, need of its kind. */
final class WorkloadNeeds implements RemarkRule {
    private static final List<Need<WorkloadSpec>> NEEDS = List.of(
            Need.of(
                    "keys valueSize",
                    load -> !load.isKeyless(),
                    "it is for the kind lin-kv",
                    "set workload.kind to lin-kv"),
            Need.of(
                    "operations",
                    load -> !load.isKeyless()
                            || load.kindOrDefault().read().isPresent()
                            || load.kindOrDefault().replacesKeys(),
                    "echo and unique-ids have only one operation",
                    "choose another workload.kind"),
            new Need<>(
                    "operations.cas",
                    load -> (load.kindOrDefault().read().isEmpty()
                                    && !load.kindOrDefault().replacesKeys())
                            || load.operations().cas() == 0,
                    "counts as write: only the kind lin-kv has compare-and-sets",
                    "add its share to write"),
            Need.of(
                    "arrivals operations keys activeKeys writesPerKey transactionLength",
                    load -> load.requests().isEmpty(),
                    "workload.requests lists every request",
                    "remove workload.requests"),
            Need.of(
                    "activeKeys writesPerKey",
                    load -> load.kindOrDefault().replacesKeys(),
                    "it is for kafka and transactions",
                    "set workload.kind to kafka, txn-list-append or txn-rw-register"),
            Need.of(
                    "consistency transactionLength",
                    load -> load.kindOrDefault().hasTransactions(),
                    "it is for transactions",
                    "set workload.kind to txn-list-append or txn-rw-register"),
            Need.of(
                    "topology",
                    load -> load.kindOrDefault() == WorkloadKind.BROADCAST,
                    "only the kind broadcast gives nodes a topology",
                    "set workload.kind to broadcast"),
            Need.of(
                    "clients.contact clients.reads",
                    load -> !load.isKeyless() || !load.stays(),
                    "each client stays with one node",
                    "set workload.clients.stay to false"));

    /** The clients of calling servers use these keys, whatever the workload sends. */
    private static final Need<WorkloadSpec> WITHOUT_CALLS = Need.of(
            "valueSize clients.contact clients.reads",
            load -> load.requests().isEmpty(),
            "workload.requests lists every request",
            "remove workload.requests");

    private static final Need<WorkloadSpec> WITH_CALLS = Need.of(
            "operations keys",
            WorkloadSpec::hasArrivals,
            "it is for direct clients, and only services call the group",
            "set it in the call, add workload.arrivals");

    @Override
    public void check(VariantView view) {
        view.scenario()
                .workload()
                .or(() -> view.trial().cluster().flatMap(ClusterSpec::workload))
                .ifPresent(load -> {
                    NEEDS.forEach(need -> need.check(load, "workload.", view));
                    (GroupCallers.areAmong(view.scenario().services()) ? WITH_CALLS : WITHOUT_CALLS)
                            .check(load, "workload.", view);
                    List<Expect> expects = view.scenario().expect();
                    for (int i = 0; i < expects.size(); i++) {
                        requireOwn(view, load.kindOrDefault(), "expect[" + i + "]", check(expects.get(i)));
                    }
                    List<String> answer = view.scenario().answer();
                    answer.forEach(name -> requireOwn(view, load.kindOrDefault(), "answer", name));
                });
    }

    private static void requireOwn(VariantView view, WorkloadKind kind, String key, String check) {
        String own = WorkloadCheck.nameFor(kind);
        if (Checks.OF_ANSWERS.contains(check) && !check.equals(own)) {
            view.refuse(
                    key,
                    "the check of workload.kind " + kind.word() + " is " + own + ", not " + check
                            + "; change one of them");
        }
    }

    /** Returns the check that an expectation is about; empty for a bound. */
    private static String check(Expect expect) {
        return switch (expect) {
            case Expect.Holds holds -> holds.check();
            case Expect.Fails fails -> fails.check();
            case Expect.Either either -> either.check();
            default -> "";
        };
    }
}
