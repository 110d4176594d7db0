package dev.drydock.scenario.remark;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** Finds settings of retries and hedges that are never used. */
final class NeverRepeated implements RemarkRule {

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            String key = "services." + service.name();
            Optional<CallerOptions> caller =
                    service.caller().filter(CallerOptions.class::isInstance).map(CallerOptions.class::cast);
            boolean fansOut = service.fanOut().filter(each -> each.count() > 1).isPresent();
            boolean forFanOut = fansOut
                    && service.caller().isEmpty()
                    && service.fanOut().orElseThrow().workPer().isEmpty();
            if (!forFanOut
                    && (service.caller().isEmpty()
                            || caller.map(CallerOptions::mostAttempts).orElse(2) == 1)) {
                view.remark(
                        key + ".workPer",
                        "every request of " + service.name() + " has only one attempt"
                                + (fansOut ? " for each server" : ""),
                        fansOut
                                ? "use fanOut.workPer for the work of the servers that it asks, and remove this key"
                                : "add retries or a hedge under caller, or remove the key");
            }
            if (!fansOut) {
                view.remark(
                        key + ".fanOut.workPer",
                        "a request asks only one server",
                        "raise fanOut.count, or remove the key");
            }
            if (caller.filter(own -> own.timeoutNanos().isEmpty())
                            .flatMap(CallerOptions::retries)
                            .filter(retries -> retries.on().equals(List.of(Ended.TIMED_OUT)))
                            .isPresent()
                    && !hasDeadline(view)) {
                view.remark(new Remark(
                        key + ".caller.retries",
                        "retries nothing: it is only for attempts that time out, and there is no timeout",
                        "set caller.timeout"));
            }
        }
    }

    /** A deadline of one service reaches those that it calls. */
    private static boolean hasDeadline(VariantView view) {
        return view.scenario().services().stream()
                .flatMap(service -> service.caller().stream())
                .anyMatch(caller -> !(caller instanceof CallerOptions options)
                        || options.deadlineNanos().isPresent());
    }
}
