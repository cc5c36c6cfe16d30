/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.OrfToken;

/**
 * Detects that this node has failed to receive: the aru of the ring has not moved for {@code fail_recv_const} visits
 * and the token timeout, and this node is the one that keeps it low.
 */
final class AruWatch {

    private TotemSettings settings;
    private int lastAru;
    private int stuckVisits;
    private long stuckSinceNs;

    AruWatch(final TotemSettings settings, final long nowNs) {
        this.settings = settings;
        stuckSinceNs = nowNs;
    }

    /** Changes when this node has failed to receive. */
    void change(final TotemSettings next) {
        settings = next;
    }

    /**
     * Records a visit; returns whether this node has failed to receive.
     *
     * @param arrivedAru aru of the token as it arrived
     * @param aru aru as this node leaves it
     * @param aruAddress the node that keeps the aru low, 0 if none does
     */
    boolean hasFailedToReceive(final int arrivedAru, final int aru, final int aruAddress, final long nowNs) {
        if (aru == lastAru && aruAddress != 0) {
            stuckVisits++;
        } else {
            stuckVisits = 0;
            stuckSinceNs = nowNs;
        }
        lastAru = arrivedAru;
        return stuckVisits > settings.loss().failRecvConst()
                && nowNs - stuckSinceNs >= settings.timers().tokenNs()
                && aruAddress == settings.self().value();
    }

    /** Whether this node has lowered the aru of the token, or none has. */
    static boolean mayRaise(final OrfToken token, final int self) {
        return token.aruAddress() == self || token.aruAddress() == 0;
    }

    /**
     * The aru rule: any node may lower the aru; only the node that lowered it may raise it, or any node if none did.
     */
    static void write(
            final OrfToken.Draft draft, final OrfToken token, final int self, final int myAru, final int seq) {
        if (mayRaise(token, self) || myAru - token.aru() < 0) {
            draft.aru(myAru, myAru == seq ? 0 : self);
        }
    }
}
