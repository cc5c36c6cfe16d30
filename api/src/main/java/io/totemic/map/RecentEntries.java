/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * The entries of a map that a client has last read or written. A write that names the version of one needs no read
 * to keep its unknown fields. Safe from any thread.
 */
@InternalApi
public final class RecentEntries {
    private static final long BYTES_MAX = 512 * 1024;

    /** The oldest first. */
    private final Map<Bytes, Stored> entries = new LinkedHashMap<>();

    /** Changes when the client meets another cluster, whose versions have nothing to do with these. */
    private final IntSupplier cluster;

    private int ofCluster;
    private long bytes;

    public RecentEntries(final IntSupplier cluster) {
        this.cluster = cluster;
    }

    public synchronized Optional<Stored> get(final Bytes key) {
        return ofCluster == cluster.getAsInt() ? Optional.ofNullable(entries.get(key)) : Optional.empty();
    }

    /** {@code entry} is null if there is none. */
    public synchronized void note(final Bytes key, final Stored entry) {
        if (ofCluster != cluster.getAsInt()) {
            ofCluster = cluster.getAsInt();
            entries.clear();
            bytes = 0;
        }
        bytes -= bytesOf(key, entries.remove(key));
        if (entry != null && bytesOf(key, entry) <= BYTES_MAX) {
            entries.put(key, entry);
            bytes += bytesOf(key, entry);
        }
        while (bytes > BYTES_MAX) {
            final Bytes oldest = entries.keySet().iterator().next();
            bytes -= bytesOf(oldest, entries.remove(oldest));
        }
    }

    public void onResult(final EncodedWrites writes, final MapResult result) {
        if (result instanceof MapResult.Unmet unmet) {
            note(writes.changes().get(unmet.change()).key(), unmet.current());
        } else if (result instanceof MapResult.Written written) {
            for (final Change change : writes.changes()) {
                if (change.action() == Change.Action.REMOVE || change.action() == Change.Action.ADD) {
                    note(change.key(), null);
                } else if (change.value() != null) {
                    note(change.key(), new Stored(change.value(), written.version(), Stored.NEVER, null));
                }
            }
        }
    }

    private static long bytesOf(final Bytes key, final Stored entry) {
        return entry == null ? 0 : (long) key.length() + entry.value().length() + MapContent.ENTRY_BYTES;
    }
}
