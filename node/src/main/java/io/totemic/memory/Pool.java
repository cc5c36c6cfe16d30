/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;

/**
 * Room that several users share, under the one rule for all such room: <b>a user may hold its {@link Weight} times what
 * is still free.</b> In a pool of 90, a user with weight 2 stops at 60, because 30 are then free. A second one stops at
 * 20. So no user shuts the others out, and nothing is set aside for users that never come.
 *
 * <p>Source: Choudhury, Hahne: Dynamic Queue Length Thresholds for Shared-Memory Packet Switches; {@code
 * docs/decisions/0195-one-rule-for-shared-room.md}.
 *
 * @param size in bytes, or in whatever its users hold
 */
@InternalApi
public record Pool(long size) {
    /** The pool in which a user of this weight can hold so much while it is alone. */
    public static Pool giving(final Weight weight, final long most) {
        return new Pool(Math.ceilDiv(most * (weight.held + weight.free), weight.held));
    }

    /** The most that a user may hold while all others hold so much together. */
    public long shareOf(final Weight weight, final long heldByOthers) {
        return Math.max(0, size - heldByOthers) * weight.held / (weight.held + weight.free);
    }

    /** Whether a user may take {@code more}. What it has, {@code own}, is part of {@code total}. */
    public boolean admits(final Weight weight, final long total, final long own, final long more) {
        return own + more <= shareOf(weight, total - own);
    }
}
