package dev.drydock.sim.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyTextsTest {
    @Test
    void keepsTheLatestTextOfEachKeyWhileItGrows() {
        KeyTexts texts = new KeyTexts();
        for (int i = 0; i < 1_000; i++) {
            texts.put(i * 2_000_000, "old");
            texts.put(i * 2_000_000, "text " + i);
        }
        for (int i = 0; i < 1_000; i++) {
            assertThat(texts.get(i * 2_000_000)).isEqualTo("text " + i);
            assertThat(texts.get(i * 2_000_000 + 1)).isNull();
        }
    }
}
