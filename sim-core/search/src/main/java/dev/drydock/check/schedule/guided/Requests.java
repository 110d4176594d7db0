package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends the requests of clients and operators in a schedule. Each has a session of its own. */
final class Requests {
    private final Walk<?, ?> walk;
    private final Mix mix;
    private final Dice dice;

    Requests(Walk<?, ?> walk, Mix mix, Dice dice) {
        this.walk = walk;
        this.mix = mix;
        this.dice = dice;
    }

    void write(int node) {
        walk.perform(ask(node, Word.write((dice.below(mix.parts) == 0 ? "w" : "k:w") + session())));
    }

    void read(int node) {
        walk.perform(ask(node, dice.below(mix.parts) == 0 ? Word.read() : Word.read("k")));
    }

    void retry(int node) {
        if (!walk.requests.isEmpty()) {
            walk.inflict(Fault.RETRY, new Action.Ask(node, walk.requests.get(dice.below(walk.requests.size()))));
        }
    }

    void administer(int node) {
        int size = walk.group.size();
        NodeId any = new NodeId(1 + dice.below(size));
        Administration command = switch (dice.below(8)) {
            case 0 -> new Administration.AddMember(any);
            case 1 -> new Administration.AddMember(new NodeId(size));
            case 2, 3, 4 -> new Administration.RemoveMember(any);
            case 5 -> new Administration.TransferLeadership(dice.below(4) == 0 ? Optional.empty() : Optional.of(any));
            default -> new Administration.ChangeMembers(someWith(any));
        };
        walk.inflict(Fault.OPERATOR, ask(node, command));
    }

    private List<NodeId> someWith(NodeId member) {
        List<NodeId> some = new ArrayList<>();
        int quarters = dice.below(4);
        for (int number = 1; number <= walk.group.size(); number++) {
            if (number == member.number() || dice.below(4) < quarters) {
                some.add(new NodeId(number));
            }
        }
        return some;
    }

    private int session() {
        return walk.requests.size() + 1;
    }

    private Action ask(int node, Command command) {
        return new Action.Ask(node, new ClientRequest(new RequestId(session(), command.readOnly() ? -1 : 1), command));
    }
}
