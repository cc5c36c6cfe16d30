/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import java.util.Arrays;
import java.util.Objects;

/**
 * A few bytes from a member of a group to the members on another node of its ring. A note does not wait for the token,
 * has no place in the order, and may be lost.
 *
 * @param member number of that member on {@code sender}
 * @param content must not be modified
 */
public record GroupNote(NodeId sender, RingId ringId, int member, byte[] content) implements TotemMessage {

    /** Maximum length of the content. */
    public static final int CONTENT_BYTES_MAX = 128;

    @Override
    public boolean equals(final Object other) {
        return other instanceof GroupNote note
                && sender.equals(note.sender)
                && ringId.equals(note.ringId)
                && member == note.member
                && Arrays.equals(content, note.content);
    }

    @Override
    public int hashCode() {
        return Objects.hash(sender, ringId, member, Arrays.hashCode(content));
    }
}
