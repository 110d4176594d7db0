package dev.drydock.manifest.lint;

import dev.drydock.manifest.compose.PortClashes;
import dev.drydock.manifest.compose.PortClashes.Clash;
import java.util.List;

/** Finds services, or replicas of one service, that publish the same port of a machine. */
final class PortTaken implements LintRule {
    @Override
    public String name() {
        return "port-taken";
    }

    @Override
    public String source() {
        return "moby, libnetwork/portallocator: \"port is already allocated\"; swarmkit,"
                + " manager/controlapi/service.go: \"port is already in use by service\"";
    }

    @Override
    public String advice() {
        return "Publish each port of a machine once, or a range of ports for several replicas.";
    }

    @Override
    public Level level() {
        return Level.ERROR;
    }

    /** Under Swarm replicas share an ingress port, so only Docker Compose fails to start some of them. */
    @Override
    public void check(Project project, Report report) {
        if (project.isKubernetes() || project.target().isPresent()) {
            return;
        }
        // In a stack, the scheduler keeps the ports of hosts apart.
        List<String> refused = PortClashes.inSwarm(project.workloads()).stream()
                .map(each -> each.service().name())
                .toList();
        for (Clash clash : PortClashes.onOneMachine(project.workloads())) {
            if (project.isForCompose()
                    || (!clash.isOwn() && refused.contains(clash.service().name()))) {
                Level level = clash.isOwn() ? Level.ADVICE : level();
                report.add(level, clash.service(), "ports", clash.explained(), clash.instead());
            }
        }
    }
}
