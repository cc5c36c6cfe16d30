/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import java.util.Arrays;
import java.util.Optional;

/**
 * The versions of the client protocol that this build knows: its own and that of the previous release. A node refuses
 * fields that it does not know, so each difference is a named question here, which a client asks before it sends.
 */
@InternalApi
public enum ProtocolVersion {
    @MixedWith(Level.V0_6)
    V8(8),
    V9(Call.VERSION);

    private final int number;

    ProtocolVersion(final int number) {
        this.number = number;
    }

    /** What this build speaks with a side that names this number as its latest; empty if that side is too old. */
    public static Optional<ProtocolVersion> sharedWith(final int latest) {
        return Arrays.stream(values()).filter(each -> each.number <= latest).reduce((earlier, later) -> later);
    }

    /** Whether the node takes {@code check-name}, and the bare name of a fence. */
    @MixedWith(Level.V0_6)
    public boolean knowsBareNames() {
        return this != V8;
    }

    /** Whether a scan takes a limit, and a count a prefix. */
    @MixedWith(Level.V0_6)
    public boolean knowsRanges() {
        return this != V8;
    }

    /** Whether the node takes {@code read}, and a write with ranges, jobs, events or the removal of a prefix. */
    @MixedWith(Level.V0_6)
    public boolean knowsTransactions() {
        return this != V8;
    }

    /** Whether a key may tell which of its fields its class fixes. */
    @MixedWith(Level.V0_6)
    public boolean knowsKeyTypes() {
        return this != V8;
    }

    /** Whether a topic keeps the limits that a call leaves out, and can refuse limits that would remove events. */
    @MixedWith(Level.V0_6)
    public boolean keepsOmittedLimits() {
        return this != V8;
    }
}
