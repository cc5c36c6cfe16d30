/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static io.totemic.LoneNode.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import io.totemic.replicated.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * A real node starts with files that build 7ff25a75 wrote in three runs: with {@code WRITE_DATES_AS_TIMESTAMPS}, with
 * the defaults, and with that setting and {@code SORT_PROPERTIES_ALPHABETICALLY}. Never write them again.
 */
final class OtherSpellingsTest {
    private static final LocalDate DAY = LocalDate.of(2026, 1, 1);
    private static final Invoice TWICE = new Invoice("twice", DAY);
    private static final String TIMESTAMPS =
            "pekko.serialization.jackson.serialization-features.WRITE_DATES_AS_TIMESTAMPS = on";

    record Invoice(String customer, LocalDate due) {}

    /** An invoice after a release has dropped its customer. */
    record Due(LocalDate due) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record LenientDue(LocalDate due) {}

    /** With the accessors that Lombok generates, which Jackson takes for further properties. */
    static final class Tile {
        private int xPos;
        private int yPos;

        public int getXPos() {
            return xPos;
        }

        public int getYPos() {
            return yPos;
        }

        public void setXPos(final int value) {
            xPos = value;
        }

        public void setYPos(final int value) {
            yPos = value;
        }
    }

    @TempDir
    private Path directory;

    private LoneNode start(final String settings) throws Exception {
        final Path stored = Path.of("src/test/resources/spellings-7ff25a75");
        if (!Files.exists(directory.resolve("ringid_1"))) {
            try (Stream<Path> files = Files.walk(stored)) {
                for (final Path file : files.skip(1).toList()) {
                    Files.copy(file, directory.resolve(stored.relativize(file)));
                }
            }
        }
        return new LoneNode(directory, settings);
    }

    private static ReplicatedMap<Invoice, String> invoices(final LoneNode node) {
        return ReplicatedMap.open(node.totemic(), "invoices", MapSettings.of(Invoice.class, String.class));
    }

    @Test
    void shouldFindAllEntriesUnderAnySettings() throws Exception {
        for (final String settings : List.of("", TIMESTAMPS)) {
            try (LoneNode node = start(settings)) {
                final Map<Invoice, String> map = invoices(node).asMap();
                assertThat(map.putIfAbsent(new Invoice("timestamps", DAY), "again"))
                        .isEqualTo("a");
                assertThat(map.putIfAbsent(new Invoice("default", DAY), "again"))
                        .isEqualTo("b");
                assertThat(map.putIfAbsent(new Invoice("in the log", DAY), "again"))
                        .isEqualTo("c");
                assertThat(map).hasSize(5);

                final Map<Tile, String> tiles = ReplicatedMap.open(
                                node.totemic(), "tiles", MapSettings.of(Tile.class, String.class))
                        .asMap();
                for (int x = 1; x <= 3; x++) {
                    final Tile tile = new Tile();
                    tile.setXPos(x);
                    assertThat(tiles.put(tile, "tile " + x)).isEqualTo("tile " + x);
                }
                assertThat(tiles).hasSize(3);
            }
        }
    }

    @Test
    void shouldChangeWatchAndRemoveAnEntryUnderItsSpelling() throws Exception {
        try (LoneNode node = start("")) {
            final ReplicatedMap<Invoice, String> map = invoices(node);
            final Invoice key = new Invoice("timestamps", DAY);
            final BlockingQueue<String> told = new LinkedBlockingQueue<>();
            map.watch(key, entry -> told.add(entry.map(Entry::value).orElse("gone")));
            assertThat(told.poll(20, TimeUnit.SECONDS)).isEqualTo("a");

            assertThat(map.asMap().merge(key, "+", String::concat)).isEqualTo("a+");
            assertThat(told.poll(20, TimeUnit.SECONDS)).isEqualTo("a+");
            map.asMap().putAll(Map.of(key, "all"));
            assertThat(told.poll(20, TimeUnit.SECONDS)).isEqualTo("all");
            assertThat(map.local().size()).isEqualTo(5);
            assertThat(map.asMap().remove(key)).isEqualTo("all");
            assertThat(told.poll(20, TimeUnit.SECONDS)).isEqualTo("gone");
            assertThat(map.asMap().putIfAbsent(key, "new")).isNull();
            assertThat(told.poll(20, TimeUnit.SECONDS)).isEqualTo("new");
        }
    }

    @Test
    void shouldWarnOfEqualKeysAndKeepBothEntries() throws Exception {
        final Logger logger = (Logger) LoggerFactory.getLogger("totemic.REPLICA");
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try (LoneNode node = start("")) {
            final ReplicatedMap<Invoice, String> map = invoices(node);
            assertThat(map.asMap().put(TWICE, "third")).isEqualTo("second");
            map.asMap().replaceAll((key, value) -> value + "!");
            assertThat(get(map.read()).toMap().get(TWICE).value()).isEqualTo("third!");
            final Map<String, Place> versions = new TreeMap<>();
            map.local().forEach((key, entry) -> versions.put(entry.value(), entry.version()));
            assertThat(versions).containsKeys("first", "third!");

            assertThat(get(map.replace(TWICE, versions.get("first"), "stale"))).isEmpty();
            assertThat(get(map.remove(TWICE, versions.get("first")))).isTrue();
            assertThat(map.asMap()).hasSize(4).containsEntry(TWICE, "third!");
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list)
                .filteredOn(line -> line.getFormattedMessage().contains("equal keys"))
                .singleElement()
                .matches(line -> line.getFormattedMessage().contains(TWICE.toString()));
    }

    static Stream<Named<Consumer<Map<Invoice, String>>>> removals() {
        return Stream.of(
                Named.of(
                        "by value",
                        map -> assertThat(map.remove(TWICE, "second")).isTrue()),
                Named.of(
                        "by a function",
                        map -> assertThat(map.compute(TWICE, (key, value) -> null))
                                .isNull()),
                Named.of(
                        "by a predicate",
                        map -> assertThat(map.values().removeIf("second"::equals))
                                .isTrue()),
                Named.of("by an iterator", map -> {
                    final Iterator<String> values = map.values().iterator();
                    while (values.hasNext()) {
                        if (values.next().equals("second")) {
                            values.remove();
                        }
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("removals")
    void shouldNotBringBackASupersededValue(final Consumer<Map<Invoice, String>> removal) throws Exception {
        try (LoneNode node = start("")) {
            final Map<Invoice, String> map = invoices(node).asMap();

            removal.accept(map);

            assertThat(map.get(TWICE)).isNull();
            assertThat(map).hasSize(3);
        }
    }

    @Test
    void shouldKeepTheEarlierEntryIfTheLaterOneIsRemovedByItsVersion() throws Exception {
        try (LoneNode node = start("")) {
            final ReplicatedMap<Invoice, String> map = invoices(node);

            assertThat(get(map.remove(TWICE, get(map.get(TWICE)).orElseThrow().version())))
                    .isTrue();

            assertThat(map.asMap().get(TWICE)).isEqualTo("first");
        }
    }

    @Test
    void shouldRemoveAllEntriesOfAKey() throws Exception {
        try (LoneNode node = start("")) {
            final Map<Invoice, String> map = invoices(node).asMap();

            assertThat(map.remove(TWICE)).isEqualTo("second");

            assertThat(map.get(TWICE)).isNull();
            assertThat(map).hasSize(3);
        }
    }

    @Test
    void shouldNotTakeKeysWithADroppedFieldForOneKey() throws Exception {
        assertLeavesInvoicesAlone(Due.class, new Due(DAY));
        assertLeavesInvoicesAlone(LenientDue.class, new LenientDue(DAY));
    }

    private <K> void assertLeavesInvoicesAlone(final Class<K> type, final K key) throws Exception {
        try (LoneNode node = start("")) {
            final Map<K, String> map = ReplicatedMap.open(
                            node.totemic(), "invoices", MapSettings.of(type, String.class))
                    .asMap();

            final List<ThrowingCallable> calls = List.of(
                    () -> map.put(key, "new"),
                    () -> map.remove(key),
                    () -> map.containsKey(key),
                    () -> map.computeIfPresent(key, (same, value) -> "new"));
            calls.forEach(call -> assertThatThrownBy(call)
                    .isInstanceOf(NotDoneException.class)
                    .hasMessageContaining("could miss its entry"));

            assertThat(map.values()).containsExactlyInAnyOrder("a", "b", "c", "first", "second");
        }
    }

    @Test
    void shouldReadInOrderBehindWritesThatWaitForOneToAnotherSpelling() throws Exception {
        try (LoneNode node = start("")) {
            final ReplicatedMap<Invoice, String> map = invoices(node);
            final Invoice old = new Invoice("timestamps", DAY);
            final Invoice fresh = new Invoice("fresh", DAY);
            assertThat(map.asMap().get(old)).isEqualTo("a");

            for (int i = 0; i < 20; i++) {
                map.put(old, "b");
            }
            map.put(fresh, "new");

            assertThat(map.asMap().remove(fresh, "new")).isTrue();
        }
    }
}
