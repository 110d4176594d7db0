package dev.drydock.scenario.remark;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.HedgeOptions;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the keys of a caller need: that of a service, or of a call to the group. */
final class CallerNeeds implements RemarkRule {
    private static final List<Need<CallerOptions>> NEEDS = List.of(
            Need.of(
                    "tell",
                    caller -> hasLimit(caller) || caller.hedge().isPresent(),
                    "the caller never gives up an attempt",
                    "add caller.timeout, caller.deadline or caller.hedge"),
            Need.of(
                    "timeout",
                    caller -> isBeforeDeadline(caller, caller.timeoutNanos()),
                    "the deadline always comes first",
                    "shorten it"),
            Need.of(
                    "hedge",
                    caller -> isBeforeDeadline(
                            caller,
                            caller.hedge()
                                    .map(HedgeOptions::after)
                                    .map(after -> after instanceof HedgeOptions.Fixed fixed ? fixed.nanos() : null)),
                    "the deadline always comes first",
                    "hedge earlier"),
            Need.of(
                    "retries.budget retries.atOnce retries.backoff retries.on retries.elsewhere",
                    caller -> caller.retries()
                            .filter(retries -> retries.most() == 0)
                            .isEmpty(),
                    "retries.most is 0, so no request is retried",
                    "raise retries.most"));

    /** Returns the callers of a service and of its calls, by their paths below it. */
    static Map<String, CallerOptions> of(ServiceSpec service) {
        Map<String, CallerOptions> all = new LinkedHashMap<>();
        if (service.caller().orElse(null) instanceof CallerOptions own) {
            all.put("caller", own);
        }
        List<CallSpec> calls = service.calls().calls();
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i).caller().orElse(null) instanceof CallerOptions ofCall) {
                all.put(service.callsKey() + "[" + i + "].caller", ofCall);
            }
        }
        return all;
    }

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            of(service).forEach((path, caller) -> {
                String prefix = service.key() + "." + path + ".";
                if (!path.equals("caller")) {
                    checkForGroup(view, prefix, caller);
                }
                NEEDS.forEach(need -> need.check(caller, prefix, view));
                if (caller.timeoutNanos().isPresent()
                        && caller.timeoutNanos().equals(caller.deadlineNanos())
                        && caller.retries()
                                .filter(retries ->
                                        retries.most() > 0 && retries.on().contains(Ended.TIMED_OUT))
                                .isPresent()) {
                    view.remark(new Remark(
                            prefix + "deadline",
                            "equals caller.timeout, so an attempt that times out is never retried",
                            "raise the deadline, or shorten the timeout"));
                }
            });
        }
    }

    private static void checkForGroup(VariantView view, String prefix, CallerOptions caller) {
        view.remark(prefix + "retries.elsewhere", "the group's client chooses the node", "remove the key");
        view.remark(prefix + "hedge.tied", "the group cannot take back an operation", "remove the key");
        if (!hasLimit(caller)) {
            view.remark(
                    prefix + "tell",
                    "no operation is ended early",
                    "add caller.timeout or caller.deadline, or remove the key");
        }
        WorkloadSpec clients = view.scenario().workload().orElse(WorkloadSpec.ONLY_CALLS);
        boolean resends = clients.resendsTo(
                view.trial().cluster().orElseThrow().group().protocol().provider());
        if (caller.timeoutNanos().orElse(0L) > (resends ? clients.giveUpNanos() : clients.timeoutNanos())) {
            String limit = resends ? "workload.giveUp" : "workload.timeout";
            view.remark(new Remark(
                    prefix + "timeout",
                    "is longer than " + limit + ", which ends an unanswered operation first",
                    "raise " + limit));
        }
    }

    private static boolean hasLimit(CallerOptions caller) {
        return caller.timeoutNanos().isPresent() || caller.deadlineNanos().isPresent();
    }

    private static boolean isBeforeDeadline(CallerOptions caller, Optional<Long> time) {
        return time.orElse(0L) <= caller.deadlineNanos().orElse(Long.MAX_VALUE);
    }
}
