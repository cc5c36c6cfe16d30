/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Which members of a group take part in its rounds, and what ails them. This follows from the notices since the last
 * regular configuration, so all members know the same, also one that has just joined. What still holds after a
 * configuration is said again.
 *
 * <p>Source: {@code docs/decisions/0083-standing-aside.md}.
 */
final class Attendance {
    private final Set<GroupMember> aside = new TreeSet<>();
    private final Set<GroupMember> stalled = new TreeSet<>();
    private final Map<GroupMember, ReplicaMessage.Troubles> troubles = new TreeMap<>();
    private final Set<GroupMember> slowSources = new TreeSet<>();

    /** Unlike the rest, this outlasts a configuration: the members that have said nothing since they stood aside. */
    private final Set<GroupMember> absent = new TreeSet<>();

    private boolean hasRing;

    void onConfiguration(final GroupConfiguration configuration) {
        absent.removeIf(member -> !configuration.transitionalSet().contains(member.node()));
        if (configuration.isRegular()) {
            hasRing = true;
            aside.clear();
            stalled.clear();
            troubles.clear();
            slowSources.clear();
        }
    }

    /** False for a member that has joined while a ring ended, until the next one begins. No notice counts before. */
    boolean hasRing() {
        return hasRing;
    }

    /** Returns whether the notice changes who takes part. */
    boolean onNotice(final GroupMember sender, final ReplicaMessage.Notice notice) {
        if (!hasRing) {
            return false;
        }
        onSignOfLife(sender);
        if (notice instanceof ReplicaMessage.Stalled) {
            stalled.add(sender);
        } else if (notice instanceof ReplicaMessage.Troubles now) {
            troubles.compute(sender, (same, before) -> now.equals(ReplicaMessage.Troubles.NONE) ? null : now);
            if (now.cannotEncode()) {
                slowSources.add(sender);
            }
        }
        return notice instanceof ReplicaMessage.Aside
                ? aside.add(sender)
                : notice instanceof ReplicaMessage.Back && aside.remove(sender);
    }

    /** The replica itself has sent a message, so it may take part in a round and be given locks. */
    void onHeard(final GroupMember sender) {
        absent.remove(sender);
    }

    /** Whether this member, which stands aside, is not just repeating that on a new ring. */
    boolean beginAbsence(final GroupMember member) {
        // A node has one replica at a time.
        absent.removeIf(other -> other.node().equals(member.node()) && !other.equals(member));
        return absent.add(member);
    }

    void onSignOfLife(final GroupMember sender) {
        stalled.remove(sender);
    }

    boolean isAside(final GroupMember member) {
        return aside.contains(member);
    }

    boolean isAnyAside() {
        return !aside.isEmpty();
    }

    ReplicaMessage.Troubles troublesOf(final GroupMember member) {
        return troubles.getOrDefault(member, ReplicaMessage.Troubles.NONE);
    }

    /** Those of these members that take part. */
    List<GroupMember> present(final List<GroupMember> members) {
        return members.stream().filter(member -> !isAside(member)).toList();
    }

    /** Members that have been slow to encode. They stay so, lest two of them pass a transfer back and forth. */
    Set<GroupMember> slowSources() {
        return Set.copyOf(slowSources);
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    List<SickNode> sickNodes() {
        if (aside.isEmpty() && stalled.isEmpty() && troubles.isEmpty()) {
            // This is asked after each message.
            return List.of();
        }
        final List<SickNode> sick = new ArrayList<>();
        Stream.concat(aside.stream(), stalled.stream())
                .forEach(member -> sick.add(new SickNode(member.node(), Symptom.REPLICA_DOES_NOT_REPORT)));
        troubles.forEach((member, its) -> {
            if (its.cannotStore()) {
                sick.add(new SickNode(member.node(), Symptom.REPLICA_NOT_STORED));
            }
            if (its.cannotEncode()) {
                sick.add(new SickNode(member.node(), Symptom.SNAPSHOT_NOT_ENCODED));
            }
        });
        return sick;
    }
}
