package dev.drydock.cli.completion;

import picocli.CommandLine.Model.CommandSpec;

/** Shells with a completion script. */
public enum Shell {
    BASH,
    ZSH,
    FISH;

    /** Returns the completion script for a program's commands, options and names. */
    public String script(CommandSpec program) {
        return switch (this) {
            case BASH -> BashCompletion.of(program);
            case ZSH -> ZshCompletion.of(program);
            case FISH -> FishCompletion.of(program);
        };
    }
}
