/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.discovery.DiscoverySettings.RecordType;
import io.totemic.protocol.NodeId;
import io.totemic.systemtests.harness.NameServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client of the JDK, with a name server on loopback. */
class DnsLookupTest {

    private static final String SERVICE = "ring.test";

    private NameServer server;

    @BeforeEach
    void start() throws IOException {
        server = new NameServer("127.0.0.1", SERVICE);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private NodeLookup lookup(final RecordType type) {
        return new DnsLookup(new DiscoverySettings(SERVICE, type, Duration.ofSeconds(1), 3, server.address()));
    }

    @Test
    void shouldFindHostsByTheirNumbers() throws Exception {
        server.add("node-0", "10.0.0.7");
        server.add("node-11", "10.0.0.5");

        assertThat(lookup(RecordType.SRV).nodes())
                .isEqualTo(Map.of(NodeId.of(1), "10.0.0.7", NodeId.of(12), "10.0.0.5"));

        server.remove("node-0");
        server.add("node-11", "10.0.0.6");
        assertThat(lookup(RecordType.SRV).nodes()).isEqualTo(Map.of(NodeId.of(12), "10.0.0.6"));
    }

    @Test
    void shouldFindAddresses() throws Exception {
        server.add("a", "10.0.0.7");
        server.add("b", "10.0.0.5");

        assertThat(lookup(RecordType.A).nodes())
                .isEqualTo(Map.of(NodeId.of(0x0A00_0007), "10.0.0.7", NodeId.of(0x0A00_0005), "10.0.0.5"));
    }

    @Test
    void shouldFindNothingBehindAnUnknownName() throws Exception {
        assertThat(lookup(RecordType.SRV).nodes()).isEmpty();
        assertThat(lookup(RecordType.A).nodes()).isEmpty();
    }

    @Test
    void shouldNameAHostWithoutANumber() {
        server.add("node", "10.0.0.7");

        assertThatThrownBy(lookup(RecordType.SRV)::nodes)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("host node.ring.test. of ring.test has no number at the end of its name");
    }

    @Test
    void shouldFindHostsThatHaveOnlyIpv6() throws Exception {
        server.add("node-0", "fd00::7");

        assertThat(lookup(RecordType.SRV).nodes()).isEqualTo(Map.of(NodeId.of(1), "fd00::7"));
        assertThatThrownBy(lookup(RecordType.A)::nodes).hasMessageContaining("type = srv");
    }
}
