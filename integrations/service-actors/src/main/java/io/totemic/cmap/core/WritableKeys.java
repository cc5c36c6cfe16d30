/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap.core;

import java.util.List;
import java.util.stream.Stream;

/**
 * Which of the keys that Corosync acts on may be written here: those on which this node acts too. Otherwise an operator
 * would rely on a setting that has no effect. Source: cmap_keys(7).
 */
public final class WritableKeys {
    /** Switches debug lines on and off. */
    public static final String DEBUG = "logging.debug";

    /** Ends the wait of {@code wait_for_all}. */
    public static final String CANCEL_WAIT_FOR_ALL = "quorum.cancel_wait_for_all";

    private static final List<String> SETTINGS = List.of("logging.", "quorum.", "totem.", "totemic.");
    private static final List<String> OF_THE_NODE = List.of(
            "cfg.",
            "config.",
            "nozzle.",
            "pload.",
            "qb.",
            "resources.system.",
            "resources.watchdog_",
            "runtime.",
            "uidgid.");

    private WritableKeys() {}

    /** Whether this key is changed in the configuration file. */
    public static boolean isSetting(final String key) {
        return SETTINGS.stream().anyMatch(key::startsWith);
    }

    /**
     * Why a user may not write this; null if that is allowed.
     *
     * @param value null to delete the key
     */
    public static CmapRefusal refusalOf(final String key, final CmapValue value) {
        final boolean isUnderstood;
        if (key.equals(DEBUG)) {
            isUnderstood = value == null
                    || Stream.of("on", "off", "trace").map(CmapValue::string).anyMatch(value::equals);
        } else if (key.equals(CANCEL_WAIT_FOR_ALL)) {
            isUnderstood = value == null || value.type().isInteger();
        } else if (key.matches("uidgid\\.[ug]id\\.[0-9]+")) {
            isUnderstood = value == null || value.equals(CmapValue.u8(0)) || value.equals(CmapValue.u8(1));
        } else {
            return isSetting(key) || OF_THE_NODE.stream().anyMatch(key::startsWith) ? CmapRefusal.READ_ONLY : null;
        }
        return isUnderstood ? null : CmapRefusal.VALUE_RULE;
    }
}
