/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Dispatch;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.message.Forward;

/**
 * A message to be sent in the total order.
 *
 * @param service the service that sends it and gets its credit back
 * @param guarantee what its delivery says about the other members
 * @param header delivered before the body; must not change afterwards, and may be shared by several messages
 * @param body must not change afterwards
 * @param dispatch which ways it may take
 */
public record OutgoingMessage(ServiceId service, Guarantee guarantee, byte[] header, byte[] body, Dispatch dispatch) {

    /** Maximum length of header and body together, in bytes: a payload of 1 MiB and the header of its service. */
    public static final int BODY_MAX_BYTES = 1024 * 1024 + 64;

    private static final byte[] NO_HEADER = {};

    public OutgoingMessage {
        if (header.length + body.length > BODY_MAX_BYTES) {
            throw new IllegalArgumentException(
                    "body is " + (header.length + body.length) + " bytes, must be at most " + BODY_MAX_BYTES);
        }
    }

    /** A message without a header of its own. */
    public OutgoingMessage(final ServiceId service, final Guarantee guarantee, final byte[] body) {
        this(service, guarantee, NO_HEADER, body, Dispatch.ORDINARY);
    }

    /** An agreed message without a header of its own. */
    public OutgoingMessage(final ServiceId service, final byte[] body) {
        this(service, Guarantee.AGREED, body);
    }

    /** Length of what is delivered, header and body, in bytes. */
    public int lengthBytes() {
        return header.length + body.length;
    }

    /** See {@link Forward#mayLack}. */
    int mayLack() {
        return isSafe() ? dispatch.mayLack() : Forward.ANY;
    }

    boolean isSafe() {
        return guarantee == Guarantee.SAFE;
    }
}
