/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class NoticesTest {
    @Test
    void shouldBeLoggedInAnApplication(@TempDir final Path directory) throws Exception {
        final Logger logger = (Logger) LoggerFactory.getLogger("totemic.TOTEM");
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            new LoneNode(directory, """
                    totemic.cluster.quorum.two_node = 1
                    totemic.cluster.nodelist.node += { nodeid = 2, ring0_addr = "127.0.0.2" }
                    """).close();
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list)
                .anyMatch(line -> line.getFormattedMessage().contains("two_node: can let two parts be quorate"));
    }
}
