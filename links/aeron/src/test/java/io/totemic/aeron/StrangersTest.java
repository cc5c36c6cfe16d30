/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class StrangersTest {

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Strangers strangers = new Strangers();

    @BeforeEach
    void listen() {
        log.start();
        ((Logger) LoggerFactory.getLogger("totemic.TOTEM")).addAppender(log);
    }

    @AfterEach
    void stopListening() {
        ((Logger) LoggerFactory.getLogger("totemic.TOTEM")).detachAppender(log);
    }

    private static InetSocketAddress from(final int host) {
        return new InetSocketAddress("10.0.0." + host, 5405);
    }

    @Test
    void shouldNameEachOnceInTenMinutes() {
        strangers.onUnlisted(from(9), 0);
        strangers.onUnlisted(from(9), Strangers.INTERVAL_NS - 1);
        strangers.onUnknown(from(8), Strangers.INTERVAL_NS - 1);
        strangers.onUnlisted(from(9), Strangers.INTERVAL_NS);

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("10.0.0.9 ").contains("not in this nodelist"),
                        other -> assertThat(other).startsWith("10.0.0.8 "),
                        again -> assertThat(again).startsWith("10.0.0.9 "));
    }

    /** Source addresses are easily forged. */
    @Test
    void shouldNotFillTheLogForOneWhoHasManyAddresses() {
        for (int host = 1; host <= 250; host++) {
            strangers.onUnknown(from(host), host);
        }

        assertThat(log.list).hasSize(Strangers.MOST);
    }
}
