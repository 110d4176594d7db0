package dev.drydock.manifest.place;

import dev.drydock.manifest.LuckText;
import dev.drydock.orchestrator.placement.BlastRadius.Loss;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.scenario.WorkloadNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says whether the containers fit, and whether they still do after the loss of a machine.
 *
 * @param judged the placements that decide: those that were asked for, or else that of the files' own orchestrator
 * @param needsAreKnown false if no container states what it needs
 */
record PlaceAnswer(List<Placed> judged, boolean needsAreKnown) {
    /** Returns true if every container has room, and no machine's loss costs a majority or leaves replicas without room. */
    boolean holds() {
        return judged.stream().allMatch(each -> fits(each) && fatalLoss(each).isEmpty());
    }

    private static boolean fits(Placed placed) {
        return placed.result().layout().pending() == 0 && !placed.result().isOverbooked();
    }

    /** Returns a few sentences. */
    String text() {
        return outcome() + luck() + ignoring();
    }

    private String luck() {
        return judged.stream()
                .flatMap(each -> each.result().luck().flatMap(LuckText::of).stream())
                .findFirst()
                .map(sentence -> (judged.size() > 1 ? " Under kubernetes: " : " ") + sentence)
                .orElse("");
    }

    private String outcome() {
        List<Placed> failed = judged.stream().filter(each -> !fits(each)).toList();
        if (!failed.isEmpty()) {
            return "Failed: " + misfit(failed) + "." + refusal(failed.getFirst().result()) + alternatives();
        }
        Optional<Placed> fragile =
                judged.stream().filter(each -> fatalLoss(each).isPresent()).findFirst();
        if (fragile.isPresent()) {
            Placed placed = fragile.get();
            return "Failed: " + fit() + ", but " + (judged.size() > 1 ? under(List.of(placed)) + " " : "")
                    + loss(fatalLoss(placed).orElseThrow()) + ".";
        }
        return RunOutcome.capital(fit()) + "." + survival();
    }

    /** Says that a placement that the answer rests on may be forbidden. */
    private String ignoring() {
        List<Placed> blind = judged.stream()
                .filter(each -> !each.result().ignored().isEmpty())
                .toList();
        if (blind.isEmpty()) {
            return "";
        }
        List<String> policies =
                blind.stream().map(each -> each.result().policy()).distinct().toList();
        List<String> rules = blind.stream()
                .flatMap(each -> each.result().ignored().stream())
                .distinct()
                .toList();
        return " But " + WorkloadNames.of(policies) + CountText.form(policies.size(), " ignores ", " ignore ")
                + ListText.of(rules, "and") + ", so more machines may be needed.";
    }

    private String unit() {
        return judged.stream().allMatch(each -> each.result().isByKubernetes()) ? "pod" : "container";
    }

    private String fit() {
        PlaceResult first = judged.getFirst().result();
        int count = first.layout().replicas().size();
        String all = count == 1
                ? "the " + unit()
                : count == 2 ? "both " + unit() + "s" : "all " + CountText.grouped(count, unit());
        if (!needsAreKnown) {
            return all + CountText.form(count, " has", " have") + " a machine " + under(judged) + ", but whether "
                    + CountText.form(count, "it fits", "they fit") + " is not known";
        }
        boolean alike = judged.stream()
                .allMatch(each -> each.result().layout().replicas().size() == count
                        && each.result().layout().machines().size()
                                == first.layout().machines().size());
        return alike
                ? all + CountText.form(count, " fits", " fit") + " on " + machines(first) + " " + under(judged)
                : "all " + unit() + "s fit " + under(judged);
    }

    private String misfit(List<Placed> failed) {
        PlaceResult first = failed.getFirst().result();
        if (first.layout().pending() == 0) {
            return under(List.of(failed.getFirst())) + ", the containers need more than their machine has";
        }
        List<Placed> alike = failed.stream()
                .filter(each -> pending(each.result()).equals(pending(first))
                        && each.result().needed().equals(first.needed())
                        && each.result().ignored().equals(first.ignored()))
                .toList();
        int more = failed.size() - alike.size();
        return under(alike) + ", " + pending(first)
                + (first.needed().isPresent()
                        ? (first.ignored().isEmpty() ? "; all would fit on " : "; they need at least ")
                                + CountText.of(first.needed().getAsInt(), "machine")
                        : "; more machines of this kind would not help")
                + (more > 0
                        ? ". Not all fit under " + CountText.of(more, "other policy", "other policies") + " either"
                        : "");
    }

    private static String refusal(PlaceResult result) {
        String words = result.refusal();
        return words.isEmpty() ? "" : " The scheduler says of " + words + (words.endsWith(".") ? "" : ".");
    }

    private String pending(PlaceResult result) {
        ContainerLayout layout = result.layout();
        List<String> names = layout.on(ContainerLayout.NOWHERE).stream()
                .map(replica -> replica.demand().group())
                .distinct()
                .toList();
        return CountText.grouped(layout.pending()) + " of "
                + CountText.grouped(layout.replicas().size(), unit())
                + " (" + WorkloadNames.of(names) + ")" + CountText.form(layout.pending(), " fits", " fit")
                + " nowhere on " + machines(result);
    }

    private static String machines(PlaceResult result) {
        int count = result.layout().machines().size();
        return count == 1 ? "the machine" : "the " + CountText.grouped(count) + " machines";
    }

    /** Names the judged policies under which all fit, except those that ignore rules to get there. */
    private String alternatives() {
        List<Placed> fitting = judged.stream()
                .filter(each -> fits(each) && each.result().ignored().isEmpty())
                .toList();
        return fitting.isEmpty() ? "" : " All fit " + under(fitting) + ".";
    }

    private static String under(List<Placed> some) {
        return "under "
                + WorkloadNames.of(some.stream()
                        .map(each -> each.result().policy())
                        .distinct()
                        .toList());
    }

    /** Returns the losses of single machines, the worst first; none if there is only one machine, or without --blast. */
    private static List<Loss> machineLosses(Placed placed) {
        return placed.result().layout().machines().size() == 1
                ? List.of()
                : placed.blasts().stream()
                        .map(Blast::loss)
                        .filter(loss -> loss.domain().machines().size() == 1)
                        .toList();
    }

    private static Optional<Loss> fatalLoss(Placed placed) {
        return machineLosses(placed).stream()
                .filter(loss -> loss.unplaceable() > 0 || !loss.quorumLost().isEmpty())
                .findFirst();
    }

    /** States the worst loss of a part of the machines; empty without --blast. */
    private String survival() {
        if (judged.stream().allMatch(each -> machineLosses(each).isEmpty())) {
            return "";
        }
        for (Placed placed : judged) {
            int machines = placed.result().layout().machines().size();
            for (Blast blast : placed.blasts()) {
                Loss loss = blast.loss();
                boolean harms = loss.unplaceable() > 0
                        || !loss.quorumLost().isEmpty()
                        || !loss.down().isEmpty();
                if (harms && loss.domain().machines().size() < machines) {
                    return " "
                            + RunOutcome.capital((judged.size() > 1 ? under(List.of(placed)) + ", " : "") + loss(loss))
                            + ".";
                }
            }
        }
        return " After the loss of any one machine, every workload still has a replica, and the others have the CPU and memory for the rest.";
    }

    private static String loss(Loss loss) {
        List<String> effects = new ArrayList<>();
        if (loss.unplaceable() > 0) {
            effects.add("leaves " + CountText.of(loss.unplaceable(), "replica") + " with nowhere to go");
        }
        if (!loss.quorumLost().isEmpty()) {
            effects.add("costs " + WorkloadNames.of(loss.quorumLost())
                    + CountText.form(loss.quorumLost().size(), " its", " their") + " majority");
        }
        if (!loss.down().isEmpty()) {
            effects.add("takes down all of " + WorkloadNames.of(loss.down()));
        }
        return "the loss of " + BlastText.domain(loss) + " " + ListText.of(effects, "and");
    }
}
