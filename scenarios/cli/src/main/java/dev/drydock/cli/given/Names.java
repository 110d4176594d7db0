package dev.drydock.cli.given;

import dev.drydock.check.Model;
import dev.drydock.check.model.Spec;
import dev.drydock.check.model.Specs;
import dev.drydock.cli.completion.OrFiles;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.scenario.Protocols;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Names that shells offer as completions. They are found when a shell asks, not whenever a command starts. */
public abstract class Names implements Iterable<String> {
    private final Supplier<? extends Collection<String>> names;

    private Names(Supplier<? extends Collection<String>> names) {
        this.names = names;
    }

    @Override
    public Iterator<String> iterator() {
        return names.get().iterator();
    }

    /** Ready-made scenarios, without their folder; all commands accept these names. */
    public static final class Scenarios extends Names implements OrFiles {
        Scenarios() {
            super(() -> Library.entries().stream().map(Library.Entry::shortName).toList());
        }
    }

    /** Protocols, stories and ready-made scenarios: what the player opens by name. */
    public static final class Playable extends Names implements OrFiles {
        Playable() {
            super(() -> {
                List<String> all =
                        new ArrayList<>(Protocols.builtIn().withExamples().keySet());
                Library.stories().forEach(story -> all.add(story.name()));
                new Scenarios().forEach(all::add);
                return all;
            });
        }
    }

    /** Protocols that can be searched. */
    public static final class Searchable extends Names {
        Searchable() {
            super(() -> Protocols.builtIn().withExamples().keySet());
        }
    }

    /** Measures that a ranking can use. */
    public static final class Ranked extends Names {
        Ranked() {
            super(() -> Measures.all().stream()
                    .map(Measure::name)
                    .flatMap(name -> Stream.of(Measures.suggested(name), name))
                    .distinct()
                    .toList());
        }
    }

    /** Policies that balance requests or leaders. */
    public static final class Policies extends Names {
        Policies() {
            super(Names::policies);
        }
    }

    /** Placement policies, and the orchestrators that can be used as policies. */
    public static final class Placements extends Names {
        Placements() {
            super(() -> union(
                    Protocols.builtIn().placements().keySet(),
                    Protocols.builtIn().orchestrators().keySet()));
        }
    }

    /** Orchestrators. */
    public static final class Orchestrators extends Names {
        Orchestrators() {
            super(() -> Protocols.builtIn().orchestrators().keySet());
        }
    }

    /** Policies with a details page in {@code drydock list}. */
    public static final class Described extends Names {
        Described() {
            super(() -> union(policies(), Protocols.builtIn().placements().keySet()));
        }
    }

    /** Types of objects for {@code drydock check}. */
    public static final class Models extends Names {
        Models() {
            super(() -> Stream.concat(
                            Arrays.stream(Model.values()).map(Model::toString),
                            Specs.builtIn().stream().map(Spec::name))
                    .toList());
        }
    }

    /** Levels of isolation for {@code drydock check}, which refuses the ambiguous repeatable read. */
    public static final class Levels extends Names {
        public Levels() {
            super(() -> Stream.concat(IsolationLevel.USUAL.stream(), Arrays.stream(IsolationLevel.values()))
                    .distinct()
                    .filter(level -> level != IsolationLevel.REPEATABLE_READ)
                    .map(IsolationLevel::word)
                    .toList());
        }
    }

    /** Interpretations of a failed compare-and-set. */
    public static final class Readings extends Names {
        Readings() {
            super(() -> List.of("observed", "ignored", "either"));
        }
    }

    /** Files only, for an argument that also accepts something else. */
    public static final class OnlyFiles extends Names implements OrFiles {
        OnlyFiles() {
            super(() -> List.of());
        }
    }

    private static Collection<String> policies() {
        Protocols all = Protocols.builtIn();
        return union(all.policiesAndBrokers().keySet(), all.leaderPolicies().keySet());
    }

    private static Collection<String> union(Collection<String> some, Collection<String> others) {
        Collection<String> union = new TreeSet<>(some);
        union.addAll(others);
        return union;
    }
}
