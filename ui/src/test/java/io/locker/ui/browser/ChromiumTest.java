package io.locker.ui.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.browser.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The browser that the tests of the page use. */
@Tag("ci")
final class ChromiumTest {
    @TempDir
    Path folder;

    @Test
    void aClickReachesOnlyItsElementEvenIfAnUpdateMovesThat() throws IOException {
        Path page = Files.writeString(folder.resolve("page.html"), """
                <!DOCTYPE html>
                <p><button id="other" hidden>Click</button><button id="wanted">Click</button></p>
                <ul id="clicks"></ul>
                <script>
                  addEventListener('mousemove', () => other.hidden = false);
                  addEventListener('click', event => clicks.innerHTML += `<li>${event.target.id}</li>`);
                </script>
                """);
        try (Chromium browser = Chromium.start()) {
            browser.open(page.toUri().toString());

            browser.click("#wanted");

            assertThat(browser.texts("#clicks li")).containsExactly("wanted");
        }
    }
}
