/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.membership.core.MembershipInput;
import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.totem.core.MessageCount;
import io.totemic.totem.link.FrameCounts;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Measures the ring as its node sees it: rotations of the token, messages, pauses, new rings.
 *
 * <p>The ring loop writes here without locks or fences, once for each token and frame. Any thread reads,
 * with a short delay.
 */
public final class RingMeter {

    /** The counters; all of them only grow. */
    public enum Counter {
        /** Messages of this node that were put in order. */
        SENT_MESSAGES,
        /** Bytes of the frames with these messages. */
        SENT_BYTES,
        /** Messages of all nodes that were delivered here. */
        DELIVERED_MESSAGES,
        /** Bytes of the frames with these messages. */
        DELIVERED_BYTES,
        /** Time in ns in which the ring loop should have run but did not. */
        PAUSED_NS,
        /** How much of that was garbage collection. */
        PAUSED_FOR_GC_NS,
        /** Data frames that this node has numbered. */
        SENT_FRAMES,
        /** How often COMMIT was entered. */
        COMMITS,
        /** How often RECOVERY was entered. */
        RECOVERIES,
        /** Tokens that were lost in OPERATIONAL. */
        LOST_IN_OPERATIONAL,
        /** Commit tokens that did not come in GATHER. */
        LOST_IN_GATHER,
        /** Tokens that were lost in COMMIT. */
        LOST_IN_COMMIT,
        /** Tokens that were lost in RECOVERY. */
        LOST_IN_RECOVERY,
        /** How often the time for a consensus ran out. */
        CONSENSUS_TIMEOUTS
    }

    private final LongSupplier nowNs;
    private final Map<Counter, AtomicLong> counters = new EnumMap<>(Counter.class);
    private final Map<MembershipInput, AtomicLong> ringsByCause = new EnumMap<>(MembershipInput.class);
    private final Durations rotations = new Durations();
    private final Durations spreads = new Durations();
    private final AtomicReference<OrfToken> token = new AtomicReference<>();

    private final AtomicLong tokenAtNs = new AtomicLong();
    private final AtomicLong gathersInARow = new AtomicLong();
    private volatile FrameCounts frames = new FrameCounts();

    // Only the ring loop uses these.
    private RingId watchedRing;
    private int watchedSeq;
    private long watchedSinceNs;

    RingMeter() {
        this(System::nanoTime);
    }

    RingMeter(final LongSupplier nowNs) {
        this.nowNs = nowNs;
        for (final Counter counter : Counter.values()) {
            counters.put(counter, new AtomicLong());
        }
        for (final MembershipInput cause : MembershipInput.values()) {
            ringsByCause.put(cause, new AtomicLong());
        }
    }

    /** Value of one counter. */
    public long get(final Counter counter) {
        return counters.get(counter).getOpaque();
    }

    /** How long the token took from one visit of this node to the next. */
    public Durations rotations() {
        return rotations;
    }

    /**
     * How long it took from the sending of a message until this node knew that all members had it: a sample, one
     * message at a time.
     */
    public Durations spreads() {
        return spreads;
    }

    /** The last token that this node has accepted; empty before the first. */
    public Optional<OrfToken> token() {
        return Optional.ofNullable(token.getAcquire());
    }

    /** Number of new rings for each cause that has ended one, such as {@code token-lost}. */
    public SortedMap<String, Long> ringsByCause() {
        final TreeMap<String, Long> counts = new TreeMap<>();
        ringsByCause.forEach((cause, count) -> {
            if (count.getOpaque() > 0) {
                counts.put(cause.name().toLowerCase(Locale.ROOT).replace('_', '-'), count.getOpaque());
            }
        });
        return counts;
    }

    /** Time since the last token; 0 before the first. */
    public long sinceTokenNs() {
        if (token.getAcquire() == null) {
            return 0;
        }
        final long atNs = tokenAtNs.getOpaque();
        return nowNs.getAsLong() - atNs;
    }

    /** How often GATHER was entered since the last ring was formed. */
    public long gathersInARow() {
        return gathersInARow.get();
    }

    /** Tokens and control frames by kind. */
    public FrameCounts frames() {
        return frames;
    }

    /** Takes these from the links of the node. */
    public void readFramesFrom(final FrameCounts counts) {
        frames = counts;
    }

    void stepped(final MembershipStep step) {
        switch (step.outcome()) {
            case GATHER -> gathered(step);
            case COMMIT -> add(Counter.COMMITS, 1);
            case RECOVERY -> add(Counter.RECOVERIES, 1);
            case OPERATIONAL -> gathersInARow.set(0);
            default -> {}
        }
    }

    private void gathered(final MembershipStep step) {
        gathersInARow.incrementAndGet();
        switch (step.input()) {
            case CONSENSUS_DEADLINE -> add(Counter.CONSENSUS_TIMEOUTS, 1);
            case TOKEN_LOST, GATHER_TOKEN_DEADLINE, COMMIT_TOKEN_DEADLINE -> add(lostIn(step.before()), 1);
            default -> {}
        }
    }

    private static Counter lostIn(final StateName state) {
        return switch (state) {
            case OPERATIONAL -> Counter.LOST_IN_OPERATIONAL;
            case GATHER -> Counter.LOST_IN_GATHER;
            case COMMIT -> Counter.LOST_IN_COMMIT;
            case RECOVERY -> Counter.LOST_IN_RECOVERY;
        };
    }

    void tokenAccepted(final OrfToken next) {
        final long atNs = nowNs.getAsLong();
        final OrfToken last = token.getPlain();
        if (last != null && last.ringId().equals(next.ringId())) {
            rotations.record(atNs - tokenAtNs.getPlain());
        }
        if (watchedRing != null && !SequenceNumbers.isAfter(watchedSeq, next.aru())) {
            if (watchedRing.equals(next.ringId())) {
                spreads.record(atNs - watchedSinceNs);
            }
            watchedRing = null;
        }
        tokenAtNs.setOpaque(atNs);
        token.setRelease(next);
    }

    void originated(final RegularMessage frame) {
        add(Counter.SENT_FRAMES, 1);
        if (frame.isEncapsulated()) {
            return;
        }
        if (!MessageCount.isFromSequencer(frame)) {
            add(Counter.SENT_MESSAGES, MessageCount.endingIn(frame));
            add(Counter.SENT_BYTES, frame.payload().length);
        }
        if (watchedRing == null) {
            watchedRing = frame.ringId();
            watchedSeq = frame.seq();
            watchedSinceNs = nowNs.getAsLong();
        }
    }

    void delivered(final RegularMessage frame, final NodeId self) {
        if (MessageCount.isFromSequencer(frame)) {
            final MessageCount.Share own = MessageCount.shareOf(self, frame);
            add(Counter.SENT_MESSAGES, own.messages());
            add(Counter.SENT_BYTES, own.bytes());
        }
        add(Counter.DELIVERED_MESSAGES, MessageCount.endingIn(frame));
        add(Counter.DELIVERED_BYTES, frame.payload().length);
    }

    void paused(final long lengthNs, final long gcNs) {
        add(Counter.PAUSED_NS, lengthNs);
        add(Counter.PAUSED_FOR_GC_NS, gcNs);
    }

    void ringChanged(final MembershipInput cause) {
        final AtomicLong count = ringsByCause.get(cause);
        count.setOpaque(count.getPlain() + 1);
        watchedRing = null;
    }

    private void add(final Counter counter, final long more) {
        final AtomicLong value = counters.get(counter);
        value.setOpaque(value.getPlain() + more);
    }
}
