package dev.drydock.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShortTextTest {
    private static final String SMILEY = "\uD83D\uDE00";

    @Test
    void onlyWhatIsTooLongIsShortened() {
        assertThat(ShortText.of("abcdefghij", 10)).isEqualTo("abcdefghij");
        assertThat(ShortText.of("abcdefghij", 9)).isEqualTo("abcd...ij");
        assertThat(ShortText.start("abcdefghij", 10)).isEqualTo("abcdefghij");
        assertThat(ShortText.start("abcdefghij", 9)).isEqualTo("abcdef...");
        assertThat(ShortText.cut("abcdefghij", 10)).isEqualTo("abcdefghij");
        assertThat(ShortText.cut("abcdefghij", 9)).isEqualTo("abcdefghi...");
    }

    @Test
    void noCharacterIsSplit() {
        assertThat(ShortText.start("abc" + SMILEY + "defg", 7)).isEqualTo("abc...");
        assertThat(ShortText.cut("abc" + SMILEY + "defg", 4)).isEqualTo("abc...");
        assertThat(ShortText.cut("abc" + SMILEY + "defg", 5)).isEqualTo("abc" + SMILEY + "...");
    }
}
