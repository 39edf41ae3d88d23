package io.locker.ui.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a viewer points at stays in its place while the page loads. */
final class LayoutInBrowserTest extends BrowserTest {
    @Test
    void theLinksStayInPlaceWhenTheirCountsArrive() throws Exception {
        String links = "#views a:not([href='#/nodes'])";
        deadlock("alice", "x", "y");
        recordFailedRun(page.client("alice"), "report");
        browser.open(page.server().url().toString());
        browser.awaitText(LOG_IN, "Log in");
        List<String> withoutCounts = positions(links);

        open("");
        browser.awaitText("#views", "1 failing");
        page.skip(Duration.ofSeconds(6));
        browser.awaitText("#views", "1 cycle");

        assertThat(positions(links)).isEqualTo(withoutCounts);
    }

    @Test
    void theTableStaysInPlaceWhenTheChecksEnd() throws Exception {
        String targets = ".tile, [data-key=group], table";
        page.stopClock();
        deadlock("alice", "x", "y");
        Await.until(
                "both waits",
                () -> Stream.of("x", "y")
                        .noneMatch(name -> page.client("bob")
                                .lock(name)
                                .inspect()
                                .waiters()
                                .isEmpty()));
        open("");
        browser.awaitText(".banner[data-key=checking]", "Checking for cycles");
        List<String> whileChecking = positions(targets);

        page.skip(Duration.ofSeconds(6));
        browser.awaitExactly(".banner");

        assertThat(positions(targets)).isEqualTo(whileChecking);
    }

    /** Returns the upper left corners of the matches in a narrow, a medium and a wide window. */
    private List<String> positions(String selector) {
        return Stream.of(500, 920, 1280)
                .map(width -> {
                    browser.resize(width);
                    Await.until(
                            "the new width",
                            () -> browser.evaluate("return innerWidth").equals(width.toString()));
                    return browser.evaluate("""
                            return [...document.querySelectorAll(arguments[0])]
                                .map(element => element.getBoundingClientRect())
                                .map(box => `${Math.round(box.x)}/${Math.round(box.y + scrollY)}`);
                            """, selector);
                })
                .toList();
    }
}
