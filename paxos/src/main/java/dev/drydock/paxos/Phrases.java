package dev.drydock.paxos;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import java.util.List;

/** Phrases with which all members of the family explain what they do. */
public final class Phrases {
    /** Explains a refused request, whose reply has the reason. */
    public static final String REFUSES_REQUEST = "refuses the request; the answer says why";

    private Phrases() {}

    /** Returns nodes as in a sentence, in ascending order: {@code n1, n2 and n3}. */
    public static String nodes(List<NodeId> nodes) {
        return list(nodes.stream().sorted().toList());
    }

    /** Returns things as in a sentence: {@code n1.4, n2.1 and n3.3}. */
    public static String list(List<?> things) {
        return ListText.of(things, "and");
    }

    /** Returns nodes as the subject of a sentence in the perfect tense: {@code n1 has}, {@code n1 and n2 have}. */
    public static String have(List<NodeId> nodes) {
        return nodes(nodes) + " " + CountText.form(nodes.size(), "has", "have");
    }

    /** Returns the nodes that a quorum has so far, and its size: {@code n1 and n3 (3 needed)}. */
    public static String needed(List<NodeId> nodes, int quorum) {
        return (nodes.isEmpty() ? "none yet" : nodes(nodes)) + " (" + quorum + " needed)";
    }

    /** Explains why a node does nothing about a request that it has received before. */
    public static String hasAlready(ClientRequest request) {
        return "has " + CommandText.brief(request.command())
                + " already: the client repeats its request, and one answer serves both";
    }

    /** Explains why a candidate must wait: {@code has 1 of the 2 promises that ballot 1.1 needs: from n1}. */
    public static String countsPromises(Ballot ballot, List<NodeId> promisers, int quorum) {
        return "has " + promisers.size() + " of the " + quorum + " promises that ballot " + ballot + " needs: from "
                + nodes(promisers);
    }

    /** Returns a range of slots: {@code slot 4}, {@code slots 4 to 6} or {@code no slots}. */
    public static String slots(long first, long last) {
        if (last < first) {
            return "no slots";
        }
        return first == last ? "slot " + first : "slots " + first + " to " + last;
    }
}
