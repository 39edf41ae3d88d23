package io.locker.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the documented settings match the program's. {@code -Ddocs.update} updates the documentation. */
final class SettingsTableTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "server.md");
    private static final String BEGIN = "<!-- settings -->\n";
    private static final String END = "<!-- end of settings -->\n";

    @Test
    void theDocumentedTableMatchesTheProgram() throws IOException {
        String page = Files.readString(PAGE);
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        int end = page.indexOf(END);
        if (System.getProperty("docs.update") != null) {
            page = page.substring(0, begin) + table() + page.substring(end);
            Files.writeString(PAGE, page);
            end = page.indexOf(END);
        }

        assertThat(page.substring(begin, end)).isEqualTo(table());
    }

    @Test
    void theHelpListsEverySetting() {
        for (Setting setting : Setting.values()) {
            assertThat(SettingsHelp.text()).contains("--" + setting.key() + " ").contains(setting.variable());
        }
    }

    /** Returns the table for the documentation. */
    private static String table() {
        StringBuilder table =
                new StringBuilder("| Command line and file | Environment | Default | Description |\n|--|--|--|--|\n");
        for (Setting setting : Setting.values()) {
            table.append("| `--")
                    .append(setting.key())
                    .append("` ")
                    .append(setting.value().replace("|", " or "))
                    .append(" | `")
                    .append(setting.variable())
                    .append("` | ")
                    .append(setting.usual().isEmpty() ? "" : "`" + setting.usual() + "`")
                    .append(" | ")
                    .append(setting.meaning())
                    .append(" |\n");
        }
        return table.toString();
    }
}
