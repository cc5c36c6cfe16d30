/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.List;
import java.util.SortedMap;

/** What a service receives, as one ordered stream: the same at all nodes that go through the same configurations. */
public sealed interface ServiceEvent extends ProtocolMessage {

    /** The node has entered GATHER: nothing is delivered until the next configuration. */
    record DeliverySuspended() implements ServiceEvent {}

    /** A configuration is in force. After a regular one the service contributes to its synchronisation. */
    record ConfigurationChanged(Configuration configuration) implements ServiceEvent {}

    /**
     * The contributions of all members of {@code configuration} have been delivered; messages follow.
     *
     * @param transitionalSet members that were in every configuration together with this node since the last
     *     synchronisation: the same messages were delivered to them and here
     * @param contributions what this service contributed, by member
     * @param verdict the quorum decision; {@code null} for votequorum itself
     */
    record Synchronised(
            RegularConfiguration configuration,
            NodeSet transitionalSet,
            SortedMap<NodeId, byte[]> contributions,
            QuorumVerdict verdict)
            implements ServiceEvent {}

    /** The quorum decision changes at this place in the order; not sent to votequorum. */
    record VerdictChanged(QuorumVerdict verdict) implements ServiceEvent {}

    /** Messages of this service, in order. */
    record MessagesDelivered(List<DeliveredMessage> messages) implements ServiceEvent {}

    /** The frame with this seq is missing. Nodes that did not come along may have delivered it. Sent only to groups. */
    record GapReached(RingId ringId, int seq) implements ServiceEvent {}

    /** {@code bytes} of this service's messages have left the send queue. */
    record CreditReturned(long bytes) implements ServiceEvent {}
}
