package io.locker.ui.browser;

import io.locker.testkit.Await;
import io.locker.testsupport.server.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.RemoteWebDriver;

/**
 * The machine's Chromium, headless, with one tab, and five and a half hours ahead of UTC. Elements are named by CSS
 * selectors. Not thread-safe.
 */
final class Chromium implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** With these, Chromium contacts no host but this one. */
    private static final List<String> OFFLINE = List.of(
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-quic",
            "--disable-sync",
            "--no-first-run",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost");

    private final ChromeDriverService service;
    private final RemoteWebDriver driver;

    private Chromium(ChromeDriverService service, RemoteWebDriver driver) {
        this.service = service;
        this.driver = driver;
    }

    /** Starts the browser, or skips the calling test if the browser or its driver is not installed. */
    static Chromium start() throws IOException {
        Path browser = Programs.need("chromium", "chromium", "chromium-browser", "google-chrome");
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(
                        Programs.need("chromedriver", "chromedriver").toFile())
                .usingAnyFreePort()
                .withEnvironment(Map.of("TZ", "Asia/Kolkata"))
                .withTimeout(START_TIMEOUT)
                .build();
        service.start();
        try {
            return new Chromium(service, new RemoteWebDriver(service.getUrl(), options(browser), false));
        } catch (RuntimeException e) {
            service.stop();
            throw e;
        }
    }

    private static ChromeOptions options(Path browser) {
        ChromeOptions options = new ChromeOptions()
                .setBinary(browser.toFile())
                .addArguments("--headless", "--disable-gpu", "--disable-dev-shm-usage", "--window-size=1280,800")
                .addArguments(OFFLINE)
                .setExperimentalOption("browserStartupTimeout", START_TIMEOUT.toMillis());
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium refuses to start its sandbox as root.
            options.addArguments("--no-sandbox");
        }
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "SEVERE"));
        return options;
    }

    void open(String url) {
        driver.get(url);
    }

    void resize(int width) {
        driver.manage().window().setSize(new Dimension(width, 800));
    }

    /** Presses keys, whichever element has the focus. */
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    String url() {
        return String.valueOf(driver.getCurrentUrl());
    }

    /** Runs the body of a function in the page, and returns its result as a string. */
    String evaluate(String script, Object... arguments) {
        return String.valueOf(driver.executeScript(script, arguments));
    }

    /** Returns the text of each visible match, all read at the same moment. */
    List<String> texts(String selector) {
        Object texts = driver.executeScript("""
                return [...document.querySelectorAll(arguments[0])]
                    .filter(element => element.checkVisibility())
                    .map(element => element.textContent);
                """, selector);
        return texts instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Waits until a visible match contains the text. */
    void awaitText(String selector, String text) {
        await(selector + " shows " + text, () -> texts(selector).stream().anyMatch(each -> each.contains(text)));
    }

    /** Waits until the visible matches have exactly these texts, in this order. */
    void awaitExactly(String selector, String... texts) {
        await(selector + " is " + List.of(texts), () -> texts(selector).equals(List.of(texts)));
    }

    /** Waits for a visible match, and clicks it. */
    void click(String selector) {
        await("a click on " + selector, () -> {
            try {
                if (texts(selector).isEmpty()) {
                    return false;
                }
                driver.findElement(By.cssSelector(selector)).click();
                return true;
            } catch (StaleElementReferenceException replacedByAnUpdate) {
                return false;
            }
        });
    }

    /** Waits for a visible match, focuses it and presses the keys. */
    void type(String selector, CharSequence... keys) {
        awaitText(selector, "");
        driver.findElement(By.cssSelector(selector)).sendKeys(keys);
    }

    /** Returns the uncaught exceptions and policy violations since the last call. HTTP errors do not count. */
    List<String> takeErrors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource"))
                .toList();
    }

    private void await(String what, BooleanSupplier condition) {
        try {
            Await.until(what, condition);
        } catch (Await.OutOfTime e) {
            throw new Await.OutOfTime(e.getMessage() + " page=" + evaluate("return document.body.innerText"), e);
        }
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } finally {
            service.stop();
        }
    }
}
