/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.group.GroupMember;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Lets the large messages of programs take turns in a group with a member that needs each message in one piece. Its
 * node then puts one of them together at a time, however many programs send. The message whose first chunk was
 * delivered first has the turn, and loses it if nothing follows.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class LargeTurns {

    static final long SILENCE_NS = 3_000_000_000L;

    private static final class Line {
        private final Set<GroupMember> senders = new LinkedHashSet<>();
        private long lastHeardNs;

        private GroupMember first() {
            return senders.iterator().next();
        }
    }

    private final Map<String, Line> lines = new HashMap<>();

    /** The first chunk of a message was delivered. */
    void onBegun(final String group, final GroupMember sender, final long nowNs) {
        lines.computeIfAbsent(group, unknown -> new Line()).senders.add(sender);
        onChunk(group, sender, nowNs);
    }

    /** A further chunk was delivered. */
    void onChunk(final String group, final GroupMember sender, final long nowNs) {
        final Line line = lines.get(group);
        if (line != null && line.first().equals(sender)) {
            line.lastHeardNs = nowNs;
        }
    }

    /** The last chunk was delivered, or the sender has left. Returns whether another one has the turn now. */
    boolean onEnded(final String group, final GroupMember sender, final long nowNs) {
        final Line line = lines.get(group);
        if (line == null) {
            return false;
        }
        final boolean hadTurn = line.first().equals(sender);
        line.senders.remove(sender);
        if (line.senders.isEmpty()) {
            lines.remove(group);
        } else if (hadTurn) {
            line.lastHeardNs = nowNs;
        }
        return hadTurn && !line.senders.isEmpty();
    }

    /** Moves senders that do not use their turn to the end of their line. Returns whether there was one. */
    boolean onTime(final long nowNs, final Pauses pauses) {
        boolean isChanged = false;
        for (final Map.Entry<String, Line> ofGroup : lines.entrySet()) {
            final Line line = ofGroup.getValue();
            if (pauses.isPaused(ofGroup.getKey())) {
                line.lastHeardNs = nowNs;
            } else if (line.senders.size() > 1 && nowNs - line.lastHeardNs >= SILENCE_NS) {
                final GroupMember silent = line.first();
                line.senders.remove(silent);
                line.senders.add(silent);
                line.lastHeardNs = nowNs;
                isChanged = true;
            }
        }
        return isChanged;
    }

    /** All large messages of the group begin again. */
    void clear(final String group) {
        lines.remove(group);
    }

    /** All large messages begin again. */
    void clear() {
        lines.clear();
    }

    /** Whether the further chunks of {@code sender} wait for those of another. */
    boolean holds(final LocalMember sender) {
        final Line line = lines.get(sender.group);
        return line != null
                && line.senders.contains(sender.member)
                && !line.first().equals(sender.member);
    }
}
