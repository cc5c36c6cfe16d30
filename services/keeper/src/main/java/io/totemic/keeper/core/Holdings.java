/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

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

    /** What to do with a state. It is to be opened until it is reported as opened. */
    public enum Step {
        NONE,
        OPEN,
        CLOSE
    }

    /** What a keeper's replica knows of its state. */
    public enum Content {
        /** It has never begun. If all whom the keeper has followed are gone, it is closed. */
        NEW,
        /** Nothing would be lost if all replicas ended. */
        BLANK,
        /**
         * The replica does not serve, so it stays open. That is no use: each keeper that closes a table causes a round,
         * which would otherwise restart the time of the keepers that were about to close it too.
         */
        UNKNOWN,
        FILLED
    }

    /** An open state. */
    private static final class Held {
        private final boolean isFollowed;
        private List<GroupMember> members = List.of();
        private Content content = Content.UNKNOWN;

        /** Whether it has been in use ever since the last decision. */
        private boolean isInUse;

        private long usedAtNs;

        private Held(final boolean isFollowed, final long nowNs) {
            this.isFollowed = isFollowed;
            usedAtNs = nowNs;
        }
    }

    private record Deadline(long atNs, String group) {}

    /** Members of a group that are not followed until this time. */
    private record Ignored(List<GroupMember> members, long untilNs) {}

    private final SortedSet<String> asked = new TreeSet<>();

    private final Map<String, Held> open = new HashMap<>();

    /** When the passing of time alone changes the decision about a state. */
    private final Map<String, Deadline> deadlines = new HashMap<>();

    private final TreeSet<Deadline> byTime =
            new TreeSet<>(Comparator.comparingLong(Deadline::atNs).thenComparing(Deadline::group));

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
            leaving.keySet().forEach(this::updateDeadline);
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
        open.put(group, new Held(!asked.remove(group), nowNs));
    }

    /** This open state was used. */
    public void onUsed(final String group, final long nowNs) {
        open.get(group).usedAtNs = nowNs;
    }

    /** This open state has this content until further notice. */
    public void onContent(final String group, final Content content) {
        open.get(group).content = content;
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
     * Decides about one state. Call it after each change of that state, and when it is {@linkplain #takeDue due}.
     *
     * @param others its members on other nodes, read after the last destruction
     */
    public Step decide(final String group, final List<GroupMember> others, final NodeSet keepers, final long nowNs) {
        leaving.computeIfPresent(group, (_, last) -> {
            final List<GroupMember> staying =
                    last.members.stream().filter(others::contains).toList();
            return staying.isEmpty() || nowNs >= last.untilNs ? null : new Ignored(staying, last.untilNs);
        });
        orphanedAtNs.computeIfPresent(group, (_, atNs) -> nowNs - atNs >= QUIET_NS ? null : atNs);
        final Step step =
                open.containsKey(group) ? decideOpen(group, others, keepers, nowNs) : decideClosed(group, others);
        updateDeadline(group);
        return step;
    }

    private Step decideClosed(final String group, final List<GroupMember> others) {
        final List<GroupMember> ignored = leaving.containsKey(group) ? leaving.get(group).members : List.of();
        return asked.contains(group) || (!orphanedAtNs.containsKey(group) && !ignored.containsAll(others))
                ? Step.OPEN
                : Step.NONE;
    }

    private Step decideOpen(
            final String group, final List<GroupMember> others, final NodeSet keepers, final long nowNs) {
        final Held held = open.get(group);
        final boolean isInUse =
                held.content == Content.FILLED || others.stream().anyMatch(member -> !keepers.contains(member.node()));
        // A join counts as a use, so that the time ends on all keepers together.
        if (isInUse || held.isInUse || !held.members.containsAll(others)) {
            held.usedAtNs = nowNs;
        }
        held.isInUse = isInUse;
        held.members = others;
        if ((nowNs - held.usedAtNs >= IDLE_NS && held.content != Content.UNKNOWN)
                || (held.isFollowed && held.content == Content.NEW && others.isEmpty())) {
            open.remove(group);
            leaving.put(group, new Ignored(others, nowNs + LEAVING_NS));
            return Step.CLOSE;
        }
        return Step.NONE;
    }

    private void updateDeadline(final String group) {
        Optional.ofNullable(deadlines.remove(group)).ifPresent(byTime::remove);
        Stream.of(
                        Optional.ofNullable(leaving.get(group)).map(Ignored::untilNs),
                        Optional.ofNullable(orphanedAtNs.get(group)).map(atNs -> atNs + QUIET_NS),
                        Optional.ofNullable(open.get(group))
                                .filter(held -> !held.isInUse && held.content != Content.UNKNOWN)
                                .map(held -> held.usedAtNs + IDLE_NS))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .map(atNs -> new Deadline(atNs, group))
                .ifPresent(deadline -> {
                    deadlines.put(group, deadline);
                    byTime.add(deadline);
                });
    }

    /** When the next state is due; empty if none will be. */
    public OptionalLong nextDeadlineNs() {
        return byTime.isEmpty() ? OptionalLong.empty() : OptionalLong.of(byTime.first().atNs);
    }

    /** The states that need a new decision although nothing has changed. */
    public List<String> takeDue(final long nowNs) {
        final List<String> due = new ArrayList<>();
        while (!byTime.isEmpty() && byTime.first().atNs <= nowNs) {
            due.add(deadlines.remove(byTime.removeFirst().group).group);
        }
        return due;
    }
}
