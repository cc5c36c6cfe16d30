/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.totemic.node.Loopback;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerChecksTest {
    @TempDir
    private Path directory;

    private NodeBuilder shop() throws Exception {
        return EmbeddedNode.builder("shop")
                .unencrypted()
                .stateDirectory(directory)
                .port(Loopback.freePorts(1).get(0));
    }

    private static long nextInvoice(final NodeBuilder builder) {
        try (EmbeddedNode node = builder.start()) {
            return node.map("numbers", String.class, Long.class).asMap().merge("invoice", 1L, Long::sum);
        }
    }

    @Test
    void shouldRefuseANodeThatHasMovedInTheList() throws Exception {
        assertThat(nextInvoice(shop().peers("127.0.0.1"))).isEqualTo(1);

        assertThatThrownBy(shop().peers("127.0.0.2", "127.0.0.1").self("127.0.0.1")::start)
                .hasMessageContainingAll("make this node 2", "state of node 1", "peer(id, address)");

        assertThat(nextInvoice(shop().peers("127.0.0.1"))).isEqualTo(2);
    }

    @Test
    void shouldNotRunAloneBesideANodelist() throws Exception {
        final var production = ConfigFactory.parseString("""
                totemic.cluster.nodelist.node = [
                  { nodeid = 1, ring0_addr = 127.0.0.1 }
                  { nodeid = 2, ring0_addr = 127.0.0.2 }
                ]""");

        assertThatThrownBy(shop().peers("127.0.0.1").config(production)::start)
                .hasMessageContaining("has other nodes than the peers [127.0.0.1]");
    }
}
