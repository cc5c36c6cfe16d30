/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;

/**
 * A state of the protocol: holds the data that exists only in this state and has a method for each input. An input
 * whose method is not overridden is dropped.
 */
abstract sealed class MembershipState permits Operational, Gather, Commit, Recovery {

    final RingFormation fsm;

    MembershipState(final RingFormation fsm) {
        this.fsm = fsm;
    }

    abstract StateName name();

    void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {}

    void onForeignMessage(final NodeId from, final long nowNs, final Effects<MembershipEffect> out) {}

    void onMergeDetect(final NodeId from, final long nowNs, final Effects<MembershipEffect> out) {}

    void onHearingOfMember(final long nowNs, final Effects<MembershipEffect> out) {}

    void onCommitToken(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {}

    void onTokenLost(final long nowNs, final Effects<MembershipEffect> out) {}

    void onFailedToReceive(final long nowNs, final Effects<MembershipEffect> out) {}

    void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {}

    void onSealReport(final SealReport report, final long nowNs, final Effects<MembershipEffect> out) {}

    void onRingSeqPersisted(final long nowNs, final Effects<MembershipEffect> out) {}

    void onFirstToken() {}

    void onRecoveryComplete(final long nowNs, final Effects<MembershipEffect> out) {}

    void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {}
}
