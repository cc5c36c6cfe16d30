/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.Configuration;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Everything that happened in a run: by incarnation of a node, the events on its ring, and what its member of the
 * common group received; and what each further group member received. The checkers read nothing else.
 */
public final class Trace {

    /** One incarnation of a node. */
    public record ProcessId(NodeId node, int incarnation) {
        @Override
        public String toString() {
            return node + "#" + incarnation;
        }
    }

    /** What can go wrong in a run. */
    public enum Conditions {
        /** Everything. */
        FAULTS,
        /** Frames are lost; no node crashes, is cut off or is suspended. */
        LOSS,
        /** Nothing. */
        CALM
    }

    /** An event that a group member received. */
    public sealed interface Event {
        /** Time since the start of the run, in ns. */
        long atNs();
    }

    /** A ring is in force. {@code companions} are the members that came along from the previous ring. */
    public record RingInstalled(
            RingId ringId, NodeSet members, NodeSet transitionalSet, QuorumVerdict.State verdict, long atNs)
            implements Event {}

    /** A message was delivered, with the member that it claims to come from. */
    public record Delivered(MessageId message, GroupMember sender, RingId ringId, int seq, long atNs)
            implements Event {}

    /** A message was delivered with other bytes than were sent. */
    public record Damaged(MessageId message, long atNs) implements Event {}

    /** The group has changed: all members after the change, and who joined or left and why. */
    public record ViewChanged(
            Set<GroupMember> members,
            SortedMap<GroupMember, ChangeReason> joined,
            SortedMap<GroupMember, ChangeReason> left,
            long atNs)
            implements Event {}

    /**
     * A further member was notified of a configuration that removed nobody from its group: the one in which it joined,
     * directly after its join, or a transitional one.
     */
    public record ConfigurationDelivered(
            RingId ringId, NodeSet nodes, NodeSet transitionalSet, boolean isTransitional, long atNs)
            implements Event {}

    /** An event on the ring of one process. */
    public sealed interface RingEvent {
        /** Time since the start of the run, in ns. */
        long atNs();
    }

    /** A frame was originated, and got its seq. */
    public record FrameOriginated(FrameId frame, long atNs) implements RingEvent {}

    /** A safe frame was stored, and can be retransmitted. */
    public record FrameStored(FrameId frame, long atNs) implements RingEvent {}

    /** A frame was delivered. */
    public record FrameDelivered(FrameId frame, long atNs) implements RingEvent {}

    /** A configuration was delivered. */
    public record Configured(Configuration configuration, long atNs) implements RingEvent {}

    /** A token was accepted. */
    public record TokenAccepted(RingId ringId, int tokenSeq, int seq, int aru, long atNs) implements RingEvent {}

    /** The membership protocol entered a state; {@code reason} is null unless it is GATHER. */
    public record StateEntered(StateName state, GatherReason reason, RingId ringId, long atNs) implements RingEvent {}

    /** When a process ran, in ns since the start of the run. */
    public record Life(long fromNs, long toNs) {

        /** End of a process that outlived the run. */
        public static final long FOR_EVER = Long.MAX_VALUE;
    }

    /**
     * A part of the run in which nothing changes except by what the nodes do.
     *
     * @param linksFromNs start of this part, apart from nodes that are still started
     * @param fromNs start of this part
     * @param settledNs time by which the rings must have settled
     * @param untilNs end of this part
     * @param heardBy the nodes that each node hears
     * @param silenceNs {@code totemic.silence}; 0 if it is off
     */
    public record Standstill(
            long linksFromNs,
            long fromNs,
            long settledNs,
            long untilNs,
            SortedMap<NodeId, NodeSet> heardBy,
            long silenceNs) {

        /** Whether all of {@code nodes} hear each other. */
        boolean isFullyConnected(final NodeSet nodes) {
            for (final NodeId node : nodes) {
                if (!nodes.minus(node).isSubsetOf(heardBy.getOrDefault(node, NodeSet.EMPTY))) {
                    return false;
                }
            }
            return true;
        }
    }

    private record SlowWrite(NodeId node, long fromNs, long untilNs) {}

    /** More places of the sort queue are in use than ever before. */
    public record QueueGrown(int frames, int capacity, long atNs) implements RingEvent {}

    private final Map<ProcessId, List<RingEvent>> ringEvents = new LinkedHashMap<>();
    private final Map<ProcessId, List<Event>> events = new LinkedHashMap<>();
    private final Map<ProcessId, List<MessageId>> accepted = new LinkedHashMap<>();
    private final Map<MessageId, Long> acceptedNs = new HashMap<>();
    private final MembershipCoverage coverage = new MembershipCoverage();
    private final GroupTrace groups = new GroupTrace();
    private final QuorumTrace quorum = new QuorumTrace();
    private final ReloadTrace reloads = new ReloadTrace();
    private Conditions conditions = Conditions.FAULTS;
    private final List<ProcessId> crashed = new ArrayList<>();
    private final List<ProcessId> withoutDisk = new ArrayList<>();
    private final List<ProcessId> up = new ArrayList<>();
    private int configuredNodes;
    private long carriedFrames;
    private final Map<ProcessId, GroupMember> settled = new LinkedHashMap<>();
    private boolean isCutShort;
    private final Map<ProcessId, Life> lives = new LinkedHashMap<>();
    private final Map<ProcessId, Level> levels = new HashMap<>();
    private final Set<NodeId> partlyKnown = new TreeSet<>();
    private final Set<GroupMember> leaving = new HashSet<>();
    private final List<BiConsumer<ProcessId, RingEvent>> watches = new ArrayList<>();
    private int windowFrames;
    private long quarantinedUntilNs;
    private Standstill standstill;
    private final List<SlowWrite> slowWrites = new ArrayList<>();
    private final Set<NodeId> leavingNodes = new TreeSet<>();
    private long onlyLeavesFromNs = Long.MAX_VALUE;
    private List<Passage> passages;
    private CausalHistory history;

    /** Notes that {@code process} was started. */
    public void started(final ProcessId process, final long atNs) {
        lives.put(process, new Life(atNs, Life.FOR_EVER));
    }

    /** Notes the level of the build of {@code process}. */
    public void hasLevel(final ProcessId process, final Level level) {
        levels.put(process, level);
    }

    /** The level of the build of {@code process}, if that is known. */
    Optional<Level> levelOf(final ProcessId process) {
        return Optional.ofNullable(levels.get(process));
    }

    /** Notes that {@code process} has ended. It may have crashed some time before, see {@link #crashed}. */
    public void ended(final ProcessId process, final long atNs) {
        lives.computeIfPresent(process, (key, life) -> new Life(life.fromNs(), atNs));
    }

    /** When each process ran, in the order in which they were started. */
    public Map<ProcessId, Life> lives() {
        return Collections.unmodifiableMap(lives);
    }

    /** Notes that the trace of {@code node} is incomplete, so that parts of what it did show only at others. */
    public void partlyKnown(final NodeId node) {
        partlyKnown.add(node);
    }

    /** Whether everything that the incarnations of {@code node} did is known. */
    public boolean isWhollyKnown(final NodeId node) {
        return !partlyKnown.contains(node);
    }

    /** Appends an event that the group member of {@code process} received. */
    public void received(final ProcessId process, final Event event) {
        events.computeIfAbsent(process, key -> new ArrayList<>()).add(event);
    }

    /** Which cells of the membership protocol's table were used by all processes together. */
    public MembershipCoverage coverage() {
        return coverage;
    }

    /** Appends an event on the ring of {@code process}. */
    public void happened(final ProcessId process, final RingEvent event) {
        note(process, ringEvents.computeIfAbsent(process, key -> new ArrayList<>()), event);
    }

    private void note(final ProcessId process, final List<RingEvent> log, final RingEvent event) {
        log.add(event);
        passages = null;
        history = null;
        for (final BiConsumer<ProcessId, RingEvent> watch : watches) {
            watch.accept(process, event);
        }
    }

    /** From now on, {@code watch} receives each event on a ring as it happens. */
    public void watch(final BiConsumer<ProcessId, RingEvent> watch) {
        watches.add(watch);
    }

    /** What the processes did between their configurations; cached until the next event. */
    List<Passage> passages() {
        if (passages == null) {
            passages = Passage.of(this);
        }
        return passages;
    }

    /** The causal order of the events; cached until the next event. */
    CausalHistory history() {
        if (history == null) {
            history = CausalHistory.of(this);
        }
        return history;
    }

    /**
     * Returns a consumer for the events on the ring of {@code process}, which is faster than {@link #happened} for many
     * of them.
     */
    public Consumer<RingEvent> ringLogOf(final ProcessId process) {
        // Added with the first event, since a process without events is not among the processes.
        final List<RingEvent> log = new ArrayList<>();
        return event -> {
            if (log.isEmpty()) {
                ringEvents.put(process, log);
            }
            note(process, log, event);
        };
    }

    /** All processes with events on their ring, in the order of their first ones. */
    public List<ProcessId> ringProcesses() {
        return List.copyOf(ringEvents.keySet());
    }

    /** The events on the ring of one process, in order. */
    public List<RingEvent> ringEventsOf(final ProcessId process) {
        return ringEvents.getOrDefault(process, List.of());
    }

    /** Notes that a message was accepted from {@code process}, which was promised its delivery. */
    public void accepted(final ProcessId process, final MessageId message, final long atNs) {
        accepted.computeIfAbsent(process, key -> new ArrayList<>()).add(message);
        acceptedNs.put(message, atNs);
    }

    /** When a message was accepted. */
    public long acceptedNs(final MessageId message) {
        return acceptedNs.get(message);
    }

    /** Sets what can go wrong in the run. */
    public void conditions(final Conditions newConditions) {
        conditions = newConditions;
    }

    /** What can go wrong in the run. */
    public Conditions conditions() {
        return conditions;
    }

    /**
     * Notes that {@code process} started without what its node had on disk, so that it does not continue the previous
     * one.
     */
    public void diskLost(final ProcessId process) {
        withoutDisk.add(process);
    }

    /** Whether the process started without what its node had on disk. */
    public boolean isDiskLost(final ProcessId process) {
        return withoutDisk.contains(process);
    }

    /** Notes that {@code process} was up at the end; {@code configured} nodes are in the nodelist. */
    public void up(final ProcessId process, final int configured) {
        up.add(process);
        configuredNodes = configured;
    }

    /** The processes that were up at the end. */
    public List<ProcessId> up() {
        return Collections.unmodifiableList(up);
    }

    /** Number of nodes in the nodelist; 0 if unknown. */
    public int configuredNodes() {
        return configuredNodes;
    }

    /** Notes how many frames arrived in the whole run. */
    public void carried(final long frames) {
        carriedFrames = frames;
    }

    /** Number of frames that arrived in the whole run, counted at each receiver. */
    public long carriedFrames() {
        return carriedFrames;
    }

    /** Notes how many frames a ring may send in one rotation. */
    public void windowFrames(final int frames) {
        windowFrames = frames;
    }

    /** How many frames a ring may send in one rotation; 0 if unknown. */
    public int windowFrames() {
        return windowFrames;
    }

    /** Notes that the run is calm, and that from this time on nodes do nothing but leave. */
    public void onlyLeavesFrom(final long atNs) {
        onlyLeavesFromNs = atNs;
    }

    /** Time from which on nodes do nothing but leave; {@code Long.MAX_VALUE} if there is none. */
    long onlyLeavesFromNs() {
        return onlyLeavesFromNs;
    }

    /** Notes a part of the run in which nothing changed. */
    public void standstill(final Standstill newStandstill) {
        standstill = newStandstill;
    }

    /** The part of the run in which nothing changed; null if none was long enough. */
    public Standstill standstill() {
        return standstill;
    }

    /** Notes that a write to the disk of {@code node} takes this long. */
    public void slowWrite(final NodeId node, final long fromNs, final long untilNs) {
        slowWrites.add(new SlowWrite(node, fromNs, untilNs));
    }

    /** Whether one of {@code nodes} was busy with a write of at least {@code lengthNs} between the two times. */
    boolean hasSlowWrite(final NodeSet nodes, final long lengthNs, final long fromNs, final long untilNs) {
        return slowWrites.stream()
                .anyMatch(write -> nodes.contains(write.node)
                        && write.untilNs - write.fromNs >= lengthNs
                        && write.fromNs <= untilNs
                        && write.untilNs >= fromNs);
    }

    /** Notes that a node that came and went too often is quarantined until then. */
    public void quarantinedUntil(final long atNs) {
        quarantinedUntilNs = Math.max(quarantinedUntilNs, atNs);
    }

    /** End of the last quarantine, in ns since the start of the run; 0 if there was none. */
    public long quarantinedUntilNs() {
        return quarantinedUntilNs;
    }

    /** Notes that {@code member} asks to leave its group. */
    public void leaving(final GroupMember member) {
        leaving.add(member);
    }

    /** Whether a member of this name has asked to leave. */
    public boolean isLeaving(final GroupMember member) {
        return leaving.contains(member);
    }

    /** Notes that the node announces its departure, before which it removes its members from their groups. */
    public void leaving(final NodeId node) {
        leavingNodes.add(node);
    }

    /** Whether the node has ever announced its departure. */
    boolean hasSaidLeave(final NodeId node) {
        return leavingNodes.contains(node);
    }

    /** Notes that {@code process} is gone. */
    public void crashed(final ProcessId process) {
        crashed.add(process);
    }

    /** Notes that {@code process} was up, and in the group as {@code member}, when the run had drained. */
    public void settled(final ProcessId process, final GroupMember member) {
        settled.put(process, member);
    }

    /** The processes that were up and in the group when the run had drained; empty if it never did. */
    public Map<ProcessId, GroupMember> settled() {
        return Collections.unmodifiableMap(settled);
    }

    /** All processes whose group member received anything, in the order of the first events. */
    public List<ProcessId> processes() {
        return List.copyOf(events.keySet());
    }

    /** The events that the group member of one process received, in order. */
    public List<Event> eventsOf(final ProcessId process) {
        return events.getOrDefault(process, List.of());
    }

    /** What nodes did to reload their configuration files. */
    public ReloadTrace reloads() {
        return reloads;
    }

    /** What votequorum reported. */
    public QuorumTrace quorum() {
        return quorum;
    }

    /** The further members of groups. */
    public GroupTrace groups() {
        return groups;
    }

    /** The messages that were accepted from one process. */
    public List<MessageId> acceptedOf(final ProcessId process) {
        return accepted.getOrDefault(process, List.of());
    }

    /** Whether the process is gone. */
    public boolean isCrashed(final ProcessId process) {
        return crashed.contains(process);
    }

    /**
     * Notes that the trace ends while messages are on their way, which processes on a last ring would still have
     * delivered.
     */
    public void cutShort() {
        isCutShort = true;
    }

    /** Whether the trace ends while messages are on their way. */
    public boolean isCutShort() {
        return isCutShort;
    }
}
