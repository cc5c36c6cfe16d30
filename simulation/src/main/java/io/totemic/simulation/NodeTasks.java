/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.spi.ReplicaRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.RootActorPath;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.sysmsg.Failed;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;

/**
 * Knows which node each task belongs to, including those of child actors. While a node is paused its tasks wait. After
 * a task of a user's actor the node's ring loop takes a turn, and a failure of such an actor is reported even if nobody
 * watches it.
 */
final class NodeTasks implements SimulatedScheduling.TaskWatch {

    /** Notified of actors that failed without being handled by a supervisor. */
    interface Failures {
        void failed(SimulatedNode node, String actor, Throwable cause);
    }

    private static final double NS_PER_SECOND = 1e9;
    private static final int BESIDE_NS = 200_000;
    private static final int SLOW_BESIDE_NS = 50_000_000;

    /** One in this many tasks of other threads is slow. */
    private static final int SLOW_TASKS = 8;

    private record Owner(SimulatedNode node, boolean isProtocolActor, boolean isOnReplicaDispatcher) {}

    private final SimulatedScheduling scheduling;
    private final Failures failures;
    private final Map<String, Owner> byActor = new HashMap<>();
    // Only for look-ups, since its order differs between runs.
    private final IdentityHashMap<ActorSystem, Owner> bySystem = new IdentityHashMap<>();
    private final Map<SimulatedNode, List<Runnable>> held = new LinkedHashMap<>();
    private final IdentityHashMap<SimulatedNode, ReplicaRegistry> replicas = new IdentityHashMap<>();
    private final Map<Runnable, SimulatedNode> blocked = new LinkedHashMap<>();
    private NodeSet withBlockedReplicas = NodeSet.EMPTY;
    private NodeSet withBlockedDispatcher = NodeSet.EMPTY;

    NodeTasks(final SimulatedScheduling scheduling, final Failures failures) {
        this.scheduling = scheduling;
        this.failures = failures;
        LogLabels.takeFrom(this);
    }

    /** Notes that this actor, which the simulation has spawned, and all actors below it are part of the node itself. */
    void ownProtocolActor(final SimulatedNode node, final ActorRef<?> actor) {
        byActor.put(actor.path().name(), new Owner(node, true, false));
    }

    /**
     * Notes that this actor, which the simulation has spawned, and all actors below it are a user's actors on the node.
     */
    void own(final SimulatedNode node, final ActorRef<?> actor) {
        byActor.put(actor.path().name(), new Owner(node, false, false));
    }

    /** The same for an actor that runs on the replica dispatcher in production, as its children do. */
    void ownOnReplicaDispatcher(final SimulatedNode node, final ActorRef<?> actor) {
        byActor.put(actor.path().name(), new Owner(node, false, true));
    }

    /** Notes that all actors of the system are a user's actors on the node. */
    void own(final SimulatedNode node, final org.apache.pekko.actor.typed.ActorSystem<?> system) {
        bySystem.put(Adapter.toClassic(system), new Owner(node, false, false));
    }

    /** Notes which replicas run on the node. */
    void own(final SimulatedNode node, final ReplicaRegistry ofNode) {
        replicas.put(node, ofNode);
    }

    /** The replicas on exactly these nodes handle no messages, also after a restart. */
    void blockReplicas(final NodeSet nodes) {
        withBlockedReplicas = nodes;
        withBlockedDispatcher = withBlockedDispatcher.and(nodes);
        releaseReplicas();
    }

    /** The replicas on this node and the actors between them and their callers handle no messages. */
    void blockDispatcher(final NodeId node) {
        withBlockedDispatcher = withBlockedDispatcher.plus(node);
        blockReplicas(withBlockedReplicas.plus(node));
    }

    /** Lets all replicas and dispatchers run again. */
    void unblock() {
        blockReplicas(NodeSet.EMPTY);
    }

    NodeSet withBlockedReplicas() {
        return withBlockedReplicas;
    }

    private boolean areReplicasBlocked(final SimulatedNode node) {
        return withBlockedReplicas.contains(node.process().node()) && !node.isDead();
    }

    private boolean isBlocked(final Owner owner, final Mailbox mailbox) {
        final SimulatedNode node = owner.node();
        return areReplicasBlocked(node)
                && ((owner.isOnReplicaDispatcher()
                                && withBlockedDispatcher.contains(node.process().node()))
                        || replicas.get(node).runsIn(mailbox.actor().self().path()));
    }

    private void releaseReplicas() {
        for (final Runnable task : List.copyOf(blocked.keySet())) {
            if (!areReplicasBlocked(blocked.get(task))) {
                blocked.remove(task);
                scheduling.execute(task);
            }
        }
    }

    @Override
    public boolean holds(final Runnable task) {
        final Owner owner = ownerOf(task);
        if (owner != null && isBlocked(owner, (Mailbox) task)) {
            blocked.put(task, owner.node());
            return true;
        }
        if (owner == null || owner.node().pauseLeftNs() <= 0) {
            return false;
        }
        List<Runnable> waiting = held.get(owner.node());
        if (waiting == null) {
            waiting = new ArrayList<>();
            held.put(owner.node(), waiting);
            scheduling.schedule(owner.node().pauseLeftNs(), () -> release(owner.node()));
        }
        waiting.add(task);
        return true;
    }

    /** Runs a task as another thread of the node would: the ring may move on before it is done. */
    void runBeside(final Runnable task) {
        final boolean isSlow = scheduling.random().nextInt(SLOW_TASKS) == 0;
        scheduling.schedule(
                scheduling.random().nextInt(isSlow ? SLOW_BESIDE_NS : BESIDE_NS),
                scheduling.watch().timer(task, null, false));
    }

    /** Releases the waiting tasks of nodes that are no longer paused, or have ended. */
    void release() {
        List.copyOf(held.keySet()).forEach(this::release);
        releaseReplicas();
    }

    private void release(final SimulatedNode node) {
        if (!held.containsKey(node)) {
            return;
        }
        if (node.pauseLeftNs() > 0) {
            scheduling.schedule(node.pauseLeftNs(), () -> release(node));
            return;
        }
        held.remove(node).forEach(scheduling::execute);
    }

    /** The time, and the node whose task is running, such as {@code 12.510505 node 2}. */
    String label() {
        final Owner owner = ownerOf(scheduling.running());
        return String.format(
                Locale.ROOT,
                "%11.6f node %s",
                scheduling.nowNs() / NS_PER_SECOND,
                owner == null ? "-" : owner.node().process().node());
    }

    @Override
    public void ran(final Runnable task) {
        final Owner owner = ownerOf(task);
        if (owner == null || owner.isProtocolActor()) {
            return;
        }
        owner.node().wake();
        final Mailbox mailbox = (Mailbox) task;
        if (mailbox.isSuspended() && !mailbox.isClosed()) {
            noteFailure(owner.node(), mailbox.actor());
        }
    }

    private Owner ownerOf(final Runnable task) {
        if (!(task instanceof Mailbox mailbox) || mailbox.actor() == null) {
            return null;
        }
        final ActorCell actor = mailbox.actor();
        final Owner owner = bySystem.get(actor.getSystem());
        return owner != null ? owner : byActor.get(topLevelName(actor.self().path()));
    }

    /** For {@code /system/counter-7/child} this is {@code counter-7}. */
    private static String topLevelName(final ActorPath path) {
        ActorPath top = path;
        ActorPath guardian = path.parent();
        while (!(guardian.parent() instanceof RootActorPath)) {
            top = guardian;
            guardian = guardian.parent();
        }
        return top.name();
    }

    /** Reports that an actor of a user on the node has failed. */
    void failed(final SimulatedNode node, final ActorRef<?> actor, final Throwable cause) {
        failures.failed(node, actor.path().toStringWithoutAddress(), cause);
    }

    /**
     * Reports a failure that the actor has sent to its parent, which has not read it yet. A child of a failed actor is
     * suspended as well, but has sent nothing.
     */
    private void noteFailure(final SimulatedNode node, final ActorCell actor) {
        final ActorCell parent = (ActorCell) ((ActorRefWithCell) actor.parent()).underlying();
        SystemMessage message = parent.mailbox()._systemQueueDoNotCallMeDirectly();
        while (message != null) {
            if (message instanceof Failed failed && failed.child().equals(actor.self())) {
                if (!isHandledBy(parent, failed)) {
                    failures.failed(node, actor.self().path().toStringWithoutAddress(), failed.cause());
                }
                return;
            }
            message = message.next();
        }
    }

    /**
     * A classic actor supervises its children. A typed one that watches a child hears of its failure, and fails itself
     * unless it handles that. Totemic's own parents, such as that of a singleton, would hide the failure.
     */
    private static boolean isHandledBy(final ActorCell parent, final Failed failed) {
        if (!(parent.actor() instanceof ActorAdapter<?> typed)) {
            return parent.actor() != null
                    && !parent.actor().getClass().getName().startsWith("org.apache.pekko.stream.")
                    && !(failed.cause() instanceof ActorInitializationException);
        }
        Behavior<?> behavior = typed.currentBehavior();
        while (behavior instanceof InterceptorImpl<?, ?> interceptor) {
            behavior = interceptor.nestedBehavior();
        }
        return parent.isWatching(failed.child())
                && !behavior.getClass().getName().startsWith("io.totemic.");
    }
}
