package dev.drydock.live.program;

import dev.drydock.live.balancer.BalancerProcess;
import dev.drydock.live.load.LoadProcesses;
import dev.drydock.live.node.NodeProcess;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.proxy.ProxyProcess;
import dev.drydock.live.server.ServerProcess;
import dev.drydock.live.system.SystemProcess;
import java.io.IOException;

/** Starts the component that a plan describes. */
final class Parts {
    private Parts() {}

    /**
     * Starts the component of a plan.
     *
     * @return closes the component
     * @throws IOException when a port or folder cannot be used
     * @throws IllegalArgumentException when the plan is inconsistent; the message is for the user
     */
    static AutoCloseable start(ProcessContext context) throws IOException {
        ProcessPart part = context.plan().part();
        return switch (part) {
            case NodePart node -> NodeProcess.start(context, node);
            case ServerPart server -> ServerProcess.start(context, server);
            case BalancerPart balancer -> BalancerProcess.start(context, balancer);
            case ProxyPart proxy -> ProxyProcess.start(context, proxy);
            case StoreLoadPart load -> LoadProcesses.start(context, load);
            case TrafficPart traffic -> LoadProcesses.start(context, traffic);
            case SystemPart system -> SystemProcess.start(context, system);
            default ->
                throw new IllegalArgumentException(
                        "unknown kind of process: " + part.getClass().getSimpleName());
        };
    }
}
