package dev.drydock.verdict.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which variants are compared after an edit of a sweep. */
class SettingsMatchTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x=1 x=2                         | x=3 x=1                         | {0=1, 1=0}
            x=1 x=2                         | x=3 x=4                         | {}
            x=1 x=2                         | x=1 x=3 x=4                     | {0=0}
            x=1 x=2                         | x=1 y=2                         | {0=0}
            x=1,y=a x=1,y=b x=2,y=a x=2,y=b | x=1,y=a x=1,y=b x=3,y=a x=3,y=b | {0=0, 1=1, 2=2, 3=3}
            x=1,y=a x=1,y=b x=2,y=a x=2,y=b | x=1,y=c x=1,y=a x=3,y=c x=3,y=a | {0=1, 1=0, 2=3, 3=2}
            x=1,y=a x=2,y=a                 | x=1,y=a x=1,y=b                 | {0=0}
            x=1,y=a x=2,y=b                 | x=1,y=a x=2,y=a                 | {0=0, 1=1}
            point=p,x=1 point=q,x=2         | point=q,x=3 point=p,x=4         | {0=1, 1=0}
            """)
    void onlyAnUnambiguousReplacementIsPaired(String before, String now, String pairs) {
        assertThat(SettingsMatch.edited(variants(before), variants(now))).hasToString(pairs);
    }

    private static List<Map<String, String>> variants(String text) {
        return Stream.of(text.split(" ", -1))
                .map(variant -> Stream.of(variant.split(",", -1))
                        .map(setting -> setting.split("=", -1))
                        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])))
                .toList();
    }
}
