package io.locker.testsupport.browser;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.VirtualNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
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
public final class Chromium implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** With these, Chromium contacts no host but that of the page. */
    private static final List<String> OFFLINE = List.of(
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-quic",
            "--disable-sync",
            "--no-first-run",
            "--no-proxy-server");

    private final ChromeDriverService service;
    private final RemoteWebDriver driver;

    private Chromium(ChromeDriverService service, RemoteWebDriver driver) {
        this.service = service;
        this.driver = driver;
    }

    /** Starts the browser, or skips the calling test if the browser or its driver is not installed. */
    public static Chromium start() throws IOException {
        return start(options(program(), "127.0.0.1"), Map.of());
    }

    /**
     * Starts the browser on the switch of a network, from where it reaches one machine. The driver stays outside, and
     * talks to it through a pipe.
     *
     * @param folder where to put the script that starts it
     */
    public static Chromium startIn(VirtualNetwork network, int machine, Path folder) throws IOException {
        String command = String.join(" ", network.onSwitch()) + " '" + program() + "'";
        Path script = Files.writeString(folder.resolve("chromium"), "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return start(
                options(script, VirtualNetwork.address(machine)).addArguments("--remote-debugging-pipe"), Map.of());
    }

    /**
     * Starts the browser for a user who trusts a certificate authority, and presents a certificate whenever asked.
     *
     * @param home an empty folder, which becomes the user's home directory
     * @param authority the PEM file of the authority's certificate
     */
    public static Chromium startWith(Path home, Path authority, TestCertificate own) throws IOException {
        String store = "sql:" + Files.createDirectories(home.resolve(".pki/nssdb"));
        Path bundle = home.resolve("own.p12");
        run("certutil", "-d", store, "-N", "--empty-password");
        run("certutil", "-d", store, "-A", "-n", "authority", "-t", "C,,", "-i", authority);
        Path pem = own.certificate();
        run("openssl", "pkcs12", "-export", "-in", pem, "-inkey", own.key(), "-out", bundle, "-passout", "pass:t");
        run("pk12util", "-d", store, "-i", bundle, "-W", "t");
        Map<String, Object> anyCertificate = Map.of("setting", Map.of("filters", List.of(Map.of())));
        Map<String, Object> preferences =
                Map.of("profile.content_settings.exceptions.auto_select_certificate", Map.of("*,*", anyCertificate));
        return start(
                options(program(), "127.0.0.1").setExperimentalOption("prefs", preferences),
                Map.of("HOME", home.toString()));
    }

    private static void run(String program, Object... arguments) {
        List<String> command =
                new ArrayList<>(List.of(Programs.need(program, program).toString()));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        TestProcess.command(command).run().requireSuccess();
    }

    private static Path program() {
        return Programs.need("chromium", "chromium", "chromium-browser", "google-chrome");
    }

    private static Chromium start(ChromeOptions options, Map<String, String> variables) throws IOException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("TZ", "Asia/Kolkata");
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(
                        Programs.need("chromedriver", "chromedriver").toFile())
                .usingAnyFreePort()
                .withEnvironment(environment)
                .withTimeout(START_TIMEOUT)
                .build();
        service.start();
        try {
            return new Chromium(service, new RemoteWebDriver(service.getUrl(), options, false));
        } catch (RuntimeException e) {
            service.stop();
            throw e;
        }
    }

    private static ChromeOptions options(Path browser, String host) {
        ChromeOptions options = new ChromeOptions()
                .setBinary(browser.toFile())
                .addArguments("--headless", "--disable-gpu", "--disable-dev-shm-usage", "--window-size=1280,800")
                .addArguments(OFFLINE)
                .addArguments("--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE " + host)
                .setExperimentalOption("browserStartupTimeout", START_TIMEOUT.toMillis());
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium refuses to start its sandbox as root.
            options.addArguments("--no-sandbox");
        }
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "SEVERE"));
        return options;
    }

    public void open(String url) {
        driver.get(url);
    }

    public void resize(int width) {
        driver.manage().window().setSize(new Dimension(width, 800));
    }

    /** Presses keys, whichever element has the focus. */
    public void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    public String url() {
        return String.valueOf(driver.getCurrentUrl());
    }

    /** Runs the body of a function in the page, and returns its result as a string. */
    public String evaluate(String script, Object... arguments) {
        return String.valueOf(driver.executeScript(script, arguments));
    }

    /** Returns the text of each visible match, all read at the same moment. */
    public List<String> texts(String selector) {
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
    public void awaitText(String selector, String text) {
        await(selector + " shows " + text, () -> texts(selector).stream().anyMatch(each -> each.contains(text)));
    }

    /** Waits until the visible matches have exactly these texts, in this order. */
    public void awaitExactly(String selector, String... texts) {
        await(selector + " is " + List.of(texts), () -> texts(selector).equals(List.of(texts)));
    }

    /** Waits for a visible match that is not disabled, and clicks it once. */
    public void click(String selector) {
        String enabled = ":is(" + selector + "):not(:disabled)";
        awaitText(enabled, "");
        driver.findElement(By.cssSelector(enabled)).click();
    }

    /** Waits for a visible match, focuses it and presses the keys. */
    public void type(String selector, CharSequence... keys) {
        awaitText(selector, "");
        driver.findElement(By.cssSelector(selector)).sendKeys(keys);
    }

    /** Returns the uncaught exceptions and policy violations since the last call. HTTP errors do not count. */
    public List<String> takeErrors() {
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
