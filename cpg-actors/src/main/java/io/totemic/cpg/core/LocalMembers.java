/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The members on this node, by number and by group, and the limits on how many there may be. */
final class LocalMembers {

    private static final int JOIN_LIST_MAX_BYTES = ClosedGroups.JOIN_LIST_MAX_BYTES;

    private final NodeId self;
    private final TreeMap<Integer, LocalMember> locals = new TreeMap<>();
    private final TreeMap<String, TreeMap<Integer, LocalMember>> localsOf = new TreeMap<>();

    /** A node may have thousands of members, of which few are busy. Whoever goes through these drops those at rest. */
    private final TreeMap<Integer, LocalMember> sending = new TreeMap<>();

    private final TreeMap<Integer, LocalMember> behind = new TreeMap<>();
    private int joinListBytes;
    private int nextNumber = 1;
    private int nextOfProcess;

    LocalMembers(final NodeId self) {
        this.self = self;
    }

    /** Why a process, or this JVM as process 0, may not join {@code group}; empty if it may. */
    Optional<String> refusalOf(final String group, final int processId) {
        if (processId < 0 || processId > GroupMember.PROCESS_ID_MAX) {
            return Optional.of("process id is " + processId + ", must be 1.." + GroupMember.PROCESS_ID_MAX);
        }
        if (processId > 0 && membershipsOf(processId) == GroupMember.MEMBERSHIPS_OF_PROCESS_MAX) {
            return Optional.of("process " + processId + " is a member " + GroupMember.MEMBERSHIPS_OF_PROCESS_MAX
                    + " times, which is the maximum");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(group)) {
            return Optional.of("group name has half of a surrogate pair, which cannot be sent");
        }
        final int nameBytes = group.getBytes(StandardCharsets.UTF_8).length;
        if (nameBytes < 1 || nameBytes > GroupMember.GROUP_NAME_MAX_BYTES) {
            return Optional.of("group name is " + nameBytes + " bytes, must be 1.." + GroupMember.GROUP_NAME_MAX_BYTES);
        }
        final int grown = joinListBytes + joinListBytesOf(group);
        return grown > JOIN_LIST_MAX_BYTES
                ? Optional.of("join list of node " + self + " would be " + grown + " bytes, must be at most "
                        + JOIN_LIST_MAX_BYTES)
                : Optional.empty();
    }

    LocalMember add(final String group, final int processId, final long windowBytes) {
        joinListBytes += joinListBytesOf(group);
        final GroupMember member = processId == 0 ? new GroupMember(self, nextNumber++) : newMemberOf(processId);
        final LocalMember local = new LocalMember(member, group, windowBytes);
        locals.put(local.member.number(), local);
        localsOf.computeIfAbsent(group, key -> new TreeMap<>()).put(local.member.number(), local);
        return local;
    }

    void remove(final LocalMember local) {
        locals.remove(local.member.number());
        sending.remove(local.member.number());
        behind.remove(local.member.number());
        final TreeMap<Integer, LocalMember> others = localsOf.get(local.group);
        others.remove(local.member.number());
        if (others.isEmpty()) {
            localsOf.remove(local.group);
        }
        joinListBytes -= joinListBytesOf(local.group);
    }

    private int joinListBytesOf(final String group) {
        return Integer.BYTES + (localsOf.containsKey(group) ? 0 : CpgMessage.joinListBytes(group));
    }

    private long membershipsOf(final int processId) {
        return locals.values().stream()
                .filter(local -> local.member.isProcess() && local.member.processId() == processId)
                .count();
    }

    private GroupMember newMemberOf(final int processId) {
        GroupMember member = GroupMember.ofProcess(self, processId, nextOfProcess++);
        while (locals.containsKey(member.number())) {
            member = GroupMember.ofProcess(self, processId, nextOfProcess++);
        }
        return member;
    }

    /** The member if it is on this node, else null. */
    LocalMember find(final GroupMember member) {
        return member.node().equals(self) ? locals.get(member.number()) : null;
    }

    Collection<LocalMember> all() {
        return locals.values();
    }

    /** The member has begun a large message, or waits for capacity. */
    void onSending(final LocalMember local) {
        sending.put(local.member.number(), local);
    }

    /** The members of which that is still true, in ascending order. */
    Collection<LocalMember> sending() {
        if (sending.isEmpty()) {
            return List.of();
        }
        sending.values()
                .removeIf(local -> local.large == null && !local.isTryingAgain && local.awaitingCapacity.isEmpty());
        return sending.values();
    }

    /** An event waits for the member. */
    void onBehind(final LocalMember local) {
        behind.put(local.member.number(), local);
    }

    /** A copy of the members for which events wait, in ascending order. */
    List<LocalMember> behind() {
        behind.values().removeIf(local -> local.subscription.backlogBytes() == 0);
        return List.copyOf(behind.values());
    }

    TreeMap<String, TreeMap<Integer, LocalMember>> byGroup() {
        return localsOf;
    }
}
