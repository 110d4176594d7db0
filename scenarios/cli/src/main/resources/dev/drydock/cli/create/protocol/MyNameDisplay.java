package mypackage;

import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.StateView;
import java.util.ArrayList;
import java.util.List;

/** How the player shows messages, journal records and states. Without this class it would print them in full. */
final class MyNameDisplay implements Display<MyName.State, MyName.MyMessage> {
    @Override
    public String message(MyName.MyMessage message) {
        return switch (message) {
            case MyName.Copy copy ->
                "Copy after=" + copy.after() + " commands=" + copy.commands().size() + " committed=" + copy.committed();
            case MyName.Stored stored -> "Stored count=" + stored.count();
        };
    }

    @Override
    public String record(JournalRecord record) {
        MyName.Entry entry = (MyName.Entry) record;
        return CommandText.of(entry.command().command()) + " as entry " + (entry.after() + 1);
    }

    /** Returns a few facts, and the entries of the log that are in the window. Their indices begin with 1. */
    @Override
    public StateView view(MyName.State state, StateView.Window window) {
        List<StateView.Fact> facts = List.of(
                new StateView.Fact("role", state.leads() ? "leader" : "follower"),
                new StateView.Fact("committed", String.valueOf(state.committed())));
        List<StateView.Entry> entries = new ArrayList<>();
        long last = Math.min(state.log().size(), window.from() + window.count() - 1);
        for (long index = Math.max(1, window.from()); index <= last; index++) {
            String text = CommandText.of(state.log().get((int) index - 1).command());
            StateView.Progress progress =
                    index <= state.committed() ? StateView.Progress.APPLIED : StateView.Progress.ACCEPTED;
            entries.add(new StateView.Entry(index, String.valueOf(index), "", text, progress, ""));
        }
        return new StateView(facts, 1, state.log().size(), entries);
    }
}
