/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.group.GroupMember;

/**
 * What the source of one round sends to one member that lacks the chosen state. Its first byte says what follows.
 *
 * <pre>
 * 0  a snapshot of the chosen state
 * 1  a version of the receiver, and the entries from there to the chosen state; see {@link LogTail#since}
 * </pre>
 */
public record Transfer(Round round, GroupMember source, GroupMember receiver) {

    /** The first byte before a snapshot. */
    public static final byte SNAPSHOT = 0;

    /** The first byte before entries. */
    public static final byte ENTRIES = 1;
}
