/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;

/**
 * Something that is done to a cluster at one moment. An action that makes no sense at that moment, such as a crash of a
 * node that is down, has no effect, so that any part of a schedule is a valid schedule.
 */
public sealed interface Action {

    /** The node starts. If it is leaving, it starts once that incarnation has ended. */
    record Start(NodeId node) implements Action {}

    /** The node dies without notice to the others. */
    record Crash(NodeId node) implements Action {}

    /**
     * An error is thrown in a protocol actor of the node, in the middle of a step: at the {@code calls}th time, counted
     * from 1, that the actor's core adds an effect or the actor applies one. Has no effect if the node does not have
     * this actor, or if the node ends or is healed before that.
     */
    record Throw(NodeId node, ThrownError error, ProtocolActor actor, int calls) implements Action {}

    /**
     * The other nodes are told that the process of this node has ended. The report comes from its host, perhaps late,
     * or is forged. A process that is still running is never reported.
     */
    record TellWill(NodeId node, Life life) implements Action {}

    /** The process that is reported as ended. */
    enum Life {
        /** The last process of the node. */
        LAST,
        /** The process before the last one. */
        BEFORE,
        /** A process that never existed. */
        FORGED
    }

    /** The node sends LEAVE and ends. */
    record Leave(NodeId node) implements Action {}

    /**
     * The whole node is suspended for this time, as under SIGSTOP or during a full garbage collection. Whatever arrives
     * meanwhile waits.
     */
    record Pause(NodeId node, long durationNs) implements Action {}

    /**
     * Only in tests of applications: the next fault waits until the node's code has taken so many steps of this name.
     * With {@code isCall}, the code that meanwhile makes this call of the named method stalls until that fault.
     */
    record Await(NodeId node, boolean isCall, String name, int times) implements Action {

        /** The next fault waits until all that takes no time has happened. */
        public static Await restOfInstant(final NodeId node) {
            return new Await(node, false, "rest of the instant", 0);
        }

        public boolean isRestOfInstant() {
            return times == 0;
        }
    }

    /** Only in tests of applications: a {@link Crash} that the host of the node reports. */
    record Kill(NodeId node) implements Action {}

    /** Only in tests of applications: a {@link Leave} that waits until the replicas of the node have handed over. */
    record HandOver(NodeId node) implements Action {}

    /** Only in tests of applications: the node leaves if it is up, and starts with the new or old version. */
    record Deploy(NodeId node, boolean isNew) implements Action {}

    /** A turn of the node's ring loop takes {@code factor} times as long; 1 is normal speed. */
    record Slow(NodeId node, int factor) implements Action {}

    /**
     * The node's clock jumps ahead by {@code byNs}. A negative jump has no effect, since only wall clocks go back, and
     * the protocol uses none.
     */
    record JumpClock(NodeId node, long byNs) implements Action {}

    /** From its next start on, the node has this level. Without this action it has the current one. */
    record Build(NodeId node, Level level) implements Action {}

    /**
     * The node's ring id file is lost or damaged, which is the same to the node: its next incarnation starts without a
     * stored ring id.
     */
    record LoseDisk(NodeId node) implements Action {}

    /** The node's ring id file contains this sequence, unsigned. The next incarnation of the node starts above it. */
    record StoreRing(NodeId node, long ringSeq) implements Action {}

    /** Each write of the node's ring id takes this long from now on; 0 is normal. */
    record SlowDisk(NodeId node, long writeNs) implements Action {}

    /**
     * The network splits into these parts. A node that is in none of them is isolated. Replaces an earlier partition.
     */
    record Partition(List<NodeSet> parts) implements Action {
        public Partition {
            parts = List.copyOf(parts);
        }
    }

    /** The partition ends. One-way cuts remain. */
    record Join() implements Action {}

    /** All frames from {@code from} to {@code to} are dropped. The opposite direction is not affected. */
    record Cut(NodeSet from, NodeSet to) implements Action {}

    /** Ends a {@link Cut}. */
    record Mend(NodeSet from, NodeSet to) implements Action {}

    /** From now on these conditions apply to the links from {@code from} to {@code to}, for frames of these streams. */
    record Degrade(NodeSet from, NodeSet to, List<FrameStream> streams, LinkConditions conditions) implements Action {
        public Degrade {
            streams = List.copyOf(streams);
        }
    }

    /** The links from {@code from} to {@code to} behave like all others again. */
    record Restore(NodeSet from, NodeSet to) implements Action {}

    /** Gives the switch port through which a node receives these conditions; {@link PortConditions#CLEAR} ends that. */
    record Congest(NodeId node, PortConditions port) implements Action {}

    /** The node's member of the common group sends this many messages of up to {@code maxBytes} bytes. */
    record Send(NodeId node, int messages, int maxBytes) implements Action {}

    /** The node's member leaves the common group and joins it again after {@code awayNs}. */
    record LeaveGroup(NodeId node, long awayNs) implements Action {}

    /**
     * A further member on the node joins the group with this number, unless the node already has its maximum of members
     * in that group.
     *
     * @param windowBytes how many bytes the member may receive without consuming them; 0 for no limit
     * @param paceNs interval at which the member reports what it has consumed; 0 for at once
     */
    record JoinMember(NodeId node, int group, long windowBytes, long paceNs) implements Action {}

    /** One of the further members of the node leaves its group. {@code which} is taken modulo their number. */
    record LeaveMember(NodeId node, int which) implements Action {}

    /** One of the further members of the node dies. */
    record KillMember(NodeId node, int which) implements Action {}

    /** One of the further members of the node consumes nothing for this time. */
    record StallMember(NodeId node, int which, long durationNs) implements Action {}

    /**
     * One of the further members of the node sends this many messages of up to {@code maxBytes} bytes. If that is more
     * than fits into one piece, the first message has exactly this length.
     */
    record SendFrom(NodeId node, int which, int messages, int maxBytes) implements Action {}

    /** An operator on {@code node} changes the votes of node {@code of}. */
    record SetVotes(NodeId node, NodeId of, int votes) implements Action {}

    /** An operator on the node changes the expected votes of the cluster. */
    record SetExpectedVotes(NodeId node, int votes) implements Action {}

    /** An operator on the node cancels {@code wait_for_all}. */
    record CancelWaitForAll(NodeId node) implements Action {}

    /**
     * An operator stores the second key of the cluster on the node, next to the first, and has the node load it if it
     * is up.
     */
    record LoadKey(NodeId node) implements Action {}

    /**
     * An operator writes the configuration file of the node. The first file, if it is there before the node starts, is
     * also the roster that the cluster has agreed on, as if the node had been part of it.
     *
     * @param votes of nodes 1, 2, ...; those with none are not in the nodelist
     */
    record WriteVotes(NodeId node, List<Integer> votes) implements Action {
        public WriteVotes {
            votes = List.copyOf(votes);
        }
    }

    /** An operator on the node requests that all nodes seal with the first or the second key. */
    record ActivateKey(NodeId node, int key) implements Action {}

    /** An operator on the node requests that all nodes drop the first or the second key. */
    record RetireKey(NodeId node, int key) implements Action {}

    /** An operator writes the configuration file of the node. If it is not valid, the node refuses to reload it. */
    record WriteFile(NodeId node, boolean isValid) implements Action {}

    /** An operator on the node requests that all nodes reload their configuration files. */
    record Reload(NodeId node) implements Action {}

    /**
     * An application on the node proposes its votes to all nodes. In a run with such proposals, nodes have no
     * configuration files that they could reload.
     */
    record Propose(NodeId node) implements Action {}

    /** Whether the action is about configuration files. */
    default boolean isOfFiles() {
        return this instanceof WriteFile
                || this instanceof WriteVotes
                || this instanceof Reload
                || this instanceof Propose;
    }

    /** Whether the action is about keys. */
    default boolean isOfKeys() {
        return this instanceof LoadKey || this instanceof ActivateKey || this instanceof RetireKey;
    }

    /** The node of the operator, for an action that is about keys. */
    default NodeId keyOperator() {
        if (this instanceof LoadKey load) {
            return load.node();
        }
        return this instanceof ActivateKey activate ? activate.node() : ((RetireKey) this).node();
    }

    /** Whether the action is an operator's change to votequorum. */
    default boolean isOfVotes() {
        return this instanceof SetVotes || this instanceof SetExpectedVotes || this instanceof CancelWaitForAll;
    }

    /** Whether the action is about a further member of a group. */
    default boolean isOfMember() {
        return this instanceof JoinMember
                || this instanceof LeaveMember
                || this instanceof KillMember
                || this instanceof StallMember
                || this instanceof SendFrom;
    }

    /** Whether the action is over at once, so that it only changes which nodes are up and which hear each other. */
    default boolean isOfStandstill() {
        return this instanceof Start
                || this instanceof StoreRing
                || this instanceof Crash
                || this instanceof Leave
                || this instanceof Partition
                || this instanceof Join
                || this instanceof Cut
                || this instanceof Mend;
    }

    /** Whether the action is normal operation and no fault. */
    default boolean isWork() {
        return this instanceof Send
                || this instanceof LeaveGroup
                || this instanceof Build
                || isOfVotes()
                || isOfKeys()
                || isOfFiles()
                || (isOfMember() && !(this instanceof StallMember));
    }
}
