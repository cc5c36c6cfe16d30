/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

import io.totemic.annotation.InternalApi;

/** How events count in the window of a listener, which limits how far it may be behind. */
@InternalApi
public final class Window {

    /** Bytes that an event counts besides its payload. */
    public static final int EVENT_BYTES = 64;

    private Window() {}

    /** Bytes that an event counts. */
    public static long bytesOf(final MemberEvent event) {
        return event instanceof MemberEvent.Delivered delivered
                ? delivered.content().length() + (long) EVENT_BYTES
                : EVENT_BYTES;
    }
}
