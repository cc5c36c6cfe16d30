/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

import io.totemic.protocol.NodeId;

/**
 * A member of a group: its node, and a number that is unique among the members of that node since the node started.
 *
 * <p>The number of a member in another process of the host, that is, of a program that uses Corosync's library,
 * contains its process id and a counter that distinguishes the memberships of the process. Such a number may be reused
 * after many others.
 *
 * <p>Ordered by node, then by number, so that lists of members are the same at all nodes.
 */
public record GroupMember(NodeId node, int number) implements Comparable<GroupMember> {

    /** Maximum length of a group name in bytes of UTF-8. */
    public static final int GROUP_NAME_MAX_BYTES = 128;

    /** Highest process id on Linux. */
    public static final int PROCESS_ID_MAX = (1 << 22) - 1;

    /** Number of memberships of one process that can be distinguished. */
    public static final int MEMBERSHIPS_OF_PROCESS_MAX = 1 << 9;

    private static final int PROCESS = 1 << 31;

    /**
     * Creates a member in another process of the host.
     *
     * @param processId 1..{@link #PROCESS_ID_MAX}
     * @param count distinguishes the memberships of the process; used modulo {@link #MEMBERSHIPS_OF_PROCESS_MAX}
     */
    public static GroupMember ofProcess(final NodeId node, final int processId, final int count) {
        if (processId < 1 || processId > PROCESS_ID_MAX) {
            throw new IllegalArgumentException("process id is " + processId + ", must be 1.." + PROCESS_ID_MAX);
        }
        final int counted = count & (MEMBERSHIPS_OF_PROCESS_MAX - 1);
        return new GroupMember(node, PROCESS | counted * (PROCESS_ID_MAX + 1) | processId);
    }

    /** Whether the member belongs to another process of the host. */
    public boolean isProcess() {
        return (number & PROCESS) != 0;
    }

    /**
     * The process id that programs using Corosync's library see: the real one for a member in another process. Other
     * members have an id that no process can have, so that each member of a node has a different one.
     */
    public int processId() {
        return isProcess() ? number & PROCESS_ID_MAX : PROCESS_ID_MAX + 1 + number;
    }

    @Override
    public int compareTo(final GroupMember other) {
        final int byNode = node.compareTo(other.node);
        return byNode == 0 ? Integer.compareUnsigned(number, other.number) : byNode;
    }

    @Override
    public String toString() {
        return node + "/" + Integer.toUnsignedString(number);
    }
}
