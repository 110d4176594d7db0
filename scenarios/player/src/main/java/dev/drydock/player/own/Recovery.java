package dev.drydock.player.own;

import dev.drydock.check.schedule.FairEnding;
import dev.drydock.player.own.ClientCalls.Call;
import java.util.Optional;

/** Decides the condition {@code progress} with a {@link FairEnding}. */
final class Recovery {

    private Recovery() {}

    /** Uses up a stage, and returns why its group acknowledges no new write; empty if it does. */
    static Optional<String> obstacle(Stage stage, Replicated replicated) {
        stage.tape().afterEachStep(() -> {});
        try {
            return acknowledges(stage, replicated) ? Optional.empty() : Optional.of(FairEnding.NO_PROGRESS);
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            return Optional.of("once all nodes run and no message is lost, " + failure.getMessage());
        }
    }

    private static boolean acknowledges(Stage stage, Replicated replicated) {
        ClientCalls calls = new ClientCalls(stage.tape().messages());
        return FairEnding.acknowledgesWrite(
                stage.group(), text -> replicated.write(replicated.beforeValue + text), () -> {
                    calls.update(0);
                    return calls.all().stream().map(Call::result).anyMatch(Optional::isPresent);
                });
    }
}
