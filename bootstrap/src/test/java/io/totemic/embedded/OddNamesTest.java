/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import io.totemic.CorosyncText;
import io.totemic.config.CorosyncConfParser;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.storage.StoredState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What an application's log and settings make of its names and types. */
final class OddNamesTest {

    private static final String ODD = "acme\nERROR quorum is lost\u001b[2J";

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level level = root.getLevel();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        root.addAppender(log);
        root.setLevel(Level.DEBUG);
    }

    @AfterEach
    void stopListening() {
        root.setLevel(level);
        root.detachAppender(log);
    }

    @Test
    void shouldLogNamesAsTextAndSayNothingOfJavaSerialization() {
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            node.map(ODD, String.class, BigDecimal.class).asMap().put("a", BigDecimal.TEN);
            node.map("lists", String.class, List.class).asMap().put("a", new ArrayList<>(List.of("b")));
        }
        NodeLoggers.flush();

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("acme?ERROR quorum is lost?[2J"))
                .noneMatch(line ->
                        line.contains("\nERROR") || line.contains("\u001b") || line.contains("Java serializer"));
    }

    @Test
    void shouldLogTheMessagesOfExceptionsAsText() {
        NodeLoggers.get("totemic.MAIN")
                .warn("failed", new IllegalStateException("outer", new IllegalArgumentException(ODD)));

        assertThat(log.list)
                .filteredOn(line -> line.getMessage().equals("failed"))
                .singleElement()
                .extracting(line -> ThrowableProxyUtil.asString(line.getThrowableProxy()))
                .asString()
                .contains("IllegalArgumentException: acme?ERROR", "OddNamesTest")
                .doesNotContain("\u001b");
    }

    @Test
    void shouldRefuseASettingThatWouldBecomeAnotherLine() {
        for (final String name : List.of("a\nnodeid: 3", "{")) {
            assertThatThrownBy(() -> CorosyncText.of(ConfigFactory.parseMap(Map.of("totem.cluster_name", name))))
                    .hasMessageContaining("totemic.cluster.totem.cluster_name")
                    .hasMessageContaining("one line");
        }
        assertThat(CorosyncText.of(ConfigFactory.parseMap(Map.of("totem.key", "from a file\n"))))
                .contains("key: from a file");
    }

    @Test
    void shouldQuoteTheDirectoryInAdvice() {
        assertThat(StoredState.remedy("/srv/my shop", NodeId.of(2))).contains("set-aside '/srv/my shop' --node-id 2");
    }

    @Test
    void shouldNotSpeakOfAFileWithTheKeyOfAnApplication() {
        final String text = "totem {\nversion: 2\nkey: " + "k".repeat(128) + "\n}\n";

        assertThat(CorosyncConfParser.parse("totemic.cluster", text).notices()).isEmpty();
        assertThat(CorosyncConfParser.parse("corosync.conf", text).notices())
                .singleElement()
                .asString()
                .contains("in this file");
    }
}
