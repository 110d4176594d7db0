package dev.drydock.cli.rollout;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.manifest.Imported;
import dev.drydock.protocol.InputException;
import dev.drydock.report.json.JsonTree;
import dev.drydock.scenario.placed.rollout.ChangeAnswer;
import dev.drydock.scenario.placed.rollout.ChangeResult;
import dev.drydock.scenario.placed.rollout.ClusterChange;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;

/** Prints the course of a drain, or of any change on a real Kubernetes control plane. */
record KubeRollout(boolean live, boolean json, CommandLine command) {

    /** Refuses other files and orchestrators than those of Kubernetes. */
    static void requireKubernetes(String option, Imported files, String orchestrators, String otherwise) {
        if (files.origin() != Imported.Origin.KUBERNETES
                || (orchestrators != null && !orchestrators.equals("kubernetes"))) {
            throw new InputException(option + " needs Kubernetes manifests and no other orchestrator; " + otherwise);
        }
    }

    /** Returns the exit status. */
    int run(ClusterChange change, List<Path> deployed, Interruption interruption) {
        interruption.exiting(live ? "Stopping: removing the control plane ..." : "Stopped.");
        ChangeResult result = live ? change.perform(deployed, text -> Console.note(command, text)) : change.predict();
        command.getOut()
                .append(
                        json
                                ? JsonTree.text(result) + "\n"
                                : new ChangeAnswer(result).render(change.drainedNode(), Console.style(command)))
                .flush();
        return result.succeeds() ? Exit.OK : Exit.FAILED;
    }
}
