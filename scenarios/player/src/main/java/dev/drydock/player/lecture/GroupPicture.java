package dev.drydock.player.lecture;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.player.own.ClientCalls.Call;
import dev.drydock.player.own.Outlook;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.scene.ClientText;
import dev.drydock.player.scene.Scenes;
import dev.drydock.player.story.StoryJson;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.Watchers;
import dev.drydock.report.text.JsonMap;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Describes one frame of a group for the ring, the logs and the list of clients. */
final class GroupPicture<S, M extends Message, O extends Record> {
    /** Of longer logs, the end is shown. */
    private static final int ENTRIES = 14;

    /** The page judges a history only if it has all calls. */
    private static final int CALLS = 16;

    /** Of the last calls, the picture says who has sent something to their nodes meanwhile, within these last steps. */
    private static final int HEARING_CALLS = 2;

    private static final int HEARING_STEPS = 200;

    private final OwnPlay play;
    private final Display<S, M> display;
    private final Scenes<S, M> scenes;
    private final int number;
    private final Outlook frame;
    private final Set<Integer> idle;

    /** The invariants that watch effects, and so break at a cause, long before its harm. */
    private final List<String> causes;

    /** @param idle the ids of the messages that do not matter */
    GroupPicture(OwnPlay play, ProtocolSpec<S, M, O> protocol, int number, Set<Integer> idle) {
        this.idle = idle;
        this.play = play;
        this.display = protocol.provider().display();
        this.scenes = new Scenes<>(play.tape(), protocol.create(), display);
        this.number = number;
        this.frame = play.frame(number);
        this.causes = protocol.provider().invariants(protocol.options()).stream()
                .filter(Watchers::seesEffects)
                .map(Invariant::name)
                .toList();
    }

    Map<String, Object> json() {
        List<?> described = (List<?>) scenes.at(frame.position(), 0, ENTRIES).get("nodes");
        List<Object> nodes = new ArrayList<>();
        for (int node = 1; node <= frame.nodes().size(); node++) {
            nodes.add(node(node, (Map<?, ?>) described.get(node - 1)));
        }
        List<Call> calls = play.calls().all().stream()
                .filter(call -> call.asked() <= number)
                .toList();
        return JsonMap.of(
                "kind", "group",
                "protocol", play.protocol().provider().name(),
                "mistake", play.mistake().map(StoryJson::of).orElse(null),
                "nanos", frame.nanos(),
                "loss", play.lossAt(number),
                "event", frame.event(),
                "steps",
                        IntStream.range(frame.firstStep(), frame.position())
                                .mapToObj(scenes::step)
                                .toList(),
                "nodes", nodes,
                "messages", frame.messages().stream().map(this::message).toList(),
                "cuts",
                        frame.cuts().stream()
                                .map(cut -> List.of(cut.from(), cut.to()))
                                .toList(),
                "calls",
                        IntStream.range(Math.max(0, calls.size() - CALLS), calls.size())
                                .mapToObj(place -> call(calls.get(place), place >= calls.size() - HEARING_CALLS))
                                .toList(),
                "earlierCalls", Math.max(0, calls.size() - CALLS),
                "broken", broken(),
                "choices", choices());
    }

    private Map<String, Object> node(int node, Map<?, ?> scene) {
        Outlook.Node now = frame.nodes().get(node - 1);
        Map<String, Object> json = JsonMap.of(
                "name",
                "n" + node,
                "up",
                now.isUp(),
                "started",
                play.tape().stepsOf(node).before(frame.position()) > 0,
                "halted",
                "halted".equals(scene.get("condition")),
                "role",
                now.isUp() ? scene.get("role") : "",
                "writing",
                now.isWriting(),
                "timers",
                now.timers().stream().map(GroupPicture::timer).toList(),
                "facts",
                now.isUp() ? scene.get("facts") : List.of(),
                "entries",
                now.isUp() ? ((Map<?, ?>) scene.get("log")).get("entries") : List.of());
        now.disk().ifPresent(disk -> {
            json.put(
                    "facts",
                    disk.facts().stream()
                            .map(fact -> JsonMap.of("name", fact.name(), "value", fact.value()))
                            .toList());
            json.put(
                    "entries",
                    disk.entries().stream()
                            .skip(Math.max(0, disk.entries().size() - 4 * ENTRIES))
                            .map(GroupPicture::entry)
                            .toList());
        });
        return json;
    }

    private static Map<String, Object> timer(Outlook.Due due) {
        return JsonMap.of("name", Transcript.of(due.timer()), "since", due.since(), "due", due.nanos());
    }

    private static Map<String, Object> entry(StateView.Entry entry) {
        return JsonMap.of(
                "index", entry.index(),
                "label", entry.label(),
                "epoch", entry.epoch(),
                "text", entry.text(),
                "progress", Transcript.word(entry.progress().name()));
    }

    @SuppressWarnings("unchecked") // Only nodes of this protocol send messages.
    private Map<String, Object> message(Outlook.Flight flight) {
        Envelope<?> envelope = flight.envelope();
        return JsonMap.of(
                "id", flight.id(),
                "from", envelope.from().number(),
                "to", envelope.to().number(),
                "text", display.message((M) envelope.message()),
                "idle", idle.contains(flight.id()),
                "sent", flight.sent(),
                "arrives", flight.arrives());
    }

    private Map<String, Object> call(Call call, boolean hears) {
        boolean answered = call.answered() >= 0 && call.answered() <= number;
        return JsonMap.of(
                "client", call.request().id().session(),
                "request", call.request().id().sequence(),
                "node", call.node(),
                "heard", hears ? heard(call, answered ? call.answered() : number) : List.of(),
                "text", ClientText.request(call.request()),
                "read", call.request().command().readOnly(),
                "asked", call.asked(),
                "answered", answered ? call.answered() : -1,
                "served", answered && call.result().isPresent(),
                "answer",
                        answered
                                ? call.result()
                                        .orElseGet(() -> Transcript.of(
                                                call.reply().orElseThrow().reply()))
                                : "");
    }

    /** Lists the senders and kinds of the messages that the node of a call has received from the call up to a frame. */
    private List<Map<String, Object>> heard(Call call, int until) {
        int end = play.frame(until).position();
        List<Map<String, Object>> heard = new ArrayList<>();
        for (int step = Math.max(end - HEARING_STEPS, play.frame(call.asked()).position()); step < end; step++) {
            if (play.tape().node(step) == call.node() && play.tape().content(step) instanceof Input.Receive<?> got) {
                heard.add(JsonMap.of(
                        "from",
                        got.from().number(),
                        "kind",
                        got.message().getClass().getSimpleName()));
            }
        }
        return heard;
    }

    private List<Map<String, Object>> broken() {
        return play.tape().violations().stream()
                .filter(violation -> violation.step() < frame.position())
                .map(violation -> JsonMap.of(
                        "law",
                        violation.law(),
                        "isCause",
                        causes.contains(violation.law()),
                        "heading",
                        violation.heading(),
                        "text",
                        violation.how(),
                        "step",
                        violation.step() + 1))
                .toList();
    }

    private List<Map<String, Object>> choices() {
        return play.choicesAtFrame(number).stream()
                .map(choice -> JsonMap.of(
                        "text",
                        choice.text(),
                        "command",
                        choice.command(),
                        "node",
                        choice.node(),
                        "others",
                        choice.others(),
                        "lost",
                        choice.lost()))
                .toList();
    }
}
