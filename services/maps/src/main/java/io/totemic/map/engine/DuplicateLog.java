/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.log.NodeLoggers;
import io.totemic.map.EntryCodec;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;

/** Warns when a map has several entries under equal keys. Part of the actor. */
final class DuplicateLog {
    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");
    private static final int KEYS_NAMED = 5;

    private final String name;
    private final EntryCodec<?, ?> codec;
    private int known;

    DuplicateLog(final String name, final EntryCodec<?, ?> codec) {
        this.name = name;
        this.codec = codec;
    }

    void onState(final MapState state) {
        final Set<Bytes> keys = state.spellings().duplicated();
        // A stored map may have very many such keys, so beyond the first few only a doubling is worth a line.
        if (keys.size() > (known < KEYS_NAMED ? known : 2 * known)) {
            final List<String> named = keys.stream()
                    .limit(KEYS_NAMED)
                    .map(key -> codec.readableKey(key).map(String::valueOf).orElse(key.toString()))
                    .toList();
            REPLICA.warn(
                    "Map {} has several entries under equal keys, which old releases stored as different bytes."
                            + " Number of such keys: {}, among them {}. All entries are kept, and forEach shows them."
                            + " A call with such a key uses the latest entry. Remove the one that you do not need with"
                            + " remove(key, version)",
                    name,
                    keys.size(),
                    named);
            known = keys.size();
        }
        known = Math.min(known, keys.size());
    }
}
