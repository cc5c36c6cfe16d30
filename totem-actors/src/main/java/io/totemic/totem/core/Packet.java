/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.Forward;

/**
 * The payload of a frame to be sent; see {@link PacketLayout}.
 *
 * @param payload not copied
 * @param mayLack how many members may still lack it when it is delivered; {@link Forward#ANY} if all its messages are
 *     agreed
 * @param isUrgent whether it contains an urgent call
 */
record Packet(byte[] payload, int mayLack, boolean isUrgent) {

    /** Whether it contains a safe message or a part of one. */
    boolean isSafe() {
        return mayLack < Forward.ANY;
    }
}
