package dev.drydock.player.own;

import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.player.own.ClientCalls.Call;
import dev.drydock.protocol.Command;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides the condition {@code progress} with a {@link FairEnding}. */
final class Recovery {

    private Recovery() {}

    /**
     * Returns why a group acknowledges no new write, answers no new read, or leaves a client waiting; empty if it does not.
     *
     * @param copies returns a stage that can be used up
     */
    static Optional<String> obstacle(Supplier<Stage> copies, Replicated replicated) {
        Stage stage = quiet(copies.get());
        try {
            if (replicated == Replicated.WORDS) {
                return FairEnding.inAnyEnding(
                                stage.group(), () -> quiet(copies.get()).group())
                        .map(Breach::how);
            } else if (!acknowledges(stage, replicated)) {
                return Optional.of(FairEnding.NO_PROGRESS);
            }
            Command read = replicated.read(Optional.of("k0"));
            return FairEnding.answersRead(stage.group(), read) ? Optional.empty() : Optional.of(FairEnding.NO_READ);
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            return Optional.of("once all nodes run and no message is lost, " + failure.getMessage());
        }
    }

    private static Stage quiet(Stage stage) {
        stage.tape().afterEachStep(() -> {});
        return stage;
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
