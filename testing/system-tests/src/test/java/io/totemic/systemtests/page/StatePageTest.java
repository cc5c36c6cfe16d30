/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
            for (int number = 10; number < 35; number++) {
                node.locks().acquire("<b>order " + number, LockTable.Mode.EXCLUSIVE, null);
            }

            browser.open("http://127.0.0.1:" + port + "/");
            browser.await("#replicas", "map, durable", LIMIT_S);
            browser.await("#leaders", "node 1", LIMIT_S);
            browser.await("#locks", "<b>order 29", LIMIT_S);
            browser.await("[aria-label=Locks] button:not([hidden])", "Next page", LIMIT_S);
            browser.evaluate("document.querySelector('[aria-label=Locks] button:last-child').click()");
            browser.await("#locks", "order 34", LIMIT_S);

            assertThat(browser.evaluate("document.querySelectorAll('#locks tbody tr').length")
                            .asInt())
                    .isEqualTo(5);
        }
    }
}
