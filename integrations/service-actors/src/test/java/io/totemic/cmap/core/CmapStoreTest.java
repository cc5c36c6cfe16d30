/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CmapStoreTest {

    private static final CmapValue ONE = CmapValue.u32(1);

    private final CmapStore store = new CmapStore();
    private final Effects<CmapChange> changes = new Effects<>();

    @ParameterizedTest
    @ValueSource(strings = {"abc", "own.token", "a-b_c/d:e.9"})
    void shouldTakeKeysOfTheseCharacters(final String key) {
        assertThat(store.set(key, ONE, changes)).isNull();
        assertThat(store.all()).containsEntry(key, ONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ab", "a b c", "käse", "abc\0", "a*b"})
    void shouldRefuseOtherKeys(final String key) {
        assertThat(store.set(key, ONE, changes)).isEqualTo(CmapRefusal.KEY_RULE);
        assertThat(store.all()).isEmpty();
    }

    @Test
    void shouldTakeKeysOfAtMost255Characters() {
        assertThat(store.set("k".repeat(255), ONE, changes)).isNull();
        assertThat(store.set("k".repeat(256), ONE, changes)).isEqualTo(CmapRefusal.KEY_RULE);
    }

    @Test
    void shouldTellWhatHasChangedAndNothingElse() {
        store.set("key", ONE, changes);
        store.set("key", CmapValue.u32(1), changes);
        store.set("key", CmapValue.u8(1), changes);
        store.delete("key", changes);

        assertThat(changes.asList())
                .containsExactly(
                        new CmapChange("key", ONE, null),
                        new CmapChange("key", CmapValue.u8(1), ONE),
                        new CmapChange("key", null, CmapValue.u8(1)));
        assertThat(changes.asList().stream().map(CmapChange::event))
                .containsExactly(CmapTracker.ADD, CmapTracker.MODIFY, CmapTracker.DELETE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodelist.node.0.nodeid", "totem.cluster_name", "runtime.config.totem.token"})
    void shouldLetOnlyTheNodeWriteWhatIsReadOnly(final String key) {
        store.put(key, ONE, changes);

        assertThat(store.set(key, CmapValue.u32(2), changes)).isEqualTo(CmapRefusal.READ_ONLY);
        assertThat(store.delete(key, changes)).isEqualTo(CmapRefusal.READ_ONLY);
        assertThat(store.adjust(key, 1, changes)).isEqualTo(CmapRefusal.READ_ONLY);
        assertThat(store.all()).containsEntry(key, ONE);
    }

    @ParameterizedTest
    @CsvSource({"U8, 255, 1, 0", "U8, 0, -1, 255", "I8, 127, 1, -128", "U16, 65535, 2, 1", "I64, -1, 1, 0"})
    void shouldWrapAroundInTheWidthOfTheType(
            final CmapType type, final long value, final int step, final long expected) {
        store.set("key", CmapValue.integer(type, value), changes);

        assertThat(store.adjust("key", step, changes)).isNull();
        assertThat(store.all().get("key").integer()).isEqualTo(expected);
    }

    @Test
    void shouldAdjustWholeNumbersOnly() {
        store.set("key", CmapValue.string("1"), changes);

        assertThat(store.adjust("key", 1, changes)).isEqualTo(CmapRefusal.VALUE_RULE);
        assertThat(store.adjust("absent", 1, changes)).isEqualTo(CmapRefusal.NOT_EXIST);
    }

    @Test
    void shouldListInTheOrderOfTheBytes() {
        for (final String key : new String[] {"node.2", "node.10", "nodes", "node", "name"}) {
            store.set(key, ONE, changes);
        }

        assertThat(CmapStore.below(store.all(), "node.")).containsOnlyKeys("node.10", "node.2");
        assertThat(CmapStore.below(store.all(), "").keySet())
                .containsExactly("name", "node", "node.10", "node.2", "nodes");
    }

    @Test
    void shouldCountTheFinalNulOfStrings() {
        assertThat(CmapValue.string("abc").lengthBytes()).isEqualTo(4);
        assertThat(CmapValue.of(CmapType.STRING, bytes("abc\0"))).isEqualTo(CmapValue.string("abc"));
        assertThat(CmapValue.of(CmapType.STRING, bytes("abc\0d"))).isNull();
        assertThat(CmapValue.of(CmapType.STRING, bytes("")).text()).isEmpty();
    }

    @Test
    void shouldDemandTheLengthOfTheType() {
        for (final CmapType type : CmapType.values()) {
            if (type.widthBytes() > 0) {
                assertThat(CmapValue.of(type, new byte[type.widthBytes()])).isNotNull();
                assertThat(CmapValue.of(type, new byte[type.widthBytes() + 1])).isNull();
                assertThat(CmapValue.of(type, new byte[type.widthBytes() - 1])).isNull();
            }
        }
        assertThat(CmapValue.of(CmapType.BINARY, new byte[0])).isNull();
        assertThat(CmapValue.of(CmapType.BINARY, new byte[CmapValue.MAX_BYTES])).isNotNull();
        assertThat(CmapValue.of(CmapType.BINARY, new byte[CmapValue.MAX_BYTES + 1]))
                .isNull();
        final byte[] text = new byte[CmapValue.MAX_BYTES];
        Arrays.fill(text, (byte) 'a');
        assertThat(CmapValue.of(CmapType.STRING, text)).isNull();
    }

    @Test
    void shouldShowUnsignedNumbersWithoutSign() {
        assertThat(CmapValue.u64(-1).text()).isEqualTo("18446744073709551615");
        assertThat(CmapValue.integer(CmapType.I64, -1).text()).isEqualTo("-1");
        assertThat(CmapValue.u8(200).text()).isEqualTo("200");
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
