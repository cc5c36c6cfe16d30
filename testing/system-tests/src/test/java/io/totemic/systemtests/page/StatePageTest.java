/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockTable;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.memory.ClientBudget;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.Schedule;
import io.totemic.queue.WorkQueue;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.spi.NodeServices;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The maps, leaders and locks of an application on the page of its node, in a real browser. */
@Tag("slow")
final class StatePageTest {

    private static final long LIMIT_S = 60;
    private static final String TOKEN = "a-token-for-operators";

    @Test
    void shouldShowStateInPages(@TempDir final Path folder) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.startAlone();
                Browser browser = new Browser(Browser.program().orElseThrow())) {
            final int port;
            try (ServerSocket free = new ServerSocket(0)) {
                port = free.getLocalPort();
            }
            ManagementServer.serve(node.totemic(), guarded(port, folder));
            node.map("visits", String.class, Long.class);
            node.election("billing");
            node.roles("import", List.of("eu", "us"), Redundancy.of(1, 1).maxActive(1), new Roles.Listener() {});
            node.queue("mails", String.class).put("hello");
            for (int number = 10; number < 35; number++) {
                node.locks().acquire("<b>order " + number, LockTable.Mode.EXCLUSIVE, null);
            }

            browser.open("http://127.0.0.1:" + port + "/");
            browser.await("#replicas", "map, durable", LIMIT_S);
            browser.await("#leaders", "node 1", LIMIT_S);
            browser.await("#roles", "usimportnobodynobodyeuimportnode 1", LIMIT_S);
            browser.await("#replicas", "importroles1 single, 1 vacant", LIMIT_S);
            browser.await("#queues", "mails01", LIMIT_S);
            browser.await("#queues [data-label=Put]", "1", LIMIT_S);
            assertThat(browser.evaluate("document.querySelector('main').textContent")
                            .asText())
                    .containsOnlyOnce("mails")
                    .doesNotContain("planning", "serves", "of 64 MiB");
            node.queue("mails", String.class).put("again");
            node.queue("mails", String.class).repeat("digest", "hello", Schedule.cron("0 6 * * *", ZoneOffset.UTC));
            browser.await("#queues .rate", "+", LIMIT_S);
            browser.await("#queues thead", "Next run", LIMIT_S);
            final WorkQueue<String> broken = node.queue("broken", String.class);
            broken.put("hello");
            broken.consume(1, job -> {
                throw new DoNotRetryException("no such address");
            });
            browser.await("#queues .note", "1 dead job; see totemic data jobs broken --dead", LIMIT_S);
            // The group without a replica is all that a node has of an election that only other nodes have open.
            node.totemic().joinBytes(Candidate.ELECTIONS.groupOf("scheduler"), events -> {}, Runnable::run, 0);
            browser.await("#leaders", "schedulerknown only to node 1", LIMIT_S);
            browser.await("[aria-label=Locks] #withheld", "Locks are shown only with a token", LIMIT_S);
            assertThat(browser.evaluate("document.body.textContent").asText()).doesNotContain("order 29");
            assertThat(browser.complaints()).isEmpty();
            enter(browser, "another-token-than-that");
            browser.await("#withheld", "does not know this token", LIMIT_S);
            enter(browser, TOKEN);
            browser.await("#locks", "<b>order 29", LIMIT_S);
            browser.await("[aria-label=Locks] button:not([hidden])", "Next page", LIMIT_S);
            browser.evaluate("document.querySelector('[aria-label=Locks] button:last-child').click()");
            browser.await("#locks", "order 34", LIMIT_S);

            assertThat(browser.evaluate("document.querySelectorAll('#locks tbody tr').length")
                            .asInt())
                    .isEqualTo(5);
        }
    }

    /** Leaves pictures in {@code target/page}. */
    @Test
    void shouldShowTheStateOfAnApplicationFirstAndOnceAndWarnWhenItIsNearlyFull(@TempDir final Path folder)
            throws Exception {
        final Config shop = ConfigFactory.parseString("""
                totemic.node-id = 1
                totemic.replicas.budget = 16 MiB
                totemic.clients.budget = 16 MiB
                totemic.cluster.nodelist.node = [{nodeid = 1, name = shop-1, ring0_addr = 127.0.0.1}]
                """);
        try (EmbeddedNode node = EmbeddedNode.builder("shop")
                        .config(shop)
                        .port(5627)
                        .unencrypted()
                        .stateDirectory(folder)
                        .start();
                Browser browser = new Browser(Browser.program().orElseThrow())) {
            ManagementServer.serve(node.totemic(), guarded(7749, folder));
            final ReplicatedMap<String, String> payments = ReplicatedMap.open(
                    node.totemic(),
                    "payments",
                    MapSettings.ofInMemory(String.class, String.class).withLimitBytes(14L << 20));
            node.map("sessions-of-customers-who-have-logged-in", String.class, Long.class)
                    .asMap()
                    .put("a", 1L);
            node.map("settings", String.class, String.class);
            node.election("billing");
            node.locks().acquire("nightly-report", LockTable.Mode.SHARED, null);
            node.locks().acquire("order/4711", LockTable.Mode.EXCLUSIVE, null);
            node.locks().acquire("order/4711", LockTable.Mode.EXCLUSIVE, null);
            node.totemic().joinBytes("notifications", events -> {}, Runnable::run, 0);

            browser.passProxy();
            browser.open("http://127.0.0.1:7749/");
            browser.await("#sentence", "The node wants a token", LIMIT_S);
            browser.await("#withheld", "only with a token", LIMIT_S);
            assertThat(browser.barriers()).isEmpty();
            enter(browser, TOKEN);
            browser.await("#locks", "order/4711", LIMIT_S);
            browser.await("#replicas", "paymentsmap", LIMIT_S);
            browser.await("#leaders", "shop-1", LIMIT_S);
            browser.await("#locks", "order/4711defaultshop-1", LIMIT_S);
            browser.await("#members", "notifications", LIMIT_S);
            inspect(browser, "healthy");

            for (int key = 0; key < 52; key++) {
                payments.asMap().put("p" + key, "x".repeat(256 * 1024));
            }
            final ClientBudget clients =
                    NodeServices.of(node.totemic()).journal().host().clients();
            clients.open(ClientBudget.Use.MESSAGES).take(13L << 20);
            browser.await("#replicas", "13 of 14 MiB, nearly full", LIMIT_S);
            browser.await("#budget", "of 16 MiB, nearly full", LIMIT_S);
            browser.await("#warnings", "Clients of this node use", LIMIT_S);
            inspect(browser, "nearly-full");

            // The window is narrow now, and shows only the exceptions until all are asked for.
            final String shown = "document.getElementById('replicas').innerText";
            assertThat(browser.evaluate(shown).asText()).contains("payments").doesNotContain("settings");
            browser.evaluate("document.querySelector('[aria-label^=Replicated] .unfold').click()");
            assertThat(browser.evaluate(shown).asText()).contains("payments", "settings");
        }
    }

    private static ManagementSettings guarded(final int port, final Path folder) throws IOException {
        return ManagementSettings.at("127.0.0.1", port)
                .withTokenFile(Files.writeString(Files.createTempFile(folder, "token", ""), TOKEN));
    }

    private static void enter(final Browser browser, final String token) throws Exception {
        browser.evaluate("document.getElementById('token').value = '" + token + "'");
        browser.evaluate("document.querySelector('#access button').click()");
    }

    private static void inspect(final Browser browser, final String state) throws Exception {
        assertThat(browser.evaluate("[...document.querySelectorAll('#state, #members')]" + ".map(part =>"
                                + " part.textContent).join()")
                        .asText())
                .containsOnlyOnce("payments")
                .containsOnlyOnce("billing")
                .doesNotContain("totemic.");
        for (final int width : List.of(1280, 380)) {
            browser.look(width, "light");
            Files.write(
                    Files.createDirectories(Path.of("target", "page")).resolve(state + "-" + width + ".png"),
                    browser.picture());
            assertThat(browser.barriers()).isEmpty();
            assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt())
                    .isEqualTo(width);
            assertThat(browser.evaluate("[...document.querySelectorAll('#state .scroll')]" + ".every(table =>"
                                    + " table.scrollWidth <= table.clientWidth)")
                            .asBoolean())
                    .as("all columns are in sight")
                    .isTrue();
            assertThat(browser.evaluate("document.getElementById('locks').offsetTop" + " <"
                                    + " document.getElementById('ring').offsetTop")
                            .asBoolean())
                    .isTrue();
        }
    }
}
