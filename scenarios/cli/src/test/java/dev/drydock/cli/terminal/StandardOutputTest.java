package dev.drydock.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardOutputTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int statusAfterWriting(OutputStream target, int status) {
        StandardOutput output = new StandardOutput(target);
        output.write('x');
        return output.exitStatus(status, new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "1, 3", "2, 2", "70, 70", "130, 130"})
    void lostOutputReplacesAResultButNotAnError(int own, int expected) {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                write(0);
            }
        };

        assertThat(statusAfterWriting(full, own)).isEqualTo(expected);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("drydock: cannot write to standard output: No space left on device");
    }

    @Test
    void aClosedPipeIsNoError() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream closed = Channels.newOutputStream(pipe.sink())) {
            assertThat(statusAfterWriting(closed, Exit.OK)).isZero();
        }
        assertThat(err.size()).isZero();
    }
}
