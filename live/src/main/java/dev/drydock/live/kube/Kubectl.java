package dev.drydock.live.kube;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Runs the real kubectl in the folder of a control plane, so paths of other files must be absolute. */
public final class Kubectl {
    /** The status of a command that was killed at its time limit. */
    public static final int TIMED_OUT = -1;

    private Kubectl() {}

    /** The exit status and the output of a command. */
    public record Result(int status, String out, String err) {}

    static Result run(Components components, Duration limit, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addFirst("--kubeconfig=config");
        String log = "kubectl-" + UUID.randomUUID();
        Process process = components.start("kubectl", all, log);
        try {
            int status = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS) ? process.exitValue() : TIMED_OUT;
            components.check();
            return new Result(status, components.read(log + ".out"), components.read(log + ".err"));
        } catch (InterruptedException e) {
            throw Components.interrupted(e);
        } finally {
            process.destroyForcibly();
        }
    }
}
