package dev.drydock.cli.create;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.block.Listing;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.program.ProgramProvider;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes a project for a protocol or a policy of one's own, or a student's folder for a lab. */
@Command(
        name = "new",
        header = "Create a new protocol, policy or graded lab from a template.",
        description = {
            "",
            "For a protocol or policy, this command creates a Maven project with a small working"
                    + " example, tests and a scenario. Build the project with 'mvn package', then load the"
                    + " resulting jar with --plugin.",
            "",
            "For a lab, the command creates a student handout and a set of checks for 'drydock"
                    + " grade'. Two labs are available: 'raft' (in Java) and 'broadcast' (in any language)."
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  drydock new protocol chain-replication",
            "  drydock new policy least-busy --package com.example.balancing",
            "  drydock new lab raft"
        })
public final class NewCommand implements Callable<Integer> {
    private enum What {
        PROTOCOL,
        POLICY,
        LAB;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", paramLabel = "KIND", description = "What to create: protocol, policy or lab.")
    private What what;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            description = "Name of the new protocol or policy, such as 'chain-replication'. You will use this"
                    + " name in scenario files. To create a lab, specify 'raft' or 'broadcast'.")
    private String name;

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description =
                    "Java package for the generated code. Default: the NAME argument with its hyphens" + " removed.")
    private String ofPackage;

    @Option(names = "--out", paramLabel = "DIR", description = "Folder to create. Defaults to the value of NAME.")
    private Path out;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter text = spec.commandLine().getOut();
        switch (what) {
            case PROTOCOL -> makeProject(Kind.PROTOCOL, text);
            case POLICY -> makeProject(Kind.POLICY, text);
            case LAB -> makeLab(text);
        }
        text.flush();
        return Exit.OK;
    }

    private void makeLab(PrintWriter text) {
        Lab lab = new Lab(name, Artifacts.here().home());
        if (ofPackage != null) {
            throw new InputException("--package is for a protocol or a policy; leave it out for a lab");
        }
        Path folder = out == null ? Path.of(name) : out;
        lab.write(folder);
        text.print(Console.wrapped(
                "Created the lab in " + folder + ". See README.md for the assignment. To check your score:", ""));
        boolean ofPrograms =
                !Points.read(folder.resolve(Points.FILE)).programs().isEmpty();
        String grade = "drydock grade" + (ofPrograms ? " " + ProgramProvider.CONSENT : "");
        print(Stream.of("cd " + CommandLineText.quoted(folder.toString()), grade), text);
    }

    private static void print(Stream<String> commands, PrintWriter text) {
        commands.forEach(command ->
                text.print(Console.wraps() ? Listing.command(command, Console.style()) : "  " + command + "\n"));
    }

    private void makeProject(Kind kind, PrintWriter text) {
        ProjectName names = ProjectName.of(name, ofPackage, kind);
        Path folder = out == null ? Path.of(names.inScenarios()) : out;
        Artifacts artifacts = Artifacts.here();
        new Project(kind, names, artifacts).write(folder);
        text.print(Console.wrapped("Created a project in " + folder + ". To build and run it:", ""));
        print(
                Stream.concat(
                        artifacts.commands().stream(),
                        Stream.of(
                                "cd " + CommandLineText.quoted(folder.toString()),
                                "mvn package",
                                "drydock " + kind.command() + " scenario.yaml --plugin target/" + names.inScenarios()
                                        + ".jar")),
                text);
        artifacts.remarks().forEach(remark -> text.print(Console.wrapped(remark, "")));
        if (kind == Kind.PROTOCOL && Protocols.builtIn().withExamples().containsKey(names.inScenarios())) {
            text.print(Console.wrapped(
                    "Drydock has an example called " + names.inScenarios()
                            + ". Commands without --plugin use that example instead of yours.",
                    ""));
        }
    }
}
