package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Script;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.SearchGoal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The complete search and real groups agree on what each kind of channel allows. */
class ChannelsTest {
    private static SearchBounds bounds(String channels, int crashes, int duplicates) {
        return SearchBounds.DEFAULTS
                .with(Bound.MEMBERS, 2)
                .with(Bound.WRITES, 0)
                .with(Bound.TIMEOUTS, 1)
                .with(Bound.CRASHES, crashes)
                .with(Bound.DUPLICATES, duplicates)
                .with(Switch.ORDERED, channels.contains("ordered"))
                .with(Switch.LOSSLESS, channels.contains("lossless"));
    }

    private static Toy<Relay.Heard, Relay.Digit> neverHears(String numbers, SearchBounds bounds) {
        Invariant<Relay.Heard> law = GroupInvariant.<Relay.Heard, Relay.Digit>of(
                "Never",
                group -> Optional.of("heard")
                        .filter(any -> group.nodes().get(1).numbers().equals(numbers)));
        return new Toy<>(new Relay(), bounds, List.of(law));
    }

    private static Group<Relay.Heard, Relay.Digit> group(Toy<Relay.Heard, Relay.Digit> toy) {
        return PlainGroups.open(2, 0, toy.protocol(), toy.invariants(), ClientStyle.of(toy, toy.defaults()));
    }

    @ParameterizedTest
    @CsvSource({
        "any, 0, 0, 1 11 112 12 121 2 21 211",
        "lossless, 0, 0, 1 11 112 12 121 2 21 211",
        "ordered, 0, 0, 1 11 12 121 2 21",
        "ordered lossless, 0, 0, 1 12 121",
        "ordered lossless, 1, 0, 1 12 121",
        "ordered lossless, 0, 1, 1 11 112 12 121 122"
    })
    void whatCanArrive(String channels, int crashes, int duplicates, String expected) {
        for (boolean reduced : List.of(true, false)) {
            Set<String> heard = new TreeSet<>();
            Explorer.of(neverHears(
                            "never", bounds(channels, crashes, duplicates).withReductions(reduced)))
                    .withThreads(1)
                    .withGoal(new SearchGoal<>("none", (states, roles) -> {
                        states.get(1).ifPresent(state -> heard.add(state.numbers()));
                        return false;
                    }))
                    .run();
            assertThat(String.join(" ", heard).strip()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "any, 1, 1, 1",
        "ordered, 1, 1, 1",
        "lossless, 1, 1, 1",
        "ordered lossless, 2, 1, 1",
        "ordered lossless, 1, 2, 0"
    })
    void withoutReductionsItCountsTheStatesOfARealGroup(String channels, int timeouts, int crashes, int duplicates) {
        SearchBounds bounds = bounds(channels, crashes, duplicates)
                .with(Bound.TIMEOUTS, timeouts)
                .withReductions(false);
        Toy<Relay.Heard, Relay.Digit> toy = neverHears("never", bounds);
        Set<List<?>> seen = new HashSet<>();
        Deque<List<Event>> open = new ArrayDeque<>(List.of(List.of(new Action.StartAll())));
        while (!open.isEmpty()) {
            List<Event> way = open.poll();
            Group<Relay.Heard, Relay.Digit> group = group(toy);
            List<Long> used = List.of(count(way, "timeout"), count(way, "crash"), count(way, "duplicate"));
            if (used.get(0) <= timeouts
                    && used.get(1) <= crashes
                    && used.get(2) <= duplicates
                    && way.stream().allMatch(event -> event.perform(group))
                    && seen.add(List.of(used, content(group)))) {
                choices(group)
                        .forEach(more -> open.add(
                                Stream.concat(way.stream(), more.stream()).toList()));
            }
        }
        Exploration result = toy.search();
        assertThat(result.progress().states()).isEqualTo(seen.size()).isGreaterThan(40);
        assertThat(result.reductions()).noneMatch(Exploration.Reduction::used);
    }

    private static long count(List<Event> way, String verb) {
        return way.stream().filter(event -> event.toString().startsWith(verb)).count();
    }

    private static List<?> content(Group<Relay.Heard, Relay.Digit> group) {
        List<Object> all = new ArrayList<>();
        for (int node = 1; node <= 2; node++) {
            all.add(List.of(
                    group.node(node).state(),
                    group.node(node).timers(),
                    group.node(node).journal()));
        }
        group.messages().stream()
                .sorted(Comparator.comparing(
                        one -> one.from() + (group.channels().ordered() ? "" : "" + one.message())))
                .forEach(all::add);
        return all;
    }

    /** Returns the steps to try. A duplicate is made when it arrives, as in the search. */
    private static List<List<Event>> choices(Group<Relay.Heard, Relay.Digit> group) {
        List<List<Event>> all = new ArrayList<>();
        for (int node = 1; node <= 2; node++) {
            all.add(List.of(new Action.Timeout(node, Relay.Timer.SEND)));
            all.add(List.of(group.isUp(node) ? new Action.Crash(node) : new Action.Start(node)));
            int which = 0;
            for (Envelope<?> each : group.messages()) {
                if (each.from().number() == node) {
                    Event arrival = new Action.OneMessage(Action.Fate.DELIVER, node, 3 - node, ++which);
                    all.add(List.of(arrival));
                    all.add(List.of(new Action.OneMessage(Action.Fate.LOSE, node, 3 - node, which)));
                    all.add(List.of(new Action.OneMessage(Action.Fate.DUPLICATE, node, 3 - node, which), arrival));
                }
            }
        }
        return all;
    }

    @Test
    void aCrashLosesTheEndOfWhatANodeSentAndItsScriptSaysSo() {
        Toy<Relay.Heard, Relay.Digit> toy =
                neverHears("11", bounds("ordered lossless", 1, 0).with(Bound.TIMEOUTS, 2));
        Failure failure = toy.search().violations().getFirst().failure();
        assertThat(failure.commands())
                .containsSubsequence("timeout n1 send", "crash n1", "start n1", "timeout n1 send");
        Failure reduced = new Reducer((members, spares) -> group(toy), "Never")
                .reduce(2, 0, failure.events())
                .failure();
        Group<?, ?> group = group(toy);
        assertThat(reduced.events()).allMatch(event -> event.perform(group)).anyMatch(Action.Crash.class::isInstance);
        assertThat(group.violations()).containsExactly("Never: heard");
    }

    @Test
    void aScriptNamesChannelsThatAreNotTheProvidersAndRefusesWhatTheyRuleOut() {
        Toy<Relay.Heard, Relay.Digit> toy = neverHears("2", bounds("ordered lossless", 0, 0));
        assertThat(toy.search().violations()).isEmpty();
        List<String> commands = Explorer.of(toy)
                .with(bounds("ordered", 0, 0))
                .run()
                .violations()
                .getFirst()
                .failure()
                .commands();
        assertThat(commands).containsExactly("channels ordered", "start", "timeout n1 send", "deliver-one n1 n2 2");

        Script<?, ?> script = new Script<>(group(toy), 0);
        script.perform("start");
        script.group().timeout(1, Relay.Timer.SEND);
        for (String command :
                List.of("deliver-one n1 n2 2", "lose-one n1 n2", "duplicate-one n1 n2", "drop", "cut n1 n2")) {
            assertThatThrownBy(() -> script.perform(command)).hasMessageContaining("write 'channels any' first");
        }
        script.perform(commands.getFirst());
        script.perform(commands.getLast());
        assertThat(script.group().violations()).containsExactly("Never: heard");
        assertThat(script.group().messages()).hasSize(2);
    }
}
