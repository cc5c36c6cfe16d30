/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.config.ClusterConfig;
import io.totemic.membership.core.MembershipSettings;
import io.totemic.protocol.Level;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.settings.NodeSettings;
import io.totemic.totem.core.FlowLimits;
import io.totemic.totem.core.TotemSettings;

/** Copies of settings with changes that only the simulator makes. */
final class ChangedSettings {

    private ChangedSettings() {}

    /** Sequence numbers begin behind this one, and a ring ends before they wrap. */
    static NodeSettings beginningBehind(final NodeSettings node, final int initialSeq) {
        return numbered(node, initialSeq, false);
    }

    /** Sequence numbers begin behind this one, and wrap. */
    static NodeSettings wrappingBehind(final NodeSettings node, final int initialSeq) {
        return numbered(node, initialSeq, initialSeq != 0);
    }

    private static NodeSettings numbered(final NodeSettings node, final int initialSeq, final boolean mayWrap) {
        final TotemSettings totem = node.totem();
        return copy(
                node,
                node.membership(),
                new TotemSettings(totem.self(), totem.timers(), totem.flow(), totem.loss(), initialSeq, mayWrap),
                node.quorum());
    }

    /** The settings of a process that reads this file. Unlike a reload, a start can change the length of frames. */
    static NodeSettings startedWith(final NodeSettings node, final ClusterConfig file) {
        final NodeSettings changed = node.changedTo(file);
        final TotemSettings totem = changed.totem();
        final FlowLimits flow = NodeSettings.of(file, totem.self(), SimulatedConfig.frameBytes(file))
                .totem()
                .flow();
        return flow.maxPayloadBytes() == totem.flow().maxPayloadBytes()
                ? changed
                : copy(
                        changed,
                        changed.membership(),
                        new TotemSettings(
                                totem.self(), totem.timers(), flow, totem.loss(), totem.initialSeq(), totem.mayWrap()),
                        changed.quorum());
    }

    static NodeSettings with(final NodeSettings node, final Level level) {
        return copy(node, node.membership().with(level), node.totem(), node.quorum());
    }

    static NodeSettings with(final NodeSettings node, final VoteQuorumSettings quorum) {
        return copy(node, node.membership(), node.totem(), quorum);
    }

    private static NodeSettings copy(
            final NodeSettings node,
            final MembershipSettings membership,
            final TotemSettings totem,
            final VoteQuorumSettings quorum) {
        return new NodeSettings(
                node.self(),
                node.configured(),
                node.clusterId(),
                node.protection(),
                membership,
                totem,
                quorum,
                node.groups(),
                node.isFenced(),
                node.links(),
                node.silenceNs(),
                node.clientLeaseNs());
    }
}
