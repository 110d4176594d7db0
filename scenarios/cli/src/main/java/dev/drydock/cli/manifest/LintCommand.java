package dev.drydock.cli.manifest;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.lint.LintJson;
import dev.drydock.manifest.lint.LintText;
import dev.drydock.manifest.lint.LintedFiles;
import dev.drydock.manifest.lint.Linter;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.keys.MachineText;
import dev.drydock.scenario.placed.LiveLint;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reports deployment problems in Compose files and Kubernetes manifests. */
@Command(
        name = "lint",
        header = "Find deployment problems in Compose files, Swarm stacks or Kubernetes manifests.",
        description = {
            "",
            "Finds problems that can occur even when the files are valid. Examples include stalled"
                    + " updates, flapping autoscalers, replicas that do not fit on any machine, and quorums"
                    + " that depend on a single zone. To check replica placement, use --machines or include"
                    + " Node objects in the manifests."
        },
        exitCodeList = {"0:no problem found", "1:errors or warnings were found, or the files contain no workloads"},
        footer = {
            "  # assume three machines with 4 cores and 8 GiB each",
            "  drydock lint stack.yml --machines 3,4,8GiB",
            "  # assume six machines in three zones",
            "  drydock lint k8s/*.yaml --machines 6,4,16GiB,3",
            "  # check whether 'docker stack deploy' accepts the file",
            "  drydock lint stack.yml --target swarm",
            "  # write a JUnit report for CI",
            "  drydock lint compose.yaml --junit lint.xml",
            "  # list all rules with their rationale and sources",
            "  drydock lint --rules"
        })
public final class LintCommand implements Callable<Integer> {
    @Parameters(arity = "0..*", paramLabel = "FILE", description = "Files to check together.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--machines",
            paramLabel = "COUNT,CPU,MEMORY[,ZONES]",
            description = "Number and size of the machines. For example, '3,4,8GiB' means three machines with 4"
                    + " cores and 8 GiB each. You can also set properties by name, for example"
                    + " '3,cpu=4,labels={disktype=ssd}'. Default: the Node objects in the manifests.")
    private String machines = "";

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "Check compatibility with a deployment tool: 'compose' (docker compose up), 'swarm'"
                    + " (docker stack deploy) or 'kubernetes' (kubectl apply). Anything the tool is known to"
                    + " reject is reported as an error. For Kubernetes, add --live for a more thorough check.")
    private Target target;

    @Mixin
    private ManifestOptions compose;

    @Option(
            names = "--live",
            description = "Also apply the manifests to a private Kubernetes API server, which validates all built-in"
                    + " resource kinds. Requires kube-apiserver, kubectl and etcd.")
    private boolean live;

    @Option(names = "--rules", description = "List all rules with their suggested fixes and sources.")
    private boolean rules;

    @Option(names = "--json", description = "Print the problems as JSON.")
    private boolean json;

    @Mixin
    private JunitOption junit;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        if (rules) {
            out.print(json ? JsonTree.text(LintJson.of(Linter.rules())) + "\n" : LintText.of(Linter.rules(), style()));
            out.flush();
            return Exit.OK;
        }
        if (files.isEmpty()) {
            throw new InputException("name the files to check, such as drydock lint compose.yaml");
        }
        junit.check();
        List<MachineSpec> fleet = machines.isBlank() ? List.of() : MachineText.read("--machines", machines);
        ImportOptions options = compose.chosen();
        // With --live, the server decides what kubectl rejects.
        boolean lenient = target == null || (live && target == Target.KUBERNETES);
        LintedFiles read = LintedFiles.read(files, lenient ? options : options.of(target), fleet);
        LintedFiles linted = live ? LiveLint.judge(read, files) : read;
        if (!linted.isReadable()) {
            return refuse(linted.imported().errors());
        }
        out.print(json ? JsonTree.text(LintJson.of(linted)) + "\n" : LintText.of(linted, style()));
        out.flush();
        junit.write(() -> LintTests.of(files, linted));
        return linted.isFine() ? Exit.OK : Exit.FAILED;
    }

    /** Programs get each problem on one line. */
    private TextStyle style() {
        return Console.wraps() ? Console.style(spec.commandLine()) : new TextStyle(false, true, Integer.MAX_VALUE);
    }

    private int refuse(List<Finding> errors) {
        PrintWriter err = spec.commandLine().getErr();
        errors.forEach(each -> err.println(spec.commandLine().getColorScheme().errorText(each.headline())));
        err.flush();
        junit.write(() -> LintTests.refused(errors));
        return Exit.WRONG_INPUT;
    }
}
