package dev.drydock.player.own;

import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the command that an unknown word was probably meant to be. */
public final class MeantCommand {
    private MeantCommand() {}

    /** Returns the command for which the word is a usual name elsewhere, or else the one with the nearest spelling. */
    public static Optional<String> of(String word, List<String> commands) {
        String meant = switch (word.toLowerCase(Locale.ROOT)) {
            case "repair" -> "heal";
            case "reconnect" -> "connect";
            case "kill" -> "crash";
            case "lose" -> "lose-one";
            case "wait", "sleep" -> "run";
            default -> "";
        };
        return commands.contains(meant) ? Optional.of(meant) : Nearest.to(word, commands);
    }
}
