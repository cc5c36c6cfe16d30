/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.group.GroupMember;

/**
 * An actor that holds a lock or waits for it.
 *
 * @param replica the replica on its node, or the guest that stands for the session of a client
 * @param requestNumber number of its request, counted from the start of that replica
 */
public record Owner(GroupMember replica, long requestNumber) {
    /** Marks the number of a client's request. All builds store and send the mark as a part of that number. */
    static final long OF_CLIENT = 1L << 62;

    /** The request of a guest that its client knows by this id. */
    public static Owner ofGuest(final GroupMember guest, final long id) {
        return new Owner(guest, id | OF_CLIENT);
    }

    boolean isClient() {
        return (requestNumber & OF_CLIENT) != 0;
    }
}
