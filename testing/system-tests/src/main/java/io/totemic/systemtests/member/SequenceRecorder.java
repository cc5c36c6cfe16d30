/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Histograms;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.HdrHistogram.Histogram;

/**
 * Hashes what is delivered between two changes of the ring, and checks that the numbers of each sender have neither
 * gaps nor repetitions. One thread calls everything.
 */
final class SequenceRecorder implements MemberListener {

    private final Consumer<String> parent;
    private final int self;
    private final AtomicLong ownDelivered;
    private final CRC32C checksum = new CRC32C();
    private final Map<Integer, LastOf> senders = new TreeMap<>();
    private final OrderHash hash = new OrderHash();
    private Histogram latencies;
    private long measuringSinceNs;
    private RingId ringId;
    private String ring = "";
    private long messages;
    private long faults;

    /** The last message of a sender. */
    private static final class LastOf {
        /** Whether the next message must have the next number. */
        private boolean isFollowed;

        private long life;
        private long number;
    }

    /** For node {@code self}; sets {@code ownDelivered} to the number of its own last message that was delivered. */
    SequenceRecorder(final int self, final AtomicLong ownDelivered) {
        this(Child::report, self, ownDelivered);
    }

    /** Reports to {@code parent}. */
    SequenceRecorder(final Consumer<String> parent, final int self, final AtomicLong ownDelivered) {
        this.parent = parent;
        this.self = self;
        this.ownDelivered = ownDelivered;
    }

    @Override
    public void onEvents(final List<MemberEvent> events) {
        final long nowNs = System.nanoTime();
        for (final MemberEvent event : events) {
            if (event instanceof MemberEvent.Delivered delivered) {
                onDelivered(delivered, nowNs);
            } else if (event instanceof MemberEvent.ConfigurationChanged changed) {
                onChanged(changed);
            }
        }
    }

    /** Measures from now on. */
    void measure() {
        latencies = Histograms.create();
        measuringSinceNs = System.nanoTime();
        parent.accept("MEASURING");
    }

    /** Reports messages, ns, and latencies since {@link #measure}. */
    void endMeasure() {
        parent.accept("MEASURED " + latencies.getTotalCount() + " " + (System.nanoTime() - measuringSinceNs) + " "
                + Histograms.word(latencies));
        latencies = null;
    }

    /** Reports the hash since the last change of the ring, and the last message of each sender. */
    void report() {
        parent.accept("SEQUENCE " + messages + " " + hash);
        parent.accept("DELIVERED " + faults + " "
                + senders.entrySet().stream()
                        .map(sender -> sender.getKey() + ":" + sender.getValue().life + ":" + sender.getValue().number)
                        .collect(Collectors.joining(",")));
    }

    private void onDelivered(final MemberEvent.Delivered delivered, final long nowNs) {
        final ByteBuffer payload = ByteBuffer.wrap(delivered.payload());
        final long life = payload.getLong();
        final long number = payload.getLong();
        final long dueNs = payload.getLong();
        if (life == SequenceWriter.UNCHECKED) {
            return;
        }
        if (life == SequenceWriter.SINGLE) {
            parent.accept("ONE " + (System.nanoTime() - dueNs));
            return;
        }
        final int node = (int) delivered.sender().node().unsigned();
        checksum.reset();
        checksum.update(delivered.payload());
        hash.mix(((long) node << Integer.SIZE) | (delivered.position().seq() & 0xFFFF_FFFFL));
        hash.mix(checksum.getValue());
        messages++;
        final LastOf last = senders.computeIfAbsent(node, _ -> new LastOf());
        if (last.isFollowed && last.life == life && last.number + 1 != number) {
            faults++;
            parent.accept("FAULT " + node + " " + last.number + " " + number + " "
                    + delivered.position().ringId());
        }
        last.isFollowed = true;
        last.life = life;
        last.number = number;
        if (latencies != null) {
            Histograms.record(latencies, nowNs - dueNs);
        }
        if (node == self && life == SequenceWriter.LIFE) {
            ownDelivered.lazySet(number);
        }
    }

    private void onChanged(final MemberEvent.ConfigurationChanged changed) {
        final GroupConfiguration configuration = changed.configuration();
        // The first change is our own join.
        if (configuration.isRegular() && ringId != null && !ringId.equals(configuration.ringId())) {
            onRingChanged(configuration);
        }
        ringId = configuration.ringId();
        if (!changed.joined().isEmpty() || !changed.left().isEmpty()) {
            parent.accept("GROUP " + changed.members().size());
        }
    }

    private void onRingChanged(final GroupConfiguration next) {
        // Of the ring on which we joined we have seen only the end.
        if (!ring.isEmpty()) {
            // Nodes may get from one ring to the same next one by way of different ones, of which groups hear nothing.
            final String companions = next.transitionalSet().asList().stream()
                    .map(NodeId::toString)
                    .collect(Collectors.joining(","));
            parent.accept("SEGMENT " + ring + " " + next.ringId() + "/" + companions + " " + messages + " " + hash);
        }
        // A sender that was on another ring may have sent messages there, which are not for us.
        senders.forEach(
                (node, last) -> last.isFollowed &= next.transitionalSet().contains(NodeId.of(node)));
        hash.reset();
        ring = next.ringId().toString();
        messages = 0;
    }
}
