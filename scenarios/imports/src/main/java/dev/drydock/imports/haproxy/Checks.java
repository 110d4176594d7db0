package dev.drydock.imports.haproxy;

import dev.drydock.balance.proxy.Unit;
import dev.drydock.imports.draft.Source;
import java.util.Optional;

/** Translates health checks, and what depends on them: {@code observe} and {@code slowstart}. */
final class Checks {
    private static final String ACTIVE = "balancer.health.active.";
    private static final String OUTLIERS = "balancer.health.outliers.";

    private Checks() {}

    static void translate(Translation to, Line check) {
        String inter = to.copy("inter", to.option("inter"));
        int fall = Integer.parseInt(to.copy("fall", to.option("fall")));
        int rise = Integer.parseInt(to.copy("rise", to.option("rise")));
        Optional<Line> kind = to.directive(Section.CHECK)
                .filter(line -> !line.name().equals("option tcp-check")
                        || to.section().ignored.stream()
                                .anyMatch(rule -> rule.directive().equals("tcp-check expect")));
        to.set(
                ACTIVE + "deep",
                "" + kind.filter(line -> line.name().equals("option httpchk")).isPresent(),
                kind);
        if (kind.isPresent()) {
            to.set(ACTIVE + "timeout", inter, Optional.empty());
            to.copy("timeout check", to.timeout("check"));
            kind.filter(line -> !line.name().equals("option httpchk"))
                    .ifPresent(line -> to.list(line, "any answer passes"));
        } else {
            // The kernel accepts connections for a server that is overloaded or hangs, but a simulated check queues.
            to.service()
                    .settings()
                    .set(ACTIVE + "timeout", "1h", Source.standIn("a TCP check passes however busy the server is"));
            to.list(check, "finds closed ports, but no silent machine");
        }
        to.option("observe").ifPresent(line -> observe(to, line, inter, fall, rise));
        Optional<Line> slowstart = to.option("slowstart").filter(line -> line.millis() > 0);
        if (slowstart.isPresent() && !to.section().word("balance").equals("static-rr")) {
            to.copy("slowstart", slowstart);
            to.set("balancer.health.slowStart.minimumWeight", "1%", Optional.empty());
        }
    }

    private static void observe(Translation to, Line observe, String inter, int fall, int rise) {
        if (!observe.oneOf("none", "layer4", "layer7").equals("layer7")) {
            to.list(observe, "");
            return;
        }
        String action = to.option("on-error")
                .map(line -> line.oneOf("fastinter", "fail-check", "sudden-death", "mark-down"))
                .orElse("fail-check");
        if (action.equals("fastinter")) {
            return;
        }
        Optional<Line> source = Optional.of(observe);
        long errors = Long.parseLong(to.copy("error-limit", to.option("error-limit")));
        if (!action.equals("mark-down")) {
            errors *= action.equals("fail-check") ? fall : Math.min(fall, 2);
            to.set(OUTLIERS + "consecutiveErrors", "" + Math.min(errors, Integer.MAX_VALUE), source);
            to.list(observe, "ejection after errors in a row, even if checks pass between them");
        }
        // A server returns at its rise-th check. Sweeps stand in for these, since one check would end an ejection.
        String out = Translation.time(
                Math.clamp((rise - 1) * (Unit.MILLIS.nanos(inter).orElseThrow() / 1_000_000), 1, Integer.MAX_VALUE));
        to.set(OUTLIERS + "interval", inter, source);
        to.set(OUTLIERS + "baseEjectionTime", out, source);
        to.set(OUTLIERS + "maxEjectionTime", out, source);
        to.set(OUTLIERS + "checkUnejects", "false", source);
    }
}
