/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumStatus.Flag;
import io.totemic.protocol.QuorumStatus.Mode;
import io.totemic.protocol.QuorumStatus.Node;
import io.totemic.protocol.RingId;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Requests, responses and events of the service votequorum. */
public final class VotequorumMessages {

    public static final int GET_INFO = 0;
    public static final int SET_EXPECTED = 1;
    public static final int SET_VOTES = 2;
    public static final int TRACK = 3;
    public static final int UNTRACK = 4;

    private static final int[] REQUEST_BYTES = {20, 20, 24, 28, 16, 271, 271, 526, 296, 276};

    private static final Map<Mode, Integer> MODES = Map.of(
            Mode.TWO_NODE, 1,
            Mode.WAIT_FOR_ALL, 4,
            Mode.LAST_MAN_STANDING, 8,
            Mode.AUTO_TIE_BREAKER, 16,
            Mode.ALLOW_DOWNSCALE, 32);
    private static final int QUORATE = 2;
    private static final Map<Flag, Integer> DEVICE_FLAGS = Map.of(
            Flag.DEVICE_REGISTERED, 64,
            Flag.DEVICE_ALIVE, 128,
            Flag.DEVICE_CAST_VOTE, 256,
            Flag.DEVICE_MASTER_WINS, 512);

    private VotequorumMessages() {}

    /** Minimum length of a request; 0 if there is no such request. */
    public static int requestBytes(final int id) {
        return id >= 0 && id < REQUEST_BYTES.length ? REQUEST_BYTES[id] : 0;
    }

    /** A response without fields. */
    public static ClientMessage done(final ClientError error) {
        return ClientMessage.response(0, error);
    }

    /** The response with the votes and flags of {@code node}. */
    public static ClientMessage info(final QuorumStatus status, final Node node) {
        final PresentVotes votes = PresentVotes.of(status, node);
        int flags = status.verdict().isQuorate() ? QUORATE : 0;
        for (final Mode mode : status.modes()) {
            flags |= MODES.getOrDefault(mode, 0);
        }
        for (final Flag flag : node.flags()) {
            flags |= DEVICE_FLAGS.getOrDefault(flag, 0);
        }
        return ClientMessage.response(1, 320, ClientError.OK)
                .s32(24, node.node().value())
                .s32(28, node.state().number())
                .s32(32, node.votes())
                .s32(36, node.expectedVotes())
                .s32(40, votes.highestExpected())
                .s32(44, votes.total())
                .s32(48, status.verdict().quorum())
                .s32(52, flags)
                .s32(56, status.device().votes())
                .bytes(60, status.device().name().getBytes(StandardCharsets.US_ASCII));
    }

    /** The event with the quorum decision and the state of all known nodes. */
    public static ClientMessage quorum(final long context, final QuorumStatus status) {
        // A registered device is the last entry, which is all zeros.
        final int entries = status.nodes().size() + (status.device().name().isEmpty() ? 0 : 1);
        final ClientMessage event = ClientMessage.event(3, 48 + 2 * Integer.BYTES * entries)
                .s32(24, status.verdict().isQuorate() ? 1 : 0)
                .u64(32, context)
                .s32(40, entries);
        int at = 48;
        for (final Node node : status.nodes()) {
            event.s32(at, node.node().value()).s32(at + 4, node.state().number());
            at += 2 * Integer.BYTES;
        }
        return event;
    }

    /** The event that the number of expected votes has changed. */
    public static ClientMessage expectedVotes(final long context, final int votes) {
        return ClientMessage.event(4, 40).u64(24, context).s32(32, votes);
    }

    /** The event with the members of a ring. */
    public static ClientMessage members(final long context, final RingId ring, final NodeSet members) {
        final ClientMessage event = QuorumMessages.ring(
                        ClientMessage.event(5, 56 + Integer.BYTES * members.size()), 32, ring)
                .u64(24, context)
                .s32(48, members.size());
        QuorumMessages.nodes(event, 56, members);
        return event;
    }

    /** The node with that id, where 0 stands for {@code self}; null if no such node was ever seen. */
    public static Node find(final QuorumStatus status, final int nodeId, final NodeId self) {
        final int wanted = nodeId == 0 ? self.value() : nodeId;
        return status.nodes().stream()
                .filter(each -> each.node().value() == wanted)
                .findFirst()
                .orElse(null);
    }
}
