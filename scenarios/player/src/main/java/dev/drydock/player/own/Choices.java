package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Transcript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Lists what could happen next: messages first, then timers, then what people do to nodes, and clients. */
final class Choices {
    private static final String NUMBERED = "[^:=]+=[0-9]{1,9}";

    private final Outlook outlook;
    private final OwnWords<?, ?, ?> words;
    private final List<Choice> all = new ArrayList<>();

    private Choices(Outlook outlook, OwnWords<?, ?, ?> words) {
        this.outlook = outlook;
        this.words = words;
    }

    /**
     * @param written what clients have written so far
     * @param wanted the write that a goal asks for next
     */
    static List<Choice> of(Outlook outlook, OwnWords<?, ?, ?> words, List<String> written, Optional<String> wanted) {
        Choices choices = new Choices(outlook, words);
        choices.addMessages();
        choices.addTimers();
        choices.addNodes();
        String write = wanted.orElseGet(() -> nextWrite(written, words.replicated()));
        choices.addClients(write, write.contains("=") ? " " + write.substring(0, write.indexOf('=')) : "");
        return choices.all;
    }

    /** Proposes a new value for the last key. */
    private static String nextWrite(List<String> written, Replicated replicated) {
        int count = written.size();
        if (count == 0 && replicated == Replicated.WORDS) {
            return "x=1";
        }
        if (count == 0 || !written.getLast().matches(NUMBERED)) {
            return replicated.beforeValue + (char) ('a' + count % 26) + (count < 26 ? "" : "" + count / 26);
        }
        long highest = written.stream()
                .filter(text -> text.matches(NUMBERED))
                .mapToLong(text -> Long.parseLong(text.substring(text.indexOf('=') + 1)))
                .max()
                .orElseThrow();
        return written.getLast().substring(0, written.getLast().indexOf('=') + 1) + (highest + 1);
    }

    private void add(String text, String command, int node) {
        all.add(new Choice(text, command, node == 0 ? "" : "n" + node, List.of(), false));
    }

    private void addMessages() {
        Map<String, Integer> counts = new TreeMap<>();
        for (Outlook.Flight flight : outlook.messages()) {
            Envelope<?> envelope = flight.envelope();
            String link = envelope.from() + " " + envelope.to();
            int which = counts.merge(link, 1, Integer::sum);
            String one = "-one " + link + (which == 1 ? "" : " " + which);
            Optional<String> obstacle = obstacle(envelope);
            String fate = obstacle.map(why -> " to " + envelope.to() + " is lost, because " + why)
                    .orElse(" reaches " + envelope.to());
            all.add(new Choice(
                    words.text(envelope) + " from " + envelope.from() + fate,
                    "deliver" + one,
                    envelope.to().toString(),
                    List.of("lose" + one, "duplicate" + one),
                    obstacle.isPresent()));
        }
    }

    private Optional<String> obstacle(Envelope<?> envelope) {
        int to = envelope.to().number();
        if (outlook.isCut(envelope.from().number(), to)) {
            return Optional.of("the link is cut");
        }
        return outlook.isUp(to) ? Optional.empty() : Optional.of(envelope.to() + " is down");
    }

    private void addTimers() {
        List<Outlook.Due> timers = new ArrayList<>();
        outlook.nodes().forEach(node -> timers.addAll(node.timers()));
        timers.sort(Comparator.comparingLong(Outlook.Due::nanos));
        for (Outlook.Due due : timers) {
            String name = Transcript.of(due.timer());
            add(name + " timeout of n" + due.node(), "timeout n" + due.node() + " " + name, due.node());
        }
    }

    private void addNodes() {
        for (int node = 1; node <= outlook.size(); node++) {
            if (outlook.nodes().get(node - 1).isWriting()) {
                add("n" + node + " finishes its oldest write", "sync n" + node, node);
            }
        }
        if (outlook.nodes().stream().noneMatch(Outlook.Node::isUp)) {
            add("all nodes start", "start", 0);
        }
        for (int node = 1; node <= outlook.size(); node++) {
            if (outlook.isUp(node)) {
                add("n" + node + " crashes", "crash n" + node, node);
            } else {
                add("n" + node + " starts", "start n" + node, node);
            }
        }
        for (int node = 1; node <= outlook.size(); node++) {
            if (!outlook.isCutOff(node)) {
                add("n" + node + " is cut off from all others", "isolate n" + node, node);
            }
        }
        if (!outlook.cuts().isEmpty()) {
            add("all links work again", "heal", 0);
        }
    }

    /** The leader first, because the others send clients to it. */
    private void addClients(String text, String key) {
        List<Integer> up = new ArrayList<>();
        for (int node = 1; node <= outlook.size(); node++) {
            if (outlook.isUp(node)) {
                up.add(node == outlook.leader() ? 0 : up.size(), node);
            }
        }
        up.forEach(node -> add("a client writes " + text + " to n" + node, "write n" + node + " " + text, node));
        up.forEach(node -> add("a client reads" + key + " from n" + node, "read n" + node + key, node));
    }
}
