/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.net.DatagramSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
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
        final ActorTestKit kit = ActorTestKit.create(
                ConfigFactory.parseString("""
                totemic { node-id = 1, last-will = off }
                totemic.cluster {
                  totem { cluster_name = notices, secauth = off, interface.mcastport = %d }
                  quorum.two_node = 1
                  system.state_dir = %s
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.0.0.1" }, { nodeid = 2, ring0_addr = "127.0.0.2" }]
                }""".formatted(freePort(), ConfigUtil.quoteString(directory.toString()))));
        try {
            Totemic.get(kit.system()).start().toCompletableFuture().get(30, TimeUnit.SECONDS);
        } finally {
            kit.shutdownTestKit();
            logger.detachAppender(log);
        }
        assertThat(log.list)
                .anyMatch(line -> line.getFormattedMessage().contains("two_node: can let two parts be quorate"));
    }

    private static int freePort() throws SocketException {
        try (DatagramSocket socket = new DatagramSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
