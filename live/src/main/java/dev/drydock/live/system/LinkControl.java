package dev.drydock.live.system;

import dev.drydock.live.process.ControlPort;
import dev.drydock.live.transport.StreamProxy;
import java.util.Set;
import java.util.TreeSet;

/** The controller's commands to the links of a real system's node; they are those that Drydock's own nodes take. */
final class LinkControl {
    private LinkControl() {}

    /** Registers the commands, in place of any with the same paths. */
    static void register(ControlPort control, StreamProxy links) {
        control.register("/control/cut", body -> {
            Set<Integer> to = new TreeSet<>();
            body.path("to").forEach(number -> to.add(number.asInt()));
            links.cut(to);
            return null;
        });
        control.register("/control/impair", body -> {
            links.slow(body.path("slower").asDouble(1));
            return null;
        });
        control.register("/control/forget", body -> {
            links.forget();
            return null;
        });
    }
}
