package dev.drydock.scenario.data;

/** The sign between the whole part of a number and its fraction. The other one may separate thousands. */
public enum DecimalSign {
    POINT('.', "a decimal point"),
    COMMA(',', "a decimal comma");

    private final char character;
    private final String called;

    DecimalSign(char character, String called) {
        this.character = character;
        this.called = called;
    }

    char character() {
        return character;
    }

    DecimalSign other() {
        return this == POINT ? COMMA : POINT;
    }

    /** The name for messages. */
    String called() {
        return called;
    }
}
