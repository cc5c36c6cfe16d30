/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.annotation.InternalApi;

/** Another process has the UDP port of this node. */
public final class PortTakenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    @InternalApi
    public PortTakenException(final String address, final int port, final Throwable cause) {
        super("cannot bind UDP " + address + ":" + port + ": " + cause.getMessage(), cause);
    }
}
