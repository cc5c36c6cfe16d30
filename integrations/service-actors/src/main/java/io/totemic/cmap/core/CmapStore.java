/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

import io.totemic.protocol.Effects;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keys and values of one node.
 *
 * <p>Users may not change what the configuration and the node itself have written; the node may change everything.
 * Setting a key to its current value is not a change.
 *
 * <p>Not thread-safe; called only by the cmap actor. Source: cmap_overview(3), cmap_keys(7).
 */
public final class CmapStore {

    private static final int ENTRY_BYTES = 160;
    private static final int KEY_MIN_CHARACTERS = 3;
    private static final int KEY_MAX_CHARACTERS = 255;

    private static final List<String> READ_ONLY_PREFIXES = List.of(
            "internal_configuration.",
            "nodelist.",
            "runtime.config.",
            "runtime.services.",
            "runtime.totem.",
            "system.",
            "uidgid.config.");

    private static final Set<String> READ_ONLY = Set.of(
            "config.reload_in_progress",
            "config.totemconfig_reload_in_progress",
            "quorum.allow_downscale",
            "quorum.auto_tie_breaker",
            "quorum.auto_tie_breaker_node",
            "quorum.expected_votes_tracking",
            "quorum.last_man_standing",
            "quorum.last_man_standing_window",
            "quorum.wait_for_all",
            "totem.clear_node_high_bit",
            "totem.cluster_name",
            "totem.crypto_cipher",
            "totem.crypto_hash",
            "totem.crypto_model",
            "totem.ip_dscp",
            "totem.ip_version",
            "totem.key",
            "totem.keyfile",
            "totem.netmtu",
            "totem.nodeid",
            "totem.secauth",
            "totem.threads",
            "totem.transport",
            "totem.version");

    private final TreeMap<String, CmapValue> values = new TreeMap<>();

    /** Whether this is a valid name for a key. */
    public static boolean isKey(final String name) {
        return name.length() >= KEY_MIN_CHARACTERS
                && name.length() <= KEY_MAX_CHARACTERS
                && name.chars().allMatch(CmapStore::isKeyCharacter);
    }

    private static boolean isKeyCharacter(final int character) {
        return (character >= 'a' && character <= 'z')
                || (character >= 'A' && character <= 'Z')
                || (character >= '0' && character <= '9')
                || "._-/:".indexOf(character) >= 0;
    }

    /** About the memory that a key needs with its value; 0 for a value of null. */
    public static int bytesOf(final String key, final CmapValue value) {
        return value == null ? 0 : ENTRY_BYTES + key.length() + value.lengthBytes();
    }

    /** Whether users may not change this key in Corosync either; {@link WritableKeys} refuses more. */
    public static boolean isReadOnly(final String key) {
        return READ_ONLY.contains(key) || READ_ONLY_PREFIXES.stream().anyMatch(key::startsWith);
    }

    /** A user sets a key. Returns why this is refused, or null if it is done. */
    public CmapRefusal set(final String key, final CmapValue value, final Effects<CmapChange> out) {
        if (isReadOnly(key)) {
            return CmapRefusal.READ_ONLY;
        }
        if (!isKey(key)) {
            return CmapRefusal.KEY_RULE;
        }
        return write(key, value, out);
    }

    /** A user deletes a key. Returns why this is refused, or null if it is done. */
    public CmapRefusal delete(final String key, final Effects<CmapChange> out) {
        if (isReadOnly(key)) {
            return CmapRefusal.READ_ONLY;
        }
        if (!values.containsKey(key)) {
            return CmapRefusal.NOT_EXIST;
        }
        return write(key, null, out);
    }

    /** A user adds {@code step} to an integer. Returns why this is refused, or null if it is done. */
    public CmapRefusal adjust(final String key, final int step, final Effects<CmapChange> out) {
        if (isReadOnly(key)) {
            return CmapRefusal.READ_ONLY;
        }
        final CmapValue old = values.get(key);
        if (old == null) {
            return CmapRefusal.NOT_EXIST;
        }
        final CmapValue adjusted = old.plus(step);
        if (adjusted == null) {
            return CmapRefusal.VALUE_RULE;
        }
        return write(key, adjusted, out);
    }

    private CmapRefusal write(final String key, final CmapValue value, final Effects<CmapChange> out) {
        final CmapRefusal refusal = WritableKeys.refusalOf(key, value);
        if (refusal == null) {
            put(key, value, out);
        }
        return refusal;
    }

    /**
     * The node itself sets or deletes a key.
     *
     * @param value null to delete it
     */
    public void put(final String key, final CmapValue value, final Effects<CmapChange> out) {
        final CmapValue old = value == null ? values.remove(key) : values.put(key, value);
        if (value == null ? old != null : !value.equals(old)) {
            out.add(new CmapChange(key, value, old));
        }
    }

    /** All keys, in the order of their bytes: a read-only view that changes with the store. */
    public SortedMap<String, CmapValue> all() {
        return Collections.unmodifiableSortedMap(values);
    }

    /** A copy of all keys that start with {@code prefix}. */
    public static SortedMap<String, CmapValue> below(final SortedMap<String, CmapValue> from, final String prefix) {
        // Keys are ASCII, so all keys with the prefix are before this one.
        return Collections.unmodifiableSortedMap(new TreeMap<>(from.subMap(prefix, prefix + Character.MAX_VALUE)));
    }
}
