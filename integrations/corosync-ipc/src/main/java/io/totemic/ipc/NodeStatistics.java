/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ClusterView;
import io.totemic.TotemicNode;
import io.totemic.cmap.Statistics;
import io.totemic.cmap.core.CmapValue;
import io.totemic.journal.Durations;
import io.totemic.journal.RingMeter;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.OrfToken;
import io.totemic.spi.NodeServices;
import io.totemic.totem.link.FrameCounts;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The counters of the node, under Corosync's names where the meaning is the same, and which nodes it can reach. Source:
 * cmap_keys(7), stats.srp and stats.knet.
 */
final class NodeStatistics implements Statistics {

    private static final String RING = "stats.srp.";
    private static final Map<String, FrameCounts.Kind> FRAMES = Map.of(
            "orf_token", FrameCounts.Kind.ORF_TOKEN,
            "memb_commit_token", FrameCounts.Kind.COMMIT_TOKEN,
            "memb_join", FrameCounts.Kind.JOIN,
            "memb_merge_detect", FrameCounts.Kind.MERGE_DETECT,
            "token_hold_cancel", FrameCounts.Kind.TOKEN_HOLD_CANCEL);
    private static final Map<String, RingMeter.Counter> COUNTERS = Map.of(
            "mcast_tx", RingMeter.Counter.SENT_FRAMES,
            "commit_entered", RingMeter.Counter.COMMITS,
            "recovery_entered", RingMeter.Counter.RECOVERIES,
            "operational_token_lost", RingMeter.Counter.LOST_IN_OPERATIONAL,
            "gather_token_lost", RingMeter.Counter.LOST_IN_GATHER,
            "commit_token_lost", RingMeter.Counter.LOST_IN_COMMIT,
            "recovery_token_lost", RingMeter.Counter.LOST_IN_RECOVERY,
            "consensus_timeouts", RingMeter.Counter.CONSENSUS_TIMEOUTS);

    private final TotemicNode node;
    private final ServedConfiguration configuration;
    private final ConnectedClients clients;

    NodeStatistics(final TotemicNode node, final ServedConfiguration configuration, final ConnectedClients clients) {
        this.node = node;
        this.configuration = configuration;
        this.clients = clients;
    }

    @Override
    public CompletionStage<SortedMap<String, CmapValue>> read() {
        final TreeMap<String, CmapValue> keys = new TreeMap<>();
        clients.addTo(keys);
        return node.view().thenApply(view -> {
            addTo(keys, view);
            addTo(keys, NodeServices.of(node).journal().meter());
            addLinksTo(keys, view);
            return keys;
        });
    }

    private static void addTo(final Map<String, CmapValue> keys, final ClusterView view) {

        keys.put(RING + "gather_entered", CmapValue.u64(view.membership().gatherEntered()));
        keys.put(RING + "operational_entered", CmapValue.u64(view.membership().operationalEntered()));
        keys.put(RING + "mcast_rx", CmapValue.u64(view.tracker().receivedFrames()));
        keys.put(RING + "mcast_retx", CmapValue.u64(view.tracker().retransmittedFrames()));
        keys.put(RING + "rx_msg_dropped", CmapValue.u64(view.droppedFrames()));
    }

    private static void addTo(final Map<String, CmapValue> keys, final RingMeter meter) {
        FRAMES.forEach((name, kind) -> {
            keys.put(RING + name + "_tx", CmapValue.u64(meter.frames().sent(kind)));
            keys.put(RING + name + "_rx", CmapValue.u64(meter.frames().received(kind)));
        });
        COUNTERS.forEach((name, counter) -> keys.put(RING + name, CmapValue.u64(meter.get(counter))));
        keys.put(RING + "continuous_gather", CmapValue.u32(meter.gathersInARow()));
        keys.put(
                RING + "time_since_token_last_received",
                CmapValue.u64(TimeUnit.NANOSECONDS.toMillis(meter.sinceTokenNs())));
        final Durations.Snapshot rotations = meter.rotations().snapshot();
        keys.put(
                RING + "mtt_rx_token",
                CmapValue.u32(TimeUnit.NANOSECONDS.toMillis(rotations.sumNs() / Math.max(1, rotations.count()))));
        keys.put(
                RING + "avg_backlog_calc",
                CmapValue.u32(meter.token().map(OrfToken::backlogMessages).orElse(0)));
    }

    /** {@code corosync-notifyd} uses these keys to report links that fail and recover. */
    private void addLinksTo(final Map<String, CmapValue> keys, final ClusterView view) {
        final ClusterAddresses cluster = configuration.addresses();
        for (final NodeId each : cluster.addresses().keySet()) {
            final String link = "stats.knet.node" + each + ".link" + cluster.link() + ".";
            final int connected = view.membership().members().contains(each) ? 1 : 0;
            final int joins = NodeServices.of(node).journal().joins().latest().getOrDefault(each, 0);
            keys.put(link + "connected", CmapValue.u8(connected));
            keys.put(link + "up_count", CmapValue.u32(joins));
            keys.put(link + "down_count", CmapValue.u32(Math.max(0, joins - connected)));
            keys.put(link + "enabled", CmapValue.u8(1));
        }
        final LinkState state = NodeServices.of(node).journal().host().links();
        for (final LinkStatus status : state.links()) {
            final String link = "stats.knet.node" + status.peer() + ".link" + status.link() + ".";
            if (state.isRedundant()) {
                keys.put(link + "connected", CmapValue.u8(status.isConnected() ? 1 : 0));
                keys.put(link + "up_count", CmapValue.u32(status.upCount()));
                keys.put(link + "down_count", CmapValue.u32(status.downCount()));
                keys.put(link + "enabled", CmapValue.u8(1));
            }
            addFigures(keys, link, status);
        }
    }

    private static void addFigures(final Map<String, CmapValue> keys, final String link, final LinkStatus status) {
        final LinkStatus.Latency latency = status.latency();
        keys.put(link + "mtu", CmapValue.u32(status.mtuBytes()));
        keys.put(link + "latency_min", wrapped(TimeUnit.NANOSECONDS.toMicros(latency.minNs())));
        keys.put(link + "latency_ave", wrapped(TimeUnit.NANOSECONDS.toMicros(latency.meanNs())));
        keys.put(link + "latency_max", wrapped(TimeUnit.NANOSECONDS.toMicros(latency.maxNs())));
        keys.put(link + "latency_samples", CmapValue.u32(latency.samples()));
        status.traffic().forEach((kind, traffic) -> {
            final String name = kind.name().toLowerCase(Locale.ROOT);
            addTraffic(keys, link, name, traffic);
            keys.put(link + "tx_" + name + "_errors", wrapped(traffic.errors()));
            keys.put(link + "tx_" + name + "_retries", wrapped(traffic.retries()));
        });
        final LinkStatus.Traffic total = status.total();
        addTraffic(keys, link, "total", total);
        keys.put(link + "tx_total_errors", CmapValue.u64(total.errors()));
        // Corosync's name, although these are sends.
        keys.put(link + "rx_total_retries", CmapValue.u64(total.retries()));
    }

    private static void addTraffic(
            final Map<String, CmapValue> keys, final String link, final String kind, final LinkStatus.Traffic traffic) {
        keys.put(link + "tx_" + kind + "_packets", CmapValue.u64(traffic.sentPackets()));
        keys.put(link + "tx_" + kind + "_bytes", CmapValue.u64(traffic.sentBytes()));
        keys.put(link + "rx_" + kind + "_packets", CmapValue.u64(traffic.receivedPackets()));
        keys.put(link + "rx_" + kind + "_bytes", CmapValue.u64(traffic.receivedBytes()));
    }

    private static CmapValue wrapped(final long value) {
        return CmapValue.u32(value & 0xFFFF_FFFFL);
    }
}
