/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The page of node 1 in a real browser, while node 3 is killed and returns. It leaves pictures in {@code target/page};
 * with {@code -Dtotemic.writePages=true}, it also takes the one in the manual.
 */
@Tag("slow")
final class PageTest {

    private static final long LIMIT_S = 60;
    private static final String SENTENCE = "#sentence";
    private static final boolean IS_FOR_MANUAL = Boolean.getBoolean("totemic.writePages");
    private static final int DESK = 1280;
    private static final int PHONE = 360;
    private static final String HTML = "<img/src=x/onerror=alert(1)><script>alert(2)</script>";

    /** Notes when the page first says that two nodes are left. */
    private static final String WATCH = """
            new MutationObserver(() => {
              if (!window.noticedMs && document.querySelector('#sentence').textContent.startsWith('2 of 3')) {
                window.noticedMs = Date.now();
              }
            }).observe(document.querySelector('#sentence'), {childList: true, characterData: true, subtree: true})
            """;

    @Test
    void shouldShowANodeThatIsKilledAndReturns() throws Exception {
        assumeTrue(Browser.program().isPresent(), "no Chromium is installed (Debian package chromium-driver)");
        final RingOptions options = RingOptions.of("--port", "5625", "--http-port", "7746");
        try (Ring ring = new Ring(options, 3).withMembers();
                Browser browser = new Browser(Browser.program().orElseThrow())) {
            ring.nodes().forEach(node -> work(ring, node));
            final String url = "http://127.0.0.1:" + options.httpPort(1);
            browser.look(DESK, "light");
            browser.moveTo("Pacific/Chatham");
            browser.open(url + "/");
            browser.await(SENTENCE, "3 of 3 nodes are up and quorate", LIMIT_S);
            browser.evaluate(WATCH);

            ring.kill(3);
            browser.await(SENTENCE, "2 of 3 nodes are up and quorate; absent: node 3", LIMIT_S);
            final long changedMs = ring.get(1, "/cluster/history").at("/configurations").findValues("atMs").stream()
                    .mapToLong(atMs -> atMs.asLong())
                    .max()
                    .orElseThrow();
            final long lateMs = browser.evaluate("window.noticedMs").asLong() - changedMs;
            assertThat(lateMs).as("ms until the page showed the new ring").isLessThan(1000);
            assertThat(browser.evaluate("document.querySelector('[data-node=\"3\"]').classList.contains('absent')")
                            .asBoolean())
                    .isTrue();
            inspect(browser, "absent", DESK, "dark");
            inspect(browser, "absent", PHONE, "light");
            browser.look(DESK, "light");

            ring.startMember(3);
            ring.awaitMembers();
            work(ring, 3);
            browser.await(SENTENCE, "3 of 3 nodes are up and quorate", LIMIT_S);
            assertThat(browser.shown("#nodes tbody tr:last-child")).contains("up for");
            takePicture(browser);
            askWhatIf(browser);
            ring.process(2).send("JOIN " + HTML);
            browser.await("#members", HTML, LIMIT_S);
            assertThat(browser.evaluate("document.querySelectorAll('body img, body script').length")
                            .asInt())
                    .isZero();
            new DescribedRoutes(url, "none")
                    .assertMatches("GroupsView", ring.get(1, "/cluster/groups").toString());
            inspect(browser, "split", DESK, "light");
            inspect(browser, "split", PHONE, "dark");
            assertThat(browser.complaints()).isEmpty();

            ring.kill(1);
            browser.await(SENTENCE, "Node 1 does not answer", LIMIT_S);
            browser.await("#announcement", "does not answer", LIMIT_S);
            inspect(browser, "gone", DESK, "light");
            ring.startMember(1);
            browser.await(SENTENCE, "3 of 3 nodes are up and quorate", LIMIT_S);
            assertThat(browser.shown("#nodes"))
                    .as("only node 1 has just started")
                    .containsOnlyOnce("up for");
            loseQuorum(ring, browser);

            browser.open(url.replace("127.0.0.1", Browser.FOREIGN_NAME) + "/cluster/members");
            browser.await("body", "is not known as a name of this cluster", LIMIT_S);
            assertThat(browser.evaluate("fetch('" + url + "/cluster/members').then(() => 'read', () => 'refused')")
                            .asText())
                    .isEqualTo("refused");
        }
    }

    /** The node has written the time in the headline, and the browser that in the table. */
    private static void loseQuorum(final Ring ring, final Browser browser) throws Exception {
        ring.kill(2);
        ring.kill(3);
        browser.await(SENTENCE, "no quorum since", LIMIT_S);
        browser.await("#rings tbody tr", "No quorum", LIMIT_S);
        assertThat(browser.shown(SENTENCE)).contains("no quorum since " + browser.shown("#rings tbody th"));
        assertThat(browser.shown("#rings")).contains("Quorum gained");
        assertThat(browser.shown("#zone")).matches("times in \\S+").doesNotContain("Chatham");
        inspect(browser, "no-quorum", DESK, "light");
    }

    private static void askWhatIf(final Browser browser) throws Exception {
        browser.click("[data-node=\"2\"] circle");
        browser.await("#parts", "Nodes 1 and 3 continue", LIMIT_S);
        browser.await("#parts", "Node 2 stops", LIMIT_S);
        browser.press("Tab", '\t');
        browser.press("Enter", '\r');
        browser.await("#parts", "Nodes 2 and 3 continue", LIMIT_S);
    }

    private static void inspect(final Browser browser, final String state, final int width, final String scheme)
            throws Exception {
        final String name = state + "-" + width + "-" + scheme;
        browser.look(width, scheme);
        Files.write(Files.createDirectories(Path.of("target", "page")).resolve(name + ".png"), browser.picture());
        assertThat(browser.barriers()).as(name).isEmpty();
        assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt())
                .as(name)
                .isEqualTo(width);
    }

    /** Lets a node join and leave groups and send messages to them. */
    private static void work(final Ring ring, final int node) {
        ring.process(node).send("CHURN 5 " + (IS_FOR_MANUAL ? 1500 : 20) + " " + node);
    }

    private static void takePicture(final Browser browser) throws Exception {
        if (IS_FOR_MANUAL) {
            browser.move();
            Thread.sleep(40_000); // else there is little to see in the plots
            Files.write(Path.of("../..", "docs", "page.png"), browser.picture());
        }
    }
}
