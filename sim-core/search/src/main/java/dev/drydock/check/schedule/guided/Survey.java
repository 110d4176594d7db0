package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.check.schedule.RealCommands;
import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.RequestId;
import java.util.function.IntFunction;

/**
 * What a protocol shows of itself in a group without faults. Schedules ask of it only what it offers.
 *
 * @param readsClocks whether it reads a clock for its writes and reads
 * @param oneRegister whether it is no log, and answers a read of one key with the value of another
 * @param swaps whether it answers a compare-and-set as one, rightly or not
 */
record Survey(boolean readsClocks, boolean oneRegister, boolean swaps) {
    /** Uses up a group whose nodes are all down, and which runs the observer's protocol. */
    static Survey of(Group<?, ?> group, Observer<?, ?> observer) {
        boolean oneRegister = false;
        try {
            new RandomSchedule(group, Odds.STANDARD, 1).heal();
            askEveryNode(group, 1, node -> Word.read());
            boolean sound = group.isSound();
            askEveryNode(group, 2, node -> Word.read(Clients.key(1)));
            oneRegister = sound && !group.isSound() && !group.style().isLog();
            askEveryNode(group, 3, node -> RealCommands.swap(Word.write("w1"), Word.write("swapped" + node)));
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            // Either it has no compare-and-set, or the search meets the same problem, and reports it with its schedule.
        }
        return new Survey(observer.readsClocks(), oneRegister, observer.swaps());
    }

    private static void askEveryNode(Group<?, ?> group, int round, IntFunction<Command> commands) {
        for (int node = 1; node <= group.size(); node++) {
            Command command = commands.apply(node);
            RequestId id = new RequestId(Integer.MAX_VALUE - round * group.size() - node, command.readOnly() ? -1 : 1);
            group.request(node, new ClientRequest(id, command));
            group.settleAll();
        }
        // Some protocols wait a little before they send.
        for (int timers = 0; timers < 3 * group.size() && group.fireNext(); timers++) {
            group.settleAll();
        }
    }
}
