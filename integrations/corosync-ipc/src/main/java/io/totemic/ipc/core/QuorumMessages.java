/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;

/**
 * Requests, responses and events of the service quorum. Clients of model 0 and of model 1 receive the same information
 * in different events.
 */
public final class QuorumMessages {

    public static final int GET_QUORATE = 0;
    public static final int TRACK = 1;
    public static final int UNTRACK = 2;
    public static final int GET_TYPE = 3;
    public static final int GET_TYPE_AND_CHOOSE_MODEL = 4;

    /** Flag of {@link #TRACK}: report the current state. */
    public static final int CURRENT = 1;

    /** Flag of {@link #TRACK}: report the current state and all changes. */
    public static final int CHANGES = 2;

    /** Flag of {@link #TRACK}: report all changes. */
    public static final int CHANGES_ONLY = 4;

    private static final int[] REQUEST_BYTES = {16, 20, 16, 16, 20};

    /** Ids of the responses, by id of the request. */
    private static final int[] RESPONSES = {0, 1, 2, 4, 5};

    private QuorumMessages() {}

    /** Minimum length of a request; 0 if there is no such request. */
    public static int requestBytes(final int id) {
        return id >= 0 && id < REQUEST_BYTES.length ? REQUEST_BYTES[id] : 0;
    }

    /** A response without fields. */
    public static ClientMessage done(final int request, final ClientError error) {
        return ClientMessage.response(RESPONSES[request], error);
    }

    /** A response with a number: whether the node is quorate, or whether there is a provider. */
    public static ClientMessage number(final int request, final int number) {
        return ClientMessage.response(RESPONSES[request], 32, ClientError.OK).s32(24, number);
    }

    /** The event for model 0: whether the node is quorate, its ring and the members. */
    public static ClientMessage quorum(final boolean isQuorate, final RingId ring, final NodeSet members) {
        final ClientMessage event = ClientMessage.event(3, 48 + Integer.BYTES * members.size())
                .s32(24, isQuorate ? 1 : 0)
                .u64(32, ring.seq())
                .s32(40, members.size());
        nodes(event, 44, members);
        return event;
    }

    /** The same event for model 1. */
    public static ClientMessage quorumWithRing(final boolean isQuorate, final RingId ring, final NodeSet members) {
        final ClientMessage event = ring(ClientMessage.event(6, 56 + Integer.BYTES * members.size()), 32, ring)
                .s32(24, isQuorate ? 1 : 0)
                .s32(48, members.size());
        nodes(event, 52, members);
        return event;
    }

    /** The event for model 1 that nodes have joined or left. */
    public static ClientMessage members(
            final RingId ring, final NodeSet members, final NodeSet joined, final NodeSet left) {
        final int count = members.size() + joined.size() + left.size();
        final ClientMessage event = ring(ClientMessage.event(7, 64 + Integer.BYTES * count), 24, ring)
                .s32(40, members.size())
                .s32(48, joined.size())
                .s32(56, left.size());
        nodes(event, nodes(event, nodes(event, 60, members), joined), left);
        return event;
    }

    static ClientMessage ring(final ClientMessage message, final int at, final RingId ring) {
        return message.s32(at, ring.representative().value()).u64(at + 8, ring.seq());
    }

    static int nodes(final ClientMessage message, final int start, final NodeSet nodes) {
        int at = start;
        for (final NodeId node : nodes) {
            message.s32(at, node.value());
            at += Integer.BYTES;
        }
        return at;
    }
}
