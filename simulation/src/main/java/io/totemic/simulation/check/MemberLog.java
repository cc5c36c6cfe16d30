/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Position;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one further member of a group received, from its join to its end, what it sent, and what was done to it. Unlike
 * the one member that every node has, it is one of several on its node, and does not come back.
 */
public final class MemberLog {

    /**
     * Most messages that one member may send. Each member of a process has its own range of this many message numbers.
     */
    public static final int MESSAGES_MAX = 100_000;

    /** A message that the member asked to send, and the result; null until there is one. */
    public static final class Sent {
        private final MessageId message;
        private final SendOptions options;
        private SendResult result;
        private int answers;

        private Sent(final MessageId message, final SendOptions options) {
            this.message = message;
            this.options = options;
        }

        /** Notes the result. */
        public void answered(final SendResult answer) {
            result = answer;
            answers++;
        }

        MessageId message() {
            return message;
        }

        SendOptions options() {
            return options;
        }

        SendResult result() {
            return result;
        }

        int answers() {
            return answers;
        }
    }

    private final Trace.ProcessId process;
    private final String group;
    private final int ordinal;
    private final List<Trace.Event> events = new ArrayList<>();
    private final Map<MessageId, Position> positions = new LinkedHashMap<>();
    private final List<Sent> sent = new ArrayList<>();
    private GroupMember member;
    private boolean hasAskedToLeave;
    private boolean isKilled;
    private boolean hasStalled;
    private boolean hasEnded;
    private long endedAtNs;
    private long leaveAnsweredAtNs = -1;
    private boolean isLeavePostedBeforeAnswer;
    private boolean isEvicted;
    private boolean isClosed;
    private int capacityWaits;
    private int capacityReports;

    MemberLog(final Trace.ProcessId process, final String group, final int ordinal) {
        this.process = process;
        this.group = group;
        this.ordinal = ordinal;
    }

    /** Notes the name that the member got when its join was delivered. */
    public void joined(final GroupMember newMember) {
        member = newMember;
    }

    /** Its name; null until it has one. */
    public GroupMember member() {
        return member;
    }

    /** The incarnation of the node that the member is on. */
    public Trace.ProcessId process() {
        return process;
    }

    /** The name of its group. */
    public String group() {
        return group;
    }

    /** Appends an event that the member received. */
    public void received(final Trace.Event event) {
        events.add(event);
        if (event instanceof Trace.ViewChanged change
                && member != null
                && change.left().containsKey(member)) {
            hasEnded = true;
            endedAtNs = change.atNs();
            isEvicted = hasStalled;
            isClosed = change.left().get(member) == ChangeReason.PROCDOWN;
        }
    }

    /** Appends a message that the member received, and its position in the order. */
    public void delivered(final Trace.Delivered delivered, final Position position) {
        events.add(delivered);
        positions.put(delivered.message(), position);
    }

    /** The events that the member received, in order. */
    public List<Trace.Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** The position of each message that the member received. */
    Map<MessageId, Position> positions() {
        return Collections.unmodifiableMap(positions);
    }

    /** Notes that the member asks to send its next message. The result goes to {@link Sent#answered}. */
    public Sent sends(final MessageId message, final SendOptions options) {
        final Sent next = new Sent(message, options);
        sent.add(next);
        return next;
    }

    /** The name of the next message that the member sends. */
    public MessageId nextMessage() {
        return new MessageId(process.node(), process.incarnation(), ordinal * MESSAGES_MAX + sent.size() + 1);
    }

    /** The messages that the member asked to send, in order. */
    List<Sent> sent() {
        return Collections.unmodifiableList(sent);
    }

    /** Notes that the member asks to leave. */
    public void asksToLeave() {
        hasAskedToLeave = true;
    }

    /** Notes that the member's own leave is in its mailbox, where it stays if the node fails at this moment. */
    public void leavePosted() {
        isLeavePostedBeforeAnswer |= leaveAnsweredAtNs < 0;
    }

    /** Notes the virtual time at which the request to leave was answered. Only the first answer counts. */
    public void leaveAnswered(final long nowNs) {
        if (leaveAnsweredAtNs < 0) {
            leaveAnsweredAtNs = nowNs;
        }
    }

    /** Whether the request to leave was answered before the member was notified of its leave. */
    boolean isLeaveAnsweredEarly() {
        return leaveAnsweredAtNs >= 0 && !isLeavePostedBeforeAnswer && (!hasEnded || leaveAnsweredAtNs < endedAtNs);
    }

    /** Whether the member has left at its own request, which was never answered. */
    boolean isLeaveUnanswered() {
        return hasAskedToLeave && hasEnded && leaveAnsweredAtNs < 0;
    }

    /** Whether the member has asked to leave. */
    boolean hasAskedToLeave() {
        return hasAskedToLeave;
    }

    /** Notes that the member's actor was stopped, and receives nothing more. */
    public void killed() {
        isKilled = true;
    }

    /** Whether the member's actor was stopped. */
    boolean isKilled() {
        return isKilled;
    }

    /** Notes that the member has consumed nothing for so long that its node may evict it. */
    public void stalled() {
        hasStalled = true;
    }

    /** Whether its node may have evicted the member. */
    public boolean hasStalled() {
        return hasStalled;
    }

    /** Whether the member was notified that it has left. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /**
     * Whether the member was removed without having asked for it, since its node leaves. What was not delivered by then
     * is lost.
     */
    boolean isClosed() {
        return isClosed;
    }

    /**
     * Whether the member was evicted, or may have been while it was leaving. Events that it had not received by then
     * were dropped, and its own leave is the last one.
     */
    public boolean isEvicted() {
        return isEvicted;
    }

    /** Notes that the member waits for capacity. */
    public void awaitsCapacity() {
        capacityWaits++;
    }

    /** Notes that the member was notified of capacity. */
    public void capacityReported() {
        capacityReports++;
    }

    /** Whether the member was notified of capacity less or more often than it waited for it. */
    boolean hasUnansweredWaits() {
        return capacityWaits != capacityReports;
    }

    /** Whether the member must be in its group when the run has settled. */
    boolean isToStay(final Trace trace) {
        return trace.up().contains(process) && !hasAskedToLeave && !isKilled && !hasEnded;
    }

    /** The name of the member in violations. */
    @Override
    public String toString() {
        return process + ":" + ordinal + "(" + group + " " + (member == null ? "-" : member) + ")";
    }
}
