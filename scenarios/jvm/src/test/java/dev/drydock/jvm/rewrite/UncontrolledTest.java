package dev.drydock.jvm.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncontrolledTest {
    @ParameterizedTest
    @CsvSource({
        "java/lang/Object, wait",
        "java/lang/Thread, start",
        "java/lang/Thread, startVirtualThread",
        "java/lang/Thread, sleep",
        "java/util/concurrent/RecursiveTask, fork"
    })
    void aSubclassMayHaveAMethodWithALongerName(String base, String method) {
        assertThat(Uncontrolled.effectOf(base, method, "()V")).isPresent();
        assertThat(Uncontrolled.effectOf(base, method + "Count", "()I")).isEmpty();
    }
}
