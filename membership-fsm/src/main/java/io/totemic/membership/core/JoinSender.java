/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.message.Join;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/** Sends the JOINs of one node, and decides when they are sent. */
final class JoinSender {

    private final Deadlines<MembershipDeadline> deadlines;
    private final LongUnaryOperator random;
    private MembershipSettings settings;
    private Join last;
    private long pauseNs;
    private long quietUntilNs = Long.MIN_VALUE;

    JoinSender(
            final MembershipSettings settings,
            final Deadlines<MembershipDeadline> deadlines,
            final LongUnaryOperator random) {
        this.settings = settings;
        this.deadlines = deadlines;
        this.random = random;
    }

    /** Applies new settings from the next JOIN on. */
    void configure(final MembershipSettings changed) {
        settings = changed;
    }

    /** A new state was entered: the next pause is the shortest. */
    void begin() {
        pauseNs = settings.joinNs();
    }

    /** Sends no new JOIN until the other nodes have had time to send theirs twice. */
    void holdBack(final long nowNs) {
        if (nowNs >= quietUntilNs) {
            quietUntilNs = nowNs + Math.min(2 * settings.joinNs(), settings.joinPauseMaxNs());
        }
    }

    /** Sends a JOIN, after a random delay if {@code send_join} is set. */
    void send(final Supplier<Join> join, final long nowNs, final Effects<MembershipEffect> out) {
        if (nowNs < quietUntilNs) {
            deadlines.set(MembershipDeadline.SEND_JOIN, quietUntilNs);
        } else if (settings.sendJoinNs() == 0) {
            sendNow(join.get(), nowNs, out);
        } else {
            deadlines.set(MembershipDeadline.SEND_JOIN, nowNs + random.applyAsLong(settings.sendJoinNs()));
        }
    }

    void sendNow(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        last = join;
        repeat(nowNs, out);
    }

    /**
     * Repeats the last JOIN unchanged. This is also necessary in COMMIT: a member that missed it does not accept the
     * commit token before it receives the JOIN.
     */
    void repeat(final long nowNs, final Effects<MembershipEffect> out) {
        repeatLater(nowNs);
        pauseNs = Math.min(2 * pauseNs, settings.joinPauseMaxNs());
        out.add(new MembershipEffect.SendJoin(last));
    }

    /** Repeats the last JOIN after the current pause. */
    void repeatLater(final long nowNs) {
        deadlines.set(MembershipDeadline.JOIN, nowNs + pauseNs);
    }
}
