/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeAddressTest {

    @ParameterizedTest
    @CsvSource({
        "db1, db1, 5405",
        "db1:5406, db1, 5406",
        "127.0.0.1:1, 127.0.0.1, 1",
        "fd00::1, fd00::1, 5405",
        "::1, ::1, 5405",
        "[fd00::1], [fd00::1], 5405",
        "[fd00::1]:5406, fd00::1, 5406",
        "[fe80::1%eth1]:5406, fe80::1%eth1, 5406"
    })
    void shouldTellAPortFromTheEndOfAnIpv6Address(final String text, final String host, final int port) {
        assertThat(NodeAddress.hostOf(text)).isEqualTo(host);
        assertThat(NodeAddress.of(text).portOr(5405)).isEqualTo(port);
    }

    @ParameterizedTest
    @CsvSource({"db1:5406, false", "db1:5405, true", "DB1, true", "db1:x, true"})
    void shouldRefuseASecondNodeWithoutAPortOfItsOwn(final String second, final boolean isRefused) {
        final String file = """
                totem {
                    version: 2
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: db1
                    }
                    node {
                        nodeid: 2
                        ring0_addr: %s
                    }
                }
                """.formatted(second);

        assertThat(CorosyncConfParser.parse("corosync.conf", file).problems()).hasSize(isRefused ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "db1, true",
        "db1:65535, true",
        "db1:65536, false",
        "db1:0, false",
        "db1:999999999, false",
        "db1:x, false",
        "db1:, false",
        "::1, true"
    })
    void shouldKnowWhichPortsExist(final String text, final boolean isValid) {
        assertThat(NodeAddress.of(text).hasValidPort()).isEqualTo(isValid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<SECOND_ADDRESS>", "${PEER}", "%PEER%", "\"db2\"", "db2 db3", "10.0.0.2/24", "db2,db3"})
    void shouldRefuseWhatCannotBeAHost(final String text) {
        final String file = "totem {\nversion: 2\n}\nnodelist {\nnode {\nnodeid: 1\nring0_addr: " + text + "\n}\n}\n";

        assertThat(CorosyncConfParser.parse("corosync.conf", file).problems())
                .singleElement()
                .asString()
                .contains(text, "must be the name or the IP address of a host");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db_1.example.com.", "fe80::1%eth0.7@x", "[fd00::1]:5406", "[fd00::1]", "10.0.0.1:5406"})
    void shouldAcceptNamesAndLiterals(final String text) {
        assertThat(NodeAddress.of(text).hasValidHost()).isTrue();
    }
}
