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
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import io.totemic.log.NodeLoggers;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import io.totemic.spi.NodeServices;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What a caller and an operator hear at the limits of a node. */
final class LimitsTest {
    private static final EmbeddedNode NODE = EmbeddedNode.startAlone();

    record Link(Link next) {}

    @AfterAll
    static void stop() {
        NODE.close();
    }

    private static Link chain(final int depth) {
        Link link = null;
        for (int i = 0; i < depth; i++) {
            link = new Link(link);
        }
        return link;
    }

    @Test
    void shouldSayOnceThatAMapIsNearlyFullAndOnceThatItRefuses() {
        final List<String> warnings = new CopyOnWriteArrayList<>();
        final AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(final ILoggingEvent event) {
                if (event.getLevel().equals(Level.WARN)
                        && event.getFormattedMessage().contains("payments")) {
                    warnings.add(event.getFormattedMessage());
                }
            }
        };
        log.start();
        final Logger logger = (Logger) LoggerFactory.getLogger("totemic.REPLICA");
        logger.addAppender(log);
        try {
            final Map<Integer, byte[]> map = ReplicatedMap.open(
                            NODE.totemic(),
                            "payments",
                            MapSettings.ofInMemory(Integer.class, byte[].class).withLimitBytes(100 * 1024))
                    .asMap();
            for (int key = 0; key < 10; key++) {
                map.put(key, new byte[10_000]);
            }
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> map.put(10, new byte[10_000])).hasMessageContaining("its limit is 102400");
            }
            NodeLoggers.flush();
        } finally {
            logger.detachAppender(log);
        }

        assertThat(warnings)
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("Nearly full: the map payments uses", "of 100 KiB"),
                        line -> assertThat(line).contains("A call to the map payments was refused"));
        assertThat(NodeServices.of(NODE.totemic()).budget().states())
                .filteredOn(state -> state.group().equals("totemic.map/payments"))
                .singleElement()
                .matches(state -> state.isNearlyFull()
                        && state.refusals() == 3
                        && state.footprint().entries() == 10);
    }

    @Test
    void shouldRefuseANameThatEndsWithinACharacter() {
        final String cut = "shop \ud83d\ude00".substring(0, 6);

        assertThatThrownBy(() -> NODE.map(cut, String.class, String.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("half of a surrogate pair");
        assertThat(NODE.totemic().replicas().status())
                .noneMatch(status -> status.group().contains("shop"));
    }

    @ParameterizedTest
    @ValueSource(ints = {201, 900, 1_100, 100_000})
    void shouldRefuseWhatIsNestedTooDeeply(final int depth) {
        assertThatThrownBy(() -> NODE.map("deep values", String.class, Link.class)
                        .asMap()
                        .put("a", chain(depth)))
                .isInstanceOf(NotDoneException.class)
                .hasMessageContaining("At most 200 objects");
        assertThatThrownBy(() ->
                        NODE.map("deep keys", Link.class, String.class).asMap().put(chain(depth), "a"))
                .isInstanceOf(NotDoneException.class)
                .hasMessageContaining("At most 200 objects");
    }

    @Test
    void shouldWriteAndReadTheDeepestValueOnASmallStack() throws Exception {
        final Map<String, Link> map =
                NODE.map("deep values", String.class, Link.class).asMap();
        final CompletableFuture<Link> read = new CompletableFuture<>();
        read.completeAsync(
                () -> {
                    map.put("b", chain(200));
                    return map.get("b");
                },
                task -> new Thread(null, task, "small stack", 512 * 1024).start());

        assertThat(read.get(30, TimeUnit.SECONDS)).isEqualTo(chain(200));
    }

    @Test
    void shouldNotStartWithABudgetThatHoldsNothing(@TempDir final Path directory) {
        final NodeBuilder builder = EmbeddedNode.builder("shop")
                .peers("127.0.0.1")
                .unencrypted()
                .stateDirectory(directory)
                .config(ConfigFactory.parseString("totemic.replicas.budget = 200"));

        assertThatThrownBy(builder::start).hasStackTraceContaining("must be auto or at least 1 MiB");
    }
}
