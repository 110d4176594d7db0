package dev.drydock.manifest.compose;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Imported.Route;
import dev.drydock.manifest.KubeFacts;
import dev.drydock.protocol.text.CountText;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Converts the services of a project to workloads. */
final class ProjectReader {
    static final int MOST_PORTS = 500_000;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]+");
    private static final List<String> SECTIONS =
            List.of("services", "include", "networks", "volumes", "configs", "secrets", "models");
    private static final Set<String> ALWAYS = Set.of("default", "host", "none", "bridge");

    private final Findings findings;
    private final List<String> profiles;
    private final ScenarioFiles disk;
    private int ports;

    ProjectReader(Findings findings, List<String> profiles, ScenarioFiles disk) {
        this.disk = disk;
        this.findings = findings;
        this.profiles = profiles;
    }

    /** Returns the content of a project; the caller adds its findings. */
    Imported read(Tree.Keys project) {
        Part root = new Part(findings, project.spot(), "", Optional.of(project));
        Tree.Keys services = project.keysAt("services");
        Map<String, Part> chosen = chosen(services);
        if (services.entries().isEmpty()) {
            none(project);
        }
        new Ignored(findings, chosen.keySet()).list(project);
        Dependencies dependencies = new Dependencies(services.entries().keySet(), chosen);
        List<WorkloadSpec> workloads = new ArrayList<>();
        List<Route> routes = new ArrayList<>();
        chosen.forEach((name, service) -> {
            refersTo(service, root);
            environmentFiles(service);
            Ports own = Ports.read(service, MOST_PORTS - ports);
            ports += own.targets().size() + own.published().size();
            try {
                WorkloadSpec workload = new ServiceReader(service, name, own).read(dependencies.of(name, service));
                workloads.add(StackNetworks.of(workload, service, root));
                routes.add(new Route(name, List.of(name), own.targets()));
            } catch (IllegalArgumentException e) {
                service.error(e.getMessage());
            }
        });
        dependencies.reportCycles();
        findings.target().ifPresent(target -> {
            TargetRules.contents(root);
            new TargetRules(target, chosen).check(workloads);
        });
        return new Imported(
                Imported.Origin.COMPOSE,
                OneTimeServices.ending(workloads),
                List.of(),
                routes,
                List.of(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                KubeFacts.NONE);
    }

    /** A file without services is valid if it has networks or volumes; otherwise it is probably not a Compose file. */
    private void none(Tree.Keys project) {
        if (SECTIONS.stream().anyMatch(project.entries()::containsKey)) {
            findings.warn(project.spot(), "", "there are no services");
        } else {
            findings.error(project.spot(), "", "not a Compose file: it has no services");
        }
    }

    private Map<String, Part> chosen(Tree.Keys services) {
        Map<String, Part> chosen = new LinkedHashMap<>();
        Set<String> others = new TreeSet<>();
        services.entries().forEach((name, entry) -> {
            Part service = Part.of(findings, entry, "services." + name);
            if (!NAME.matcher(name).matches()) {
                service.error(
                        "'" + name + "' is not a valid name for a service: use letters, digits, '.', '_' and '-'");
                return;
            }
            Set<String> own = service.at("profiles").names().keySet();
            boolean is = own.isEmpty()
                    || own.contains("")
                    || profiles.contains("*")
                    || own.stream().anyMatch(profiles::contains);
            if (is) {
                chosen.put(name, service);
            } else {
                others.addAll(own);
                findings.ignored(
                        entry.key(),
                        "services." + name,
                        "the service belongs to the " + CountText.noun(own.size(), "profile") + " "
                                + String.join(", ", own) + ", which " + CountText.form(own.size(), "is", "are")
                                + " not active (--profile)",
                        Optional.empty());
            }
        });
        if (chosen.isEmpty() && !others.isEmpty()) {
            findings.warn(
                    services.spot(),
                    "services",
                    "every service has a profile, and none is active; choose with --profile: "
                            + String.join(", ", others));
        }
        return chosen;
    }

    /** Reports references to networks, volumes, configs and secrets that are not defined. */
    private static void refersTo(Part service, Part root) {
        if (!service.at("network_mode").isThere()) {
            service.at("networks").names().forEach((name, at) -> defined(root, "networks", name, at));
        }
        for (String section : List.of("configs", "secrets")) {
            for (Part grant : service.at(section).elements()) {
                Part source = grant.text().isPresent() ? grant : grant.at("source");
                source.word().ifPresent(name -> defined(root, section, name, source));
            }
        }
        NamedVolume.among(service.at("volumes"))
                .forEach(volume -> defined(root, "volumes", volume.name(), volume.at()));
        service.at("models").names().forEach((name, at) -> defined(root, "models", name, at));
    }

    private static void defined(Part root, String section, String name, Part at) {
        boolean always = section.equals("networks") && ALWAYS.contains(name);
        if (!always && !at.isUnset() && !root.at(section).has(name)) {
            at.refused("'" + name + "' is not defined below '" + section
                    + ":' at the top level; the model does not need it, but Docker rejects the file");
        }
    }

    /** Reports missing files with environment variables or labels. */
    private void environmentFiles(Part service) {
        List<Part> files = new ArrayList<>(service.at("env_file").elements());
        files.addAll(service.at("label_file").elements());
        for (Part each : files) {
            Part file = each.text().isPresent() ? each : each.at("path");
            boolean required = each.text().isPresent() || each.at("required").truth(true);
            if (required && !file.isUnset() && file.word().isPresent() && !isThere(file)) {
                file.refused(
                        "no such file: '" + file.word().orElse("") + "'; Docker cannot start this service without it");
            }
        }
    }

    private boolean isThere(Part file) {
        try {
            Path by = Path.of(file.spot().file());
            return Files.exists(disk.locate(by.resolveSibling(file.word().orElse("")), ScenarioFiles.Kind.UNREAD));
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
