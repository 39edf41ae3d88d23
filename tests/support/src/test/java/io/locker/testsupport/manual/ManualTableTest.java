package io.locker.testsupport.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManualTableTest {
    private static final String PAGE = """
            Before
            <!-- generated: sizes -->
            | Name | Default | Meaning |
            |--|--|--|
            | a | 1 | this \\| that |
            | b | | the second |
            <!-- end -->
            After
            """;

    private final Path page;

    ManualTableTest(@TempDir Path folder) throws IOException {
        page = Files.writeString(folder.resolve("page.md"), PAGE);
    }

    private ManualTable table(String defaultOfA, String... others) {
        ManualTable table = new ManualTable(page, "sizes", "Name", "Default", "Meaning");
        table.row("a", defaultOfA);
        List.of(others).forEach(table::row);
        return table;
    }

    @Test
    void aCurrentTablePassesAndStaysAsItIs() throws IOException {
        table("1", "b").check(false);
        table("1", "b").check(true);

        assertThat(page).hasContent(PAGE);
    }

    @Test
    void anyDifferenceFailsAndNamesTheCommand() {
        for (ManualTable changed : List.of(table("2", "b"), table("1"), table("1", "b", "c"))) {
            assertThatThrownBy(() -> changed.check(false)).hasMessageContaining("-Ddocs.update");
        }
        assertThat(page).hasContent(PAGE);
    }

    @Test
    void anUpdateKeepsTheDescriptionsAndTheRestOfThePage() throws IOException {
        table("2").check(true);

        assertThat(page).hasContent(PAGE.replace("| 1 |", "| 2 |").replace("| b | | the second |\n", ""));
    }

    @Test
    void aNewRowFailsUntilItHasADescription() throws IOException {
        ManualTable table = table("1", "b", "c");
        assertThatThrownBy(() -> table.check(true)).hasMessageContainingAll("need a description", "| c | | |");
        assertThatThrownBy(() -> table.check(false)).hasMessageContaining("need a description");

        Files.writeString(page, Files.readString(page).replace("| c | | |", "| c | 3 | the third |"));

        table.check(false);
    }

    @Test
    void aPageThatLacksAMarkIsNotRewritten() throws IOException {
        for (String mark : List.of("<!-- generated: sizes -->\n", "<!-- end -->\n")) {
            Files.writeString(page, PAGE.replace(mark, ""));

            assertThatThrownBy(() -> table("2").check(true)).hasMessageContaining("The page needs the line");
            assertThat(page).hasContent(PAGE.replace(mark, ""));
        }
    }
}
