/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * Requests, responses and events of the service cpg. A name consists of its length u32 at offset 0 and 128 bytes at
 * offset 8: the group name in UTF-8, with a final NUL if the client counts one.
 */
public final class CpgMessages {

    public static final int JOIN = 0;
    public static final int LEAVE = 1;
    public static final int MULTICAST = 2;
    public static final int MEMBERSHIP = 3;
    public static final int LOCAL_NODE = 4;
    public static final int ITERATE = 5;
    public static final int ITERATE_NEXT = 6;
    public static final int ITERATE_END = 7;
    public static final int FINALIZE = 8;
    public static final int ZERO_COPY_ALLOCATE = 9;
    public static final int ZERO_COPY_FREE = 10;
    public static final int ZERO_COPY_MULTICAST = 11;
    public static final int PART = 12;

    /** Flag of {@link #JOIN}: the client wants an event for the current ring. */
    public static final int TELL_FIRST_RING = 1;

    /** The first and the last {@link #PART} of a message. */
    public static final int FIRST_PART = 1;

    public static final int LAST_PART = 3;

    /** What {@link #ITERATE} lists: all groups, the members of one group, or the members of all groups. */
    public static final int GROUPS = 1;

    public static final int ONE_GROUP = 2;
    public static final int ALL_GROUPS = 3;

    /** Length of the longest message that is delivered in one event. The client library sends no longer ones either. */
    public static final int MESSAGE_MAX_BYTES = Handshake.MESSAGE_MAX_BYTES - 1024;

    private static final int[] REQUEST_BYTES = {164, 156, 40, 152, 16, 156, 24, 24, 16, 152, 32, 24, 56};

    /** Ids of the responses, by id of the request. {@link #MULTICAST} has none. */
    private static final int[] RESPONSES = {0, 1, 0, 3, 7, 9, 10, 11, 12, 0, 0, 2, 18};

    private static final int NAME_OFFSET = 16;
    private static final int NAME_BYTES = 128;
    private static final int NAME_TEXT_OFFSET = 8;
    private static final int MEMBER_BYTES = 24;
    private static final int MEMBERS_MAX = 384;

    private static final Comparator<GroupMember> BY_PROCESS =
            Comparator.comparing(GroupMember::node).thenComparing(GroupMember::processId, Integer::compareUnsigned);

    private CpgMessages() {}

    /** Minimum length of a request; 0 if there is no such request. */
    public static int requestBytes(final int id) {
        return id >= 0 && id < REQUEST_BYTES.length ? REQUEST_BYTES[id] : 0;
    }

    /** The group in a request; null if the name is invalid. */
    public static String group(final ClientRequest request) {
        final int length = request.s32(NAME_OFFSET);
        if (length < 1 || length > NAME_BYTES) {
            return null;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(request.bytes(NAME_OFFSET + NAME_TEXT_OFFSET, length)))
                    .toString();
        } catch (final CharacterCodingException otherBytes) {
            return null;
        }
    }

    /** The process id in {@link #JOIN}. */
    public static int processId(final ClientRequest request) {
        return request.s32(152);
    }

    /** The flags of {@link #JOIN}. */
    public static int joinFlags(final ClientRequest request) {
        return request.s32(160);
    }

    /** The message in {@link #MULTICAST}; null if it is incomplete. */
    public static byte[] message(final ClientRequest request) {
        return request.bytes(40, Integer.toUnsignedLong(request.s32(32)));
    }

    /** The part of a message in {@link #PART}; null if it is incomplete. */
    public static byte[] part(final ClientRequest request) {
        return request.bytes(56, Integer.toUnsignedLong(request.s32(40)));
    }

    /** Length of the whole message to which a {@link #PART} belongs. */
    public static int wholeBytes(final ClientRequest request) {
        return request.s32(32);
    }

    /** Whether a {@link #PART} is the first, the last or one in between. */
    public static int partKind(final ClientRequest request) {
        return request.s32(48);
    }

    /** What {@link #ITERATE} must list. */
    public static int iterationKind(final ClientRequest request) {
        return request.s32(152);
    }

    /** The file in {@link #ZERO_COPY_ALLOCATE}. */
    public static String bufferPath(final ClientRequest request) {
        final String field = request.text(24, NAME_BYTES, NAME_BYTES);
        return field.substring(0, Math.max(0, field.indexOf(0)));
    }

    /** The buffer in {@link #ZERO_COPY_FREE}. */
    public static long freedBuffer(final ClientRequest request) {
        return request.u64(24);
    }

    /** The iterator or buffer in a request. */
    public static long handle(final ClientRequest request) {
        return request.u64(16);
    }

    /** A response without fields. */
    public static ClientMessage done(final int request, final ClientError error) {
        return ClientMessage.response(RESPONSES[request], error);
    }

    /** The id of this node. */
    public static ClientMessage localNode(final int nodeId) {
        return ClientMessage.response(RESPONSES[LOCAL_NODE], 32, ClientError.OK).s32(24, nodeId);
    }

    /** A response with an iterator. */
    public static ClientMessage iterator(final long handle) {
        return ClientMessage.response(RESPONSES[ITERATE], 32, ClientError.OK).u64(24, handle);
    }

    /** The next element of an iterator: a group, and one of its members unless {@code member} is null. */
    public static ClientMessage next(final String group, final GroupMember member) {
        final ClientMessage response =
                name(ClientMessage.response(RESPONSES[ITERATE_NEXT], 168, ClientError.OK), group);
        return member == null
                ? response
                : response.s32(160, member.node().value()).s32(164, member.processId());
    }

    /** The members of a group, as many as the client has room for. */
    public static ClientMessage membership(final List<GroupMember> members) {
        final ClientMessage response = ClientMessage.response(
                        RESPONSES[MEMBERSHIP], 32 + MEMBERS_MAX * MEMBER_BYTES, ClientError.OK)
                .s32(24, Math.min(MEMBERS_MAX, members.size()));
        members(
                response,
                32,
                members.stream().sorted(BY_PROCESS).limit(MEMBERS_MAX).toList());
        return response;
    }

    /** The event that members have joined or left. */
    public static ClientMessage changed(
            final String group,
            final List<GroupMember> members,
            final SortedMap<GroupMember, ChangeReason> joined,
            final SortedMap<GroupMember, ChangeReason> left) {
        final int count = members.size() + joined.size() + left.size();
        final ClientMessage event = name(ClientMessage.event(4, 184 + count * MEMBER_BYTES), group)
                .s32(160, members.size())
                .s32(168, joined.size())
                .s32(176, left.size());
        final int behindMembers =
                members(event, 184, members.stream().sorted(BY_PROCESS).toList());
        reasons(event, reasons(event, behindMembers, left), joined);
        return event;
    }

    private static int members(final ClientMessage message, final int start, final Collection<GroupMember> members) {
        int at = start;
        for (final GroupMember member : members) {
            message.s32(at, member.node().value()).s32(at + 8, member.processId());
            at += MEMBER_BYTES;
        }
        return at;
    }

    private static int reasons(
            final ClientMessage message, final int start, final SortedMap<GroupMember, ChangeReason> changes) {
        int at = members(message, start, changes.keySet());
        int reasonAt = start + 16;
        for (final ChangeReason reason : changes.values()) {
            message.s32(reasonAt, reason.number());
            reasonAt += MEMBER_BYTES;
        }
        return at;
    }

    /** The beginning of the event that a message was delivered; its {@code length} bytes follow. */
    public static ClientMessage delivered(final String group, final GroupMember sender, final int length) {
        return name(ClientMessage.event(5, 184), group)
                .followedBy(length)
                .s32(160, length)
                .s32(168, sender.node().value())
                .s32(176, sender.processId());
    }

    /**
     * The beginning of the event that a part of a message was delivered, because the message is too long for one event.
     */
    public static ClientMessage partDelivered(
            final String group, final GroupMember sender, final int wholeBytes, final int from, final int partBytes) {
        final boolean isLast = from + partBytes == wholeBytes;
        final int kind = from == 0 ? FIRST_PART : 2;
        return name(ClientMessage.event(17, 200), group)
                .followedBy(partBytes)
                .s32(160, wholeBytes)
                .s32(168, partBytes)
                .s32(176, sender.node().value())
                .s32(184, sender.processId())
                .s32(192, isLast ? LAST_PART : kind);
    }

    /** The event that the ring under all groups has changed. */
    public static ClientMessage ring(final RingId ring, final NodeSet members) {
        final ClientMessage event = QuorumMessages.ring(
                        ClientMessage.event(13, 48 + Integer.BYTES * members.size()), 24, ring)
                .s32(40, members.size());
        QuorumMessages.nodes(event, 44, members);
        return event;
    }

    private static ClientMessage name(final ClientMessage message, final String group) {
        final byte[] bytes = group.getBytes(StandardCharsets.UTF_8);
        return message.s32(24, bytes.length).bytes(24 + NAME_TEXT_OFFSET, bytes);
    }
}
