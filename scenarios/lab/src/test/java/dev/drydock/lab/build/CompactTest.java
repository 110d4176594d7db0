package dev.drydock.lab.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CompactTest {
    @Test
    void leavesOutCommentsAndIndentationButKeepsTextsWhole() {
        String script = """
                /* About
                   the file. */
                const EXAMPLE = `services:
                  api:

                    work: 1ms
                `;

                /** Returns an address. */
                function address(/** @type {string} */ host) {
                  // A remark.
                  const start = `http://${host}`;
                  return start + '/*';
                }
                """;

        assertThat(Compact.of(script)).isEqualTo("""
                const EXAMPLE = `services:
                  api:

                    work: 1ms
                `;
                function address(/** @type {string} */ host) {
                const start = `http://${host}`;
                return start + '/*';
                }
                """);
    }
}
