/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.kit.SimulatedCluster;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;

/** A {@link SharedMapHistory} whose map also has 64 MiB of other entries, under {@link TransferFaults}. */
final class LargeMapHistory implements History {

    private static final int ENTRIES = 128;
    private static final int ENTRY_BYTES = 512 * 1024;
    private static final Duration WRITE_MAX = Duration.ofSeconds(10);

    private static final PayloadCodec<String> KEYS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final String key) {
            return key.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(final byte[] payload) {
            return new String(payload, StandardCharsets.UTF_8);
        }
    };

    /** Follows a negative number with noise that depends on it. */
    private static final class PaddedNumbers implements PayloadCodec<Long> {

        /** Watchers decode far too often to compare the noise each time. */
        private boolean isStrict;

        @Override
        public byte[] encode(final Long value) {
            final byte[] bytes = new byte[value < 0 ? ENTRY_BYTES : Long.BYTES];
            new SplittableRandom(value).nextBytes(bytes);
            return ByteBuffer.wrap(bytes).putLong(value).array();
        }

        @Override
        public Long decode(final byte[] payload) {
            final long value = ByteBuffer.wrap(payload).getLong();
            if (isStrict && !Arrays.equals(payload, encode(value))) {
                throw new AssertionError("the entry with value " + value + " is damaged");
            }
            return value;
        }
    }

    private final SimulatedCluster cluster;
    private final SharedMapHistory history;
    private final PaddedNumbers values = new PaddedNumbers();

    /** For this cluster, in which all nodes are down. */
    LargeMapHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        history = new SharedMapHistory(cluster, false);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return history.counts();
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        history.vary(drawn);
    }

    @Override
    public List<String> run() {
        final TransferFaults faults = new TransferFaults(cluster);
        return history.run(MapSettings.ofInMemory(KEYS, values).withLimitBytes((ENTRIES + 1L) * ENTRY_BYTES), maps -> {
            final ReplicatedMap<String, Long> map = MapType.handleOf(maps.on(TransferFaults.STEADY));
            for (long entry = 1; entry <= ENTRIES; entry++) {
                cluster.await(map.put("large/" + entry, -entry), WRITE_MAX);
            }
            faults.inject(counts(), "operations");
            cluster.all().forEach(node -> expectEntries(node, MapType.handleOf(maps.on(node.value()))));
        });
    }

    private void expectEntries(final NodeId node, final ReplicatedMap<String, Long> map) {
        final Snapshot<String, Long> read = cluster.await(map.read(), WRITE_MAX);
        values.isStrict = true;
        for (long entry = 1; entry <= ENTRIES; entry++) {
            if (read.get("large/" + entry).map(Entry::value).orElse(0L) != -entry) {
                throw cluster.failure("node " + node + " lacks the large entry " + entry, null);
            }
        }
        values.isStrict = false;
    }
}
