/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.memory.ClientBudget;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.spi.NodeServices;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The maps, leaders and locks of an application on the page of its node, in a real browser. */
@Tag("full")
final class StatePageTest {

    private static final long LIMIT_S = 60;

    @Test
    void shouldShowStateInPages() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.startAlone();
                Browser browser = new Browser(Browser.program().orElseThrow())) {
            final int port;
            try (ServerSocket free = new ServerSocket(0)) {
                port = free.getLocalPort();
            }
            ManagementServer.serve(node.totemic(), ManagementSettings.at("127.0.0.1", port));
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
            browser.await("#roles", "euimportnode 1nobodyusimportnobody", LIMIT_S);
            browser.await("#replicas", "importroles2: single 1, vacant 1", LIMIT_S);
            browser.await("#replicas", "mailsqueue, durable1", LIMIT_S);
            browser.await("#queues", "mails01", LIMIT_S);
            browser.await("#queues", "1 put, 0 done, 0 failed", LIMIT_S);
            browser.await("#members", "planning of roles import", LIMIT_S);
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
            ManagementServer.serve(node.totemic(), ManagementSettings.at("127.0.0.1", 7749));
            final ReplicatedMap<String, String> payments = ReplicatedMap.open(
                    node.totemic(),
                    "payments",
                    MapSettings.of(String.class, String.class).withLimitBytes(14L << 20));
            node.map("sessions-of-customers-who-have-logged-in", String.class, Long.class)
                    .asMap()
                    .put("a", 1L);
            node.map("settings", String.class, String.class);
            node.election("billing");
            node.locks().acquire("nightly-report", LockTable.Mode.SHARED, null);
            node.locks().acquire("order/4711", LockTable.Mode.EXCLUSIVE, null);
            node.locks().acquire("order/4711", LockTable.Mode.EXCLUSIVE, null);
            node.totemic().joinBytes("notifications", events -> {}, Runnable::run, 0);

            browser.open("http://127.0.0.1:7749/");
            browser.await("#replicas", "0 of 14 MiB", LIMIT_S);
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
        }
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
