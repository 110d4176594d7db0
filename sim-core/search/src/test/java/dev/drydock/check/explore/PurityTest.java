package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PurityTest {
    private static Set<Integer> set(Integer... values) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(values)));
    }

    private static Map<Integer, String> map(int first, int second) {
        Map<Integer, String> map = new LinkedHashMap<>();
        map.put(first, "");
        map.put(second, "");
        return Collections.unmodifiableMap(map);
    }

    @Test
    void equalViewsWithDifferentOrdersAreRefused() {
        assertThatThrownBy(() -> Purity.checkEqual(set(1, 2), set(2, 1)))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("the order of a set or map");
        assertThatThrownBy(() -> Purity.checkEqual(map(1, 2), map(2, 1))).isInstanceOf(InputException.class);
    }

    @Test
    void theClassOfASetDoesNotMatterIfNoOrderIsLost() {
        assertThat(Purity.read(set(1, 2))).isEqualTo(Purity.read(set(1, 2)));
        assertThat(Purity.read(set(1))).isEqualTo(Purity.read(Set.of(1)));
        assertThat(Purity.read(Set.of(1, 2))).isEqualTo(Purity.read(Set.of(2, 1)));
    }
}
