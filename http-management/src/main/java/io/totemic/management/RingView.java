/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.ClusterView;
import io.totemic.management.live.RateSample;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.OrfToken;
import io.totemic.settings.RingTimers;
import java.util.List;
import java.util.Optional;

/**
 * Body of {@code GET /cluster/ring}: the ring as the protocol sees it.
 *
 * @param node the node that answers
 * @param state OPERATIONAL, GATHER, COMMIT or RECOVERY
 * @param ringId id of the last installed ring; null before the first
 * @param members its members, in the order in which the token visits them
 * @param token the last token that this node has accepted; null before the first
 * @param rates what happened in the last second; null in the first seconds
 * @param timers the timeouts in force; omitted if the node does not tell them
 */
@JsonPropertyOrder({"node", "state", "ringId", "members", "token", "rates", "timers"})
public record RingView(
        long node,
        String state,
        String ringId,
        List<Long> members,
        Token token,
        RateSample rates,
        @JsonInclude(JsonInclude.Include.NON_NULL) Timers timers) {

    /**
     * A token.
     *
     * @param seq number of the last message on the ring, modulo 2^32
     * @param aru number up to which all members have all messages, modulo 2^32
     * @param aruNode the node that holds aru back; 0 if there is none
     * @param backlogMessages messages that wait at all members
     * @param sentMessages messages that were sent in the last rotation
     * @param requestedMessages messages that some member misses
     */
    @JsonPropertyOrder({"seq", "aru", "aruNode", "backlogMessages", "sentMessages", "requestedMessages"})
    public record Token(
            long seq, long aru, long aruNode, int backlogMessages, int sentMessages, int requestedMessages) {

        static Token of(final OrfToken token) {
            return new Token(
                    Integer.toUnsignedLong(token.seq()),
                    Integer.toUnsignedLong(token.aru()),
                    Integer.toUnsignedLong(token.aruAddress()),
                    token.backlogMessages(),
                    token.fccMessages(),
                    token.retransmitRequestCount());
        }
    }

    /** The timeouts of section totem with which the node now runs, in ms. */
    @JsonPropertyOrder({"tokenMs", "tokenRetransmitMs", "holdMs", "joinMs", "consensusMs", "mergeMs"})
    public record Timers(
            long tokenMs, long tokenRetransmitMs, long holdMs, long joinMs, long consensusMs, long mergeMs) {

        static Timers of(final RingTimers timers) {
            return new Timers(
                    timers.tokenMs(),
                    timers.tokenRetransmitMs(),
                    timers.holdMs(),
                    timers.joinMs(),
                    timers.consensusMs(),
                    timers.mergeMs());
        }
    }

    static RingView of(
            final ClusterView view,
            final Optional<OrfToken> token,
            final RateSample rates,
            final Optional<RingTimers> timers) {
        final boolean hasRing = !view.membership().members().isEmpty();
        return new RingView(
                view.self().nodeId().unsigned(),
                view.membership().state().name(),
                hasRing ? view.membership().installedRingId().toString() : null,
                numbers(view.membership().members()),
                token.map(Token::of).orElse(null),
                rates,
                timers.map(Timers::of).orElse(null));
    }

    static List<Long> numbers(final NodeSet nodes) {
        return nodes.asList().stream().map(NodeId::unsigned).toList();
    }
}
