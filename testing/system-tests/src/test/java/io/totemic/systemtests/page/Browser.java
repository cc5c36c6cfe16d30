/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A page in a Chromium without a window, driven by Selenium. Closing it ends the browser. */
final class Browser implements AutoCloseable {

    /** The only name that the browser can resolve; it stands for 127.0.0.1. */
    static final String FOREIGN_NAME = "foreign.test";

    private static final List<String> PROGRAMS = List.of("chromedriver");
    private static final long POLL_MS = 20;

    private final ObjectMapper json = new ObjectMapper();
    private final ChromeDriver driver;
    private final String firstTab;

    /** The driver of this host's browser, so that Selenium downloads none; empty if none is installed. */
    static Optional<String> program() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .flatMap(folder -> PROGRAMS.stream().map(name -> folder + "/" + name))
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst();
    }

    /** Starts a browser with an empty page. */
    Browser(final String program) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                "--headless=new",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-quic",
                "--no-proxy-server",
                "--host-resolver-rules=MAP " + FOREIGN_NAME + " 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--disable-gpu",
                "--hide-scrollbars",
                "--no-first-run"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox"); // it refuses root otherwise
        }
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(new File(program))
                        .build(),
                new ChromeOptions().addArguments(command));
        firstTab = driver.getWindowHandle();
    }

    private JsonNode call(final String method, final Map<String, Object> parameters) {
        return json.valueToTree(driver.executeCdpCommand(method, parameters));
    }

    /** Lets all further requests look as if they had come through a proxy. */
    void passProxy() {
        call("Network.enable", Map.of());
        call("Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Via", "1.1 proxy")));
    }

    void open(final String url) throws Exception {
        driver.get(url);
    }

    /** Opens a further tab, which hides this one. */
    void openTab(final String url) {
        driver.switchTo().newWindow(WindowType.TAB).get(url);
    }

    /** Closes all tabs but the first, which is then shown again. */
    void backToFirstTab() {
        for (final String tab : driver.getWindowHandles()) {
            if (!tab.equals(firstTab)) {
                driver.switchTo().window(tab).close();
            }
        }
        driver.switchTo().window(firstTab);
    }

    void moveTo(final String timeZone) {
        call("Emulation.setTimezoneOverride", Map.of("timezoneId", timeZone));
    }

    /** Replaces the content of a field, as a user would. */
    void type(final String selector, final String text) {
        driver.findElement(By.cssSelector(selector))
                .sendKeys(Keys.chord(Keys.CONTROL, "a"), text.isEmpty() ? Keys.DELETE : text);
    }

    /** The text of an element as it is shown. */
    String shown(final String selector) throws Exception {
        return evaluate("document.querySelector('" + selector + "').innerText").asText();
    }

    /** Sets the width of the window, and the scheme: light or dark. Nothing moves, so all is at once where it stays. */
    void look(final int width, final String scheme) throws Exception {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        call(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of("name", "prefers-color-scheme", "value", scheme),
                                Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
        evaluate("new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    }

    /** Lets things move again, in the browser's own scheme. */
    void move() throws Exception {
        call("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    }

    /** Clicks with the mouse in the middle of an element. */
    void click(final String selector) throws Exception {
        new Actions(driver).click(driver.findElement(By.cssSelector(selector))).perform();
    }

    void press(final String key, final int code) throws Exception {
        for (final String type : List.of("keyDown", "keyUp")) {
            call("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "windowsVirtualKeyCode", code));
        }
    }

    /** What axe-core finds that keeps people from using the page. */
    JsonNode barriers() throws Exception {
        if (!evaluate("'axe' in window").asBoolean()) {
            try (InputStream script = Browser.class.getResourceAsStream("/axe.min.js")) {
                evaluate(new String(script.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return evaluate("""
                axe.run({preload: false}).then(result => result.violations.flatMap(rule =>
                    rule.nodes.map(node => `${rule.impact} ${rule.id} at ${node.target}: ${node.failureSummary}`)))""");
    }

    /** The value of an expression in the page. */
    JsonNode evaluate(final String expression) throws Exception {
        final JsonNode answer =
                call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (answer.has("exceptionDetails")) {
            throw new IllegalStateException(expression + ": " + answer.get("exceptionDetails"));
        }
        return answer.get("result").path("value");
    }

    /** Waits until the text of an element contains {@code text}. */
    void await(final String selector, final String text, final long limitS) throws Exception {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        final String question = "document.querySelector('" + selector + "')?.textContent ?? ''";
        String seen = evaluate(question).asText();
        while (!seen.contains(text)) {
            if (System.nanoTime() - endNs > 0) {
                throw new AssertionError(
                        selector + " is \"" + seen + "\" after " + limitS + " s, not \"" + text + "\"");
            }
            Thread.sleep(POLL_MS);
            seen = evaluate(question).asText();
        }
    }

    /** Waits until an expression is true. */
    void awaitTrue(final String expression, final long limitS) throws Exception {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        while (!evaluate(expression).asBoolean()) {
            if (System.nanoTime() - endNs > 0) {
                throw new AssertionError("not true within " + limitS + " s: " + expression);
            }
            Thread.sleep(POLL_MS);
        }
    }

    /** The whole page as a PNG. */
    byte[] picture() throws Exception {
        final JsonNode picture = call("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true));
        return Base64.getDecoder().decode(picture.get("data").asText());
    }

    /** Exceptions and errors that the page has written to its console since the last call. */
    List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                .map(LogEntry::getMessage)
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
