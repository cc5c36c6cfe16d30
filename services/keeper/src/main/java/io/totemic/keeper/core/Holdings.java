/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which states a keeper opens and closes. It opens what it is asked for, and what another node has open. It
 * closes what has been blank and unused for a long time, if only keepers have it.
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0111-keepers.md}.
 */
public final class Holdings {

    static final long IDLE_NS = 300_000_000_000L;

    /** Longer than a replica takes to erase its files, or to close. */
    static final long LEAVING_NS = 60_000_000_000L;

    /** How much of that time is left after a change of the ring. It is far shorter than the timeout of a call. */
    static final long LEAVING_AFTER_RING_NS = 5_000_000_000L;

    /** Longer than the other keepers need to give up an orphan too. */
    static final long QUIET_NS = 1_000_000_000L;

    /** A state stays in {@code toOpen} until it is reported as opened. */
    public record Plan(SortedSet<String> toOpen, List<String> toClose) {}

    /** The members of a group on other nodes, at some moment. */
    private record Sighting(List<GroupMember> members, long atNs) {}

    /** Members of a group that are not followed until this time. */
    private record Ignored(List<GroupMember> members, long untilNs) {}

    private final SortedSet<String> asked = new TreeSet<>();

    /** The open states that nobody had asked for. */
    private final Set<String> followed = new TreeSet<>();

    private final Set<String> followedAndNew = new TreeSet<>();
    private final Set<String> unknown = new TreeSet<>();

    /** The open states, each as it was when it was last in use. */
    private final Map<String, Sighting> open = new TreeMap<>();

    /** Members that are about to leave. Keepers that followed them would bring the state back for each other. */
    private final Map<String, Ignored> leaving = new TreeMap<>();

    /** When each state was last closed as an orphan. */
    private final Map<String, Long> orphanedAtNs = new TreeMap<>();

    /** Null before the first ring. */
    private RingId ring;

    /**
     * This is the current ring. A node may have been restarted since the last one, and then uses the numbers of its
     * members again, so a member that seems to be leaving is followed soon if it stays.
     */
    public void onRing(final RingId current, final long nowNs) {
        if (!Objects.equals(ring, current)) {
            ring = current;
            leaving.replaceAll(
                    (group, last) -> new Ignored(last.members, Math.min(last.untilNs, nowNs + LEAVING_AFTER_RING_NS)));
        }
    }

    /** A client wants this state, or it is on the disk. */
    public void onAsked(final String group) {
        if (!open.containsKey(group)) {
            asked.add(group);
        }
    }

    /** Whether this state is to be opened for another reason than that other nodes have it open. */
    public boolean isAsked(final String group) {
        return asked.contains(group);
    }

    public void onOpened(final String group, final long nowNs) {
        if (asked.remove(group)) {
            followed.remove(group);
        } else {
            followed.add(group);
        }
        open.put(group, new Sighting(List.of(), nowNs));
    }

    /** This open state has content, or was used. */
    public void onUsed(final String group, final long nowNs) {
        open.computeIfPresent(group, (same, last) -> new Sighting(last.members, nowNs));
    }

    /**
     * This open state does not serve, so the next plan keeps it open. That is no use: each keeper that closes a table
     * causes a round, which would otherwise restart the time of the keepers that were about to close it too.
     */
    public void onUnknownContent(final String group) {
        unknown.add(group);
    }

    /** This open state has not begun. If all whom the keeper has followed are gone, the next plan closes it. */
    public void onNew(final String group) {
        if (followed.contains(group)) {
            followedAndNew.add(group);
        }
    }

    /** This state was destroyed, or was never wanted, while it had these members on this ring. */
    public void onGone(final String group, final RingId seenOn, final List<GroupMember> members, final long nowNs) {
        asked.remove(group);
        leaving.put(
                group,
                new Ignored(members, nowNs + (Objects.equals(ring, seenOn) ? LEAVING_NS : LEAVING_AFTER_RING_NS)));
    }

    /** The keeper holds this state no more. */
    public void onClosed(final String group) {
        open.remove(group);
    }

    /** The same for a state that keepers had opened only for each other. */
    public void onOrphaned(final String group, final long nowNs) {
        onClosed(group);
        orphanedAtNs.put(group, nowNs);
    }

    /** The replica of this state has stopped, and is to be opened again. */
    public void onStopped(final String group) {
        open.remove(group);
        asked.add(group);
    }

    /**
     * Decides what to do now.
     *
     * @param others the members on other nodes of each state that can be kept, read after the last destruction
     */
    public Plan plan(final Map<String, List<GroupMember>> others, final NodeSet keepers, final long nowNs) {
        leaving.replaceAll((group, last) -> new Ignored(
                last.members.stream()
                        .filter(others.getOrDefault(group, List.of())::contains)
                        .toList(),
                last.untilNs));
        leaving.values().removeIf(last -> last.members.isEmpty() || nowNs >= last.untilNs);
        orphanedAtNs.values().removeIf(atNs -> nowNs - atNs >= QUIET_NS);
        final SortedSet<String> toOpen = new TreeSet<>(asked);
        others.forEach((group, members) -> {
            final List<GroupMember> ignored = leaving.containsKey(group) ? leaving.get(group).members : List.of();
            if (!open.containsKey(group) && !orphanedAtNs.containsKey(group) && !ignored.containsAll(members)) {
                toOpen.add(group);
            }
        });
        return new Plan(toOpen, takeIdle(others, keepers, nowNs));
    }

    private List<String> takeIdle(
            final Map<String, List<GroupMember>> others, final NodeSet keepers, final long nowNs) {
        open.replaceAll((group, last) -> {
            final List<GroupMember> members = others.getOrDefault(group, List.of());
            // A join counts as a use, so that the time ends on all keepers together.
            final boolean isUsed = members.stream()
                    .anyMatch(member -> !keepers.contains(member.node()) || !last.members.contains(member));
            return new Sighting(members, isUsed ? nowNs : last.atNs);
        });
        final List<String> idle = open.keySet().stream()
                .filter(group -> (nowNs - open.get(group).atNs >= IDLE_NS && !unknown.contains(group))
                        || (followedAndNew.contains(group)
                                && open.get(group).members.isEmpty()))
                .toList();
        idle.forEach(group -> leaving.put(group, new Ignored(open.remove(group).members, nowNs + LEAVING_NS)));
        followedAndNew.clear();
        unknown.clear();
        followed.retainAll(open.keySet());
        return idle;
    }
}
