package io.locker.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlockOptionsTest {
    private static RunOptions parse(String options) {
        return RunParser.parse(List.of((options + " -- true").split(" ", -1)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            -n a          | --no-wait a
            a -n -n       | --no-wait a
            -w 1.5 a      | --wait 1500ms a
            -w .5 a       | --wait 500ms a
            -w10 a        | --wait 10s a
            -w 0 a        | --no-wait a
            -n -w 5 a     | --no-wait a
            -s a          | --shared a
            -x a          | a
            -s -x a       | a
            -xs a         | --shared a
            -xnE 0 a      | --no-wait --conflict-exit-code 0 a
            -sw5 -E1 a    | --shared --wait 5s --conflict-exit-code 1 a
            --purpose -n a | --purpose=-n a
            """)
    void lettersMeanWhatTheyMeanToFlock(String letters, String words) {
        assertThat(parse(letters)).isEqualTo(parse(words));
    }
}
