/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * The first two messages on a new connection. The client sends the length of its longest message, and receives the
 * paths of its rings.
 */
public final class Handshake {

    /** Length of the client's greeting. */
    public static final int REQUEST_BYTES = 24;

    /** Length of the response. */
    public static final int ANSWER_BYTES = 12_328;

    /** All client libraries request this length. */
    public static final int MESSAGE_MAX_BYTES = 1024 * 1024;

    /** Size of the data of a ring: a whole number of pages, whether they have 4, 16 or 64 KiB. */
    public static final int RING_BYTES = MESSAGE_MAX_BYTES + 64 * 1024;

    /** The client adds a margin of 13 bytes to this, and rounds it up to its pages: always to {@link #RING_BYTES}. */
    private static final int GRANTED_BYTES = RING_BYTES - 1024;

    private static final int AUTHENTICATE = -1;
    private static final int WANTED_OFFSET = 16;
    private static final int ERROR_OFFSET = 16;
    private static final int TYPE_OFFSET = 24;
    private static final int SHARED_MEMORY = 1;
    private static final int MAX_OFFSET = 28;
    private static final int PATHS_OFFSET = 40;
    private static final int PATH_BYTES = 4096;

    private Handshake() {}

    /**
     * Length of the longest message that the client wants to send; 0 if it does not speak this protocol, or requests
     * more than is allowed.
     */
    public static int wantedBytes(final byte[] request) {
        final ByteBuffer buffer = ByteBuffer.wrap(request).order(ByteOrder.nativeOrder());
        final int wanted = buffer.getInt(WANTED_OFFSET);
        return buffer.getInt(0) == AUTHENTICATE && wanted > 0 && wanted <= MESSAGE_MAX_BYTES ? wanted : 0;
    }

    /** The response to an admitted client, with the base paths of the rings for requests, responses and events. */
    public static byte[] accepted(final String requests, final String responses, final String events) {
        final byte[] answer = answer(0);
        final ByteBuffer buffer = ByteBuffer.wrap(answer).order(ByteOrder.nativeOrder());
        buffer.putInt(TYPE_OFFSET, SHARED_MEMORY);
        buffer.putInt(MAX_OFFSET, GRANTED_BYTES);
        int at = PATHS_OFFSET;
        for (final String path : new String[] {requests, responses, events}) {
            buffer.put(at, path.getBytes(StandardCharsets.UTF_8));
            at += PATH_BYTES;
        }
        return answer;
    }

    /**
     * The response to a refused client.
     *
     * @param errno number of a system error, greater than 0
     */
    public static byte[] refused(final int errno) {
        return answer(-errno);
    }

    private static byte[] answer(final int error) {
        final byte[] answer = new byte[ANSWER_BYTES];
        final ByteBuffer buffer = ByteBuffer.wrap(answer).order(ByteOrder.nativeOrder());
        buffer.putInt(0, AUTHENTICATE);
        buffer.putInt(8, ANSWER_BYTES);
        buffer.putInt(ERROR_OFFSET, error);
        return answer;
    }
}
