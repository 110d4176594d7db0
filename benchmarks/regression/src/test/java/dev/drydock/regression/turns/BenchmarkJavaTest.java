package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class BenchmarkJavaTest {
    private static final BenchmarkJava OLD = new BenchmarkJava(Path.of("old"), "11.0.2", 11);
    private static final BenchmarkJava NEWER = new BenchmarkJava(Path.of("newer"), "17.0.9", 17);

    private final List<String> notes = new ArrayList<>();

    private BenchmarkJava choose(int needed, OptionalInt wanted) {
        return BenchmarkJava.choose(List.of(OLD, NEWER), needed, wanted, notes::add);
    }

    @Test
    void theProjectsJavaComesFirstUnlessAnotherIsWanted() {
        assertThat(choose(11, OptionalInt.empty())).isEqualTo(OLD);
        assertThat(choose(11, OptionalInt.of(17))).isEqualTo(NEWER);
        assertThat(choose(11, OptionalInt.of(12))).isEqualTo(OLD);
        assertThat(notes).isEmpty();
    }

    @Test
    void aJavaThatIsTooOldIsPassedOverWithANote() {
        assertThat(choose(21, OptionalInt.of(17))).isEqualTo(BenchmarkJava.own());
        assertThat(notes).singleElement().asString().contains("need Java 21", "not on 11.0.2");
        assertThatThrownBy(() -> choose(99, OptionalInt.empty())).hasMessageContaining("set JAVA_HOME");
    }

    @Test
    void theProgramItselfSaysItsVersion() {
        assertThat(BenchmarkJava.named(BenchmarkJava.own().program())).isEqualTo(BenchmarkJava.own());
        assertThat(BenchmarkJava.parse("    java.home = /a b\r\n    java.version = 1.8.0_392\r\n"))
                .contains(new BenchmarkJava(Path.of("/a b"), "1.8.0_392", 8));
        assertThatThrownBy(() -> BenchmarkJava.named("no-such-java"))
                .hasMessageContaining("-jvm must be the program java");
    }
}
