/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

/** How far a member is behind that keeps its unread events outside the group service, and who has to wait for it. */
public enum Lag {
    /** Nobody waits. */
    NONE,
    /** The senders of its group wait, on all nodes, unless they are behind themselves. */
    GROUP,
    /** Its node has little room, so these begin no new message either. */
    WHOLE_GROUP,
    /** Its node has no room for more, so the whole ring waits. */
    RING
}
