/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.group.GroupMember;

/** A consumer: its replica, and a number that is unique there. */
public record ConsumerId(GroupMember replica, long number) implements Comparable<ConsumerId> {

    @Override
    public int compareTo(final ConsumerId other) {
        final int byReplica = replica.compareTo(other.replica);
        return byReplica == 0 ? Long.compare(number, other.number) : byReplica;
    }
}
