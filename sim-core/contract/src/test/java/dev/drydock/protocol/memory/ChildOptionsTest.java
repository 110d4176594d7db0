package dev.drydock.protocol.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A child JVM starts whatever collector and heap it inherits. */
class ChildOptionsTest {
    private static final List<String> OURS = List.of("-XX:+UseSerialGC", "-Xmx64m");

    @Test
    void changesOnlyWhatWouldClash() {
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            assertThat(ChildOptions.fitted(OURS, Map.of(name, "-Dto=a@b -XX:+UseGCOverheadLimit")))
                    .isEqualTo(OURS);
            assertThat(ChildOptions.fitted(OURS, Map.of(name, "-ea -XX:+UseG1GC")))
                    .containsExactly("-Xmx64m");
            assertThat(ChildOptions.fitted(OURS, Map.of(name, "-Xms2g")))
                    .containsExactly("-XX:+UseSerialGC", "-Xms0", "-Xmx64m");
            assertThat(ChildOptions.fitted(OURS, Map.of(name, "-XX:VMOptionsFile=mine")))
                    .containsExactly("-Xms0", "-Xmx64m");
        }
    }
}
