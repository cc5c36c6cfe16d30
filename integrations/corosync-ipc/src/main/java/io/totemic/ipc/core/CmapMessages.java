/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapRefusal;
import io.totemic.cmap.core.CmapType;
import io.totemic.cmap.core.CmapValue;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Requests, responses and events of the service cmap. A name consists of its length u16 at offset 0 and 256 bytes at
 * offset 8.
 */
public final class CmapMessages {

    public static final int SET = 0;
    public static final int DELETE = 1;
    public static final int GET = 2;
    public static final int ADJUST = 3;
    public static final int ITERATE = 4;
    public static final int ITERATE_NEXT = 5;
    public static final int ITERATE_END = 6;
    public static final int TRACK = 7;
    public static final int UNTRACK = 8;
    public static final int SELECT_MAP = 9;

    private static final int[] REQUEST_BYTES = {296, 280, 288, 288, 280, 24, 24, 296, 24, 24};

    private static final int NAME_OFFSET = 16;
    private static final int NAME_BYTES = 256;
    private static final int NAME_TEXT_OFFSET = 8;
    private static final int BEHIND_NAME_OFFSET = 280;
    private static final int NOTIFY = 9;
    private static final int MAP_SELECTED = 10;

    private CmapMessages() {}

    /** Minimum length of a request; 0 if there is no such request. */
    public static int requestBytes(final int id) {
        return id >= 0 && id < REQUEST_BYTES.length ? REQUEST_BYTES[id] : 0;
    }

    /** The key or prefix in a request; null if it is invalid. */
    public static String key(final ClientRequest request) {
        return request.text(NAME_OFFSET + NAME_TEXT_OFFSET, request.s32(NAME_OFFSET) & 0xFFFF, NAME_BYTES);
    }

    /** The value in {@link #SET}; null if it is invalid. */
    public static CmapValue value(final ClientRequest request) {
        final CmapType type = CmapType.of(request.u8(288));
        final byte[] bytes = request.bytes(296, request.u64(BEHIND_NAME_OFFSET));
        return type == null || bytes == null ? null : CmapValue.of(type, bytes);
    }

    /** Length of the longest value that the client has room for in {@link #GET}. */
    public static long capacityBytes(final ClientRequest request) {
        return request.u64(BEHIND_NAME_OFFSET);
    }

    /** The step in {@link #ADJUST}, or the flags in {@link #TRACK}. */
    public static int number(final ClientRequest request) {
        return request.s32(BEHIND_NAME_OFFSET);
    }

    /** The client's own identifier of its tracker, in {@link #TRACK}. */
    public static long instance(final ClientRequest request) {
        return request.u64(288);
    }

    /** The iterator or tracker in a request, or the map in {@link #SELECT_MAP}. */
    public static long handle(final ClientRequest request) {
        return request.u64(NAME_OFFSET);
    }

    /** A response without fields. */
    public static ClientMessage done(final int request, final ClientError error) {
        return ClientMessage.response(request == SELECT_MAP ? MAP_SELECTED : request, error);
    }

    /** A response with an iterator, a tracker, or the client's own identifier of its tracker. */
    public static ClientMessage handle(final int request, final long handle) {
        return ClientMessage.response(request, 32, ClientError.OK).u64(24, handle);
    }

    /**
     * The response to {@link #GET} for a client that has room for {@code capacityBytes}. If that is 0, the response
     * contains only the type and the length of the value.
     */
    public static ClientMessage found(final CmapValue value, final int capacityBytes) {
        if (capacityBytes > 0 && capacityBytes < value.lengthBytes()) {
            return done(GET, ClientError.INVALID_PARAM);
        }
        final ClientMessage response = ClientMessage.response(GET, 40 + capacityBytes, ClientError.OK)
                .u64(24, value.lengthBytes())
                .u8(32, value.type().number());
        return capacityBytes == 0 ? response : response.bytes(40, value.bytes());
    }

    /** The next key of an iterator. */
    public static ClientMessage next(final Map.Entry<String, CmapValue> entry) {
        return name(ClientMessage.response(ITERATE_NEXT, 304, ClientError.OK), 24, entry.getKey())
                .u64(288, entry.getValue().lengthBytes())
                .u8(296, entry.getValue().type().number());
    }

    /** The event that a tracked key has changed. */
    public static ClientMessage changed(final long instance, final CmapChange change) {
        final int newBytes = change.value() == null ? 0 : change.value().lengthBytes();
        final int oldBytes = change.oldValue() == null ? 0 : change.oldValue().lengthBytes();
        final ClientMessage event = ClientMessage.event(NOTIFY, 336 + newBytes + oldBytes)
                .u64(24, instance)
                .s32(296, change.event())
                .u64(320, newBytes)
                .u64(328, oldBytes);
        if (newBytes > 0) {
            event.u8(304, change.value().type().number())
                    .bytes(336, change.value().bytes());
        }
        if (oldBytes > 0) {
            event.u8(312, change.oldValue().type().number())
                    .bytes(336 + newBytes, change.oldValue().bytes());
        }
        return name(event, 32, change.key());
    }

    private static ClientMessage name(final ClientMessage message, final int at, final String name) {
        final byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
        return message.s32(at, bytes.length).bytes(at + NAME_TEXT_OFFSET, bytes);
    }

    /** The result code for a refusal. */
    public static ClientError errorOf(final CmapRefusal refusal) {
        return switch (refusal) {
            case NOT_EXIST -> ClientError.NOT_EXIST;
            case READ_ONLY -> ClientError.ACCESS;
            case KEY_RULE -> ClientError.NAME_TOO_LONG;
            case VALUE_RULE -> ClientError.INVALID_PARAM;
            case NOT_SUPPORTED -> ClientError.NOT_SUPPORTED;
            case NO_ROOM -> ClientError.NO_MEMORY;
        };
    }
}
