package io.locker.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CallerPropertiesTest {
    private static Map<String, String> propertiesOf(String options) {
        return CallerProperties.in(Map.of("LOCKER_CALLER_OPTIONS", "=" + options), "OPTIONS");
    }

    @Test
    void quotationMarksKeepSpacesAndAreRemoved() {
        assertThat(propertiesOf("-Da=\"x  y\"z\t'-Db=it\"s'\n-Dc=\\#1=2 -Dd"))
                .isEqualTo(Map.of("a", "x  yz", "b", "it\"s", "c", "\\#1=2", "d", ""));
    }

    @Test
    void theLastValueCountsAndOtherOptionsAreLeftOut() {
        assertThat(propertiesOf("-Da=1 -Xmx1g -D -D=x -Dfile.encoding=UTF-16 -Da=2 @/no/such/file -Db='open"))
                .isEqualTo(Map.of("a", "2"));
    }

    @Test
    void filesOfOptionsAreRead(@TempDir Path directory) throws IOException {
        Path arguments = Files.writeString(
                directory.resolve("arguments"), "# -Dno=1 isn't\r\n-Da=\"C:\\\\x\\ty \\\r\n   z\" # -Dno=2\r\n-Db=1");
        Path options = Files.writeString(directory.resolve("options"), "-Dc=#1\n");

        assertThat(propertiesOf("'@" + arguments + "' '-XX:VMOptionsFile=" + options + "'"))
                .isEqualTo(Map.of("a", "C:\\x\ty z", "b", "1", "c", "#1"));
    }
}
