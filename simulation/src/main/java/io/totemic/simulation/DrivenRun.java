/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import com.typesafe.config.Config;
import io.totemic.TotemicNode;
import io.totemic.TotemicSettings;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.simulation.check.Checker;
import io.totemic.simulation.check.Checkers;
import io.totemic.simulation.check.EverythingDelivered;
import io.totemic.simulation.check.Liveness;
import io.totemic.simulation.check.SelfDelivery;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.check.TraceHash;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.user.Findings;
import io.totemic.simulation.user.Owner;
import io.totemic.simulation.user.ReplicaWatch;
import io.totemic.simulation.user.RunLog;
import io.totemic.simulation.user.RunOnlooker;
import io.totemic.simulation.user.UserCode;
import io.totemic.spi.NodeResources;
import io.totemic.spi.NodeServices;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A run that advances only when it is told to, with actors of a user on its nodes. Each node also has its member of the
 * common group, as in every simulation, so that all checkers have something to check. Created by
 * {@link DrivenSimulation}.
 */
@InternalApi
public final class DrivenRun {

    /** Hundreds of times what a node needs, since actors of users may do more. */
    private static final long STEPS_PER_NODE_AND_SECOND = 400_000L;

    private static final long ENDING_NS = 1_000_000L;

    private final SimulatedSystem system;
    private final SimulatedScheduling scheduling;
    private final ClusterSettings settings;
    private final long settleNs;
    private final Trace trace = new Trace();
    private final List<String> failures = new ArrayList<>();
    private final Workload workload;
    private final NodeTasks tasks;
    /** Null in a run without the agent, as is {@link #replicas}. */
    private final UserCode userCode;

    private final ReplicaWatch replicas;
    private final RunOnlooker onlooker;
    private final SimulatedNetwork network;
    private final SimulatedNodes nodes;
    private final TreeMap<NodeId, NodeActors> actors = new TreeMap<>();
    private final List<ActorRef<?>> outside = new ArrayList<>();
    private final TreeSet<NodeId> handingOver = new TreeSet<>();
    private final TreeSet<NodeId> startingAgain = new TreeSet<>();
    private Consumer<NodeId> onStarted = node -> {};
    private Throwable cause;
    private boolean hasUsers;
    private boolean needsHealing;
    private long disturbedUntilNs;
    private boolean isRunning;
    private boolean hasEnded;

    DrivenRun(final SimulatedSystem system, final long seed, final ClusterSettings settings, final boolean hasAgent) {
        this.system = system;
        this.settings = settings;
        scheduling = system.scheduling();
        system.begin(seed, Long.MAX_VALUE);
        final ClusterConfig config = settings.cluster();
        settleNs = SimulatedConfig.settleNs(config);
        trace.conditions(Trace.Conditions.FAULTS);
        trace.windowFrames(config.totem().windowSizeMessages());
        SimulatedConfig.noteQuorum(config, trace);
        final CpgSettings groups =
                TotemicSettings.groups(system.shared().settings().config().getConfig("totemic.groups"));
        workload = new Workload(scheduling, trace, groups.stallNs());
        tasks = new NodeTasks(scheduling, this::onActorFailure);
        userCode = hasAgent ? new UserCode(scheduling, seed) : null;
        onlooker = hasAgent ? new RunOnlooker(userCode) : null;
        replicas = hasAgent ? new ReplicaWatch(userCode, onlooker) : null;
        scheduling.watchTasks(hasAgent ? new UserTasks(userCode, replicas, tasks, () -> !failures.isEmpty()) : tasks);
        if (hasAgent) {
            PekkoLog.listen(system.shared(), userCode);
            scheduling.drainTasks();
        }
        network = new SimulatedNetwork(scheduling, settings.nodes(), LinkConditions.CALM);
        nodes = new SimulatedNodes(
                system,
                SimulatedConfig.nodeSettings(config, groups, 0),
                network,
                false,
                trace,
                new Lives(),
                violation -> failures.add("Invariant: " + violation));
    }

    /** Sets a callback that receives each node that starts, before the node does anything. */
    public void onStarted(final Consumer<NodeId> newOnStarted) {
        onStarted = newOnStarted;
    }

    /** The settings of the cluster. */
    public ClusterSettings settings() {
        return settings;
    }

    /** Whether this node holds a lock, or an office such as that of a leader or singleton. False without the agent. */
    public boolean isHolder(final NodeId node) {
        return replicas != null && isUp(node) && replicas.isHolder(processOf(node));
    }

    /** What runs the code of the user; empty in a run without the agent. */
    public Optional<UserCode> userCode() {
        return Optional.ofNullable(userCode);
    }

    /** Which threads of the user wait without a deadline, and who holds a lock. Each begins a new line. */
    public String describeWaits() {
        return userCode == null ? "" : userCode.describeWaits() + replicas.describeHolders();
    }

    /**
     * The process of a node.
     *
     * @throws IllegalStateException if the node is down
     */
    public Owner processOf(final NodeId node) {
        actorsOf(node);
        return nodes.running(node);
    }

    /** Runs code of the user that does not block, as a part of this node. */
    public <T> T within(final NodeId node, final Supplier<T> code) {
        return scheduling.watch().within(processOf(node), true, code);
    }

    /** Whether time cannot pass, because the test has failed or has been waiting for this moment. */
    public boolean isHalted() {
        return scheduling.watch().isHalted();
    }

    /** Virtual time since the start of the run, in ns. */
    public long nowNs() {
        return scheduling.nowNs();
    }

    /**
     * How long a healed cluster may take from now on to be one ring that has delivered everything, in ns. Includes the
     * quarantine of nodes that came and went too often.
     */
    public long settleNs() {
        return settleNs + Math.max(0, trace.quarantinedUntilNs() - scheduling.nowNs());
    }

    /** Everything that has happened so far. */
    public Trace trace() {
        return trace;
    }

    /**
     * Makes the node leave as its application would: replicas on it hand over first. If it is started meanwhile, it
     * starts again once it has ended.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the node's end shows the result
    public void leave(final NodeId node) {
        if (!isUp(node) || actorsOf(node).totemic().replicas().status().isEmpty()) {
            apply(new Action.Leave(node));
        } else if (handingOver.add(node)) {
            // A node that fails meanwhile ends at that moment, without an action.
            final var _ = actorsOf(node).totemic().whenTerminated().exceptionally(failure -> {
                scheduling.schedule(1, this::startAgain);
                return null;
            });
            actorsOf(node).totemic().leave();
        }
    }

    /** Whether the node is leaving, and will be started again once it has ended. */
    public boolean isRestarting(final NodeId node) {
        return startingAgain.contains(node) || nodes.isRestarting(node);
    }

    /** Applies the action at once. */
    public void apply(final Action action) {
        if (action instanceof Action.Crash crash && isUp(crash.node())) {
            final SimulatedNode crashed = nodes.running(crash.node());
            crashed.cutPower();
            userCode().ifPresent(code -> code.onCrash(crashed));
        }
        applyInOrder(action);
        userCode().ifPresent(UserCode::checkpoint);
    }

    /** A node that gives up ends like one that crashes, but the code of its application still hears of that. */
    private void applyInOrder(final Action action) {
        if (action.isOfMember()) {
            // Users have members of their own.
            return;
        }
        if (action instanceof Action.Start start && handingOver.contains(start.node())) {
            startingAgain.add(start.node());
            return;
        }
        if (!nodes.apply(action)) {
            workload.apply(action);
        }
        disturbedUntilNs = Math.max(disturbedUntilNs, scheduling.nowNs());
        if (action.isOfVotes()) {
            trace.quorum().notPlain();
        } else if (action instanceof Action.Slow slow) {
            trace.quorum().disturbed(slow.node());
        } else if (action instanceof Action.Pause pause) {
            trace.quorum().disturbed(pause.node());
            disturbedUntilNs = Math.max(disturbedUntilNs, scheduling.nowNs() + pause.durationNs());
        }
        needsHealing |= action instanceof Action.Slow
                || action instanceof Action.SlowDisk
                || action instanceof Action.Partition
                || action instanceof Action.Cut
                || action instanceof Action.Congest
                || action instanceof Action.Degrade;
        if (action instanceof Action.Leave || action instanceof Action.Crash) {
            startAgain();
        }
    }

    /** Starts nodes whose start had to wait until they had handed over and left, or had crashed. */
    private void startAgain() {
        handingOver.removeIf(node -> !isUp(node));
        for (final NodeId node : List.copyOf(startingAgain)) {
            if (!handingOver.contains(node)) {
                startingAgain.remove(node);
                apply(new Action.Start(node));
            }
        }
    }

    /** The host of this node. The first call must come before the node's first start. */
    public SimulatedHost host(final NodeId node) {
        trace.quorum().rostersChange();
        return nodes.host(node, settings.cluster(), () -> actors.get(node).totemic());
    }

    /** Makes each ring look old: its seqs begin behind this one. Call it before the first start. */
    public void beginRingsBehind(final int seq) {
        nodes.beginRingsBehind(seq);
    }

    /** Lets the nodes encrypt their frames. Call it before the first start. */
    public void encrypt() {
        nodes.encrypt();
    }

    /** From its next start on, the node has this {@code totemic.client_lease}. */
    public void setClientLease(final NodeId node, final int leaseMs) {
        nodes.setClientLease(node, leaseMs);
    }

    /** Lets a reload turn encryption on. Call it before the first start. */
    public void allowEncryption() {
        nodes.allowEncryption();
    }

    /** Makes the file of a node ask for encryption. A running node notices that after this time. */
    public void writeEncryption(final NodeId node, final long noticedAfterNs) {
        nodes.writeEncryption(node, noticedAfterNs);
    }

    /** Gives a node that is down the key files of another one. */
    public void copyKeys(final NodeId from, final NodeId to) {
        nodes.copyKeys(from, to);
    }

    /** Lets no actor on the replica dispatcher of this node handle a message until {@link #heal}. */
    public void blockReplicaDispatcher(final NodeId node) {
        tasks.blockDispatcher(node);
    }

    /** Changes a byte in each file of the durable replicas of this node. */
    public void damageDurableState(final NodeId node) {
        nodes.replicaFiles(node).damage();
    }

    /** Lets the writes of the durable replicas of this node fail until {@link #heal}. */
    public void failDurableWrites(final NodeId node) {
        nodes.replicaFiles(node).fail(true);
    }

    /** Lets the replicas on this node handle no more messages, or ends that. */
    public void setReplicasBlocked(final NodeId node, final boolean areBlocked) {
        final NodeSet before = tasks.withBlockedReplicas();
        tasks.blockReplicas(areBlocked ? before.plus(node) : before.minus(node));
    }

    /** Cuts one of the redundant links in one direction, or ends that. */
    public void setLinkCut(final int link, final NodeSet from, final NodeSet to, final boolean isCut) {
        disturbedUntilNs = Math.max(disturbedUntilNs, scheduling.nowNs());
        needsHealing |= isCut;
        network.setLinkCut(link, from, to, isCut);
    }

    /** Loses the data frames that are longer than this until {@link #heal}. */
    public void loseLongData(final NodeSet from, final NodeSet to, final int maxBytes) {
        disturbedUntilNs = Math.max(disturbedUntilNs, scheduling.nowNs());
        needsHealing = true;
        network.narrow(from, to, maxBytes);
    }

    /** How many frames the network has carried so far. */
    public long carriedFrames() {
        return network.counts().carried();
    }

    /** How many messages the actors of all nodes have handled so far. */
    public long handledMessages() {
        return scheduling.messages();
    }

    /** Ends every fault of the network, of disks and of running nodes. Nodes that are down stay down. */
    public void heal() {
        nodes.heal();
        tasks.unblock();
        tasks.release();
        userCode().ifPresent(UserCode::onHealed);
        disturbedUntilNs = scheduling.nowNs();
        needsHealing = false;
    }

    /**
     * Runs everything up to this time.
     *
     * @throws IllegalStateException if the run seems to have no end
     */
    public void runUntil(final long untilNs) {
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(untilNs - scheduling.nowNs()) + 1;
        scheduling.boundSteps(seconds * settings.nodes() * STEPS_PER_NODE_AND_SECOND);
        isRunning = true;
        try {
            scheduling.runUntil(untilNs);
        } catch (final SimulatedScheduling.Hang hang) {
            throw new IllegalStateException("the run does not come to rest: " + hang.getMessage(), hang);
        }
        isRunning = false;
    }

    /** Whether the node is up. */
    public boolean isUp(final NodeId node) {
        return nodes.running(node) != null;
    }

    /** What the node last reported to its actors. */
    public NodeView view(final NodeId node) {
        return isUp(node) ? actors.get(node).view() : NodeView.down(node);
    }

    /**
     * The node as its actors see it.
     *
     * @throws IllegalStateException if it is down
     */
    public TotemicNode totemic(final NodeId node) {
        hasUsers = true;
        trace.quorum().openToUsers();
        return actorsOf(node).totemic();
    }

    /**
     * Spawns an actor on the running incarnation of the node.
     *
     * @throws IllegalStateException if the node is down
     */
    public <T> ActorRef<T> spawn(final NodeId node, final Behavior<T> behavior, final String name) {
        final NodeActors host = actorsOf(node);
        hasUsers = true;
        return host.spawn(behavior, name, true);
    }

    /** What the services of a running node share. */
    public NodeResources resources(final NodeId node) {
        return NodeServices.of(actorsOf(node).totemic()).resources();
    }

    /** Spawns an actor that belongs to no node. */
    public <T> ActorRef<T> spawnOutside(final Behavior<T> behavior, final String name) {
        final ActorRef<T> actor = scheduling.watch().within(null, false, () -> system.spawn(behavior, name));
        outside.add(actor);
        return actor;
    }

    /** What has failed so far: protocol actors and actors of users. Also names a foreign thread that took part. */
    public List<String> failures() {
        final List<String> all = new ArrayList<>(failures);
        userCode().ifPresent(code -> all.addAll(code.findings().texts()));
        if (scheduling.foreignThread() != null) {
            all.add("thread " + scheduling.foreignThread()
                    + " submitted a task to the simulation, but is not one of its threads."
                    + " Start it in the test method, or with startThread");
        }
        return all;
    }

    /** The exception of the first actor that failed; null if there is none. */
    public Throwable cause() {
        return cause != null || userCode == null ? cause : userCode.findings().cause();
    }

    /** The last checks of the user's code, which add to the {@link #failures}. */
    public void finishUserCode() {
        if (userCode != null) {
            userCode.finish();
            onlooker.finish();
            replicas.compareAll();
        }
    }

    /**
     * Runs the checkers, and returns the violations. Liveness is checked only if the cluster was healed and then had
     * its time; that everything was delivered, only if in addition no actors of users may have just sent something.
     */
    public List<String> check() {
        final List<String> violations = new ArrayList<>();
        final boolean isSettled = !needsHealing
                && scheduling.nowNs() - Math.max(disturbedUntilNs, trace.quarantinedUntilNs()) >= settleNs;
        if (isSettled) {
            nodes.running().forEach(node -> trace.up(node.process(), settings.nodes()));
            workload.settled();
        }
        if (hasUsers) {
            trace.cutShort();
        }
        for (final Checker checker : Checkers.ALL) {
            final boolean needsRest = checker instanceof SelfDelivery || checker instanceof EverythingDelivered;
            if (checker instanceof Liveness ? isSettled : !needsRest || (isSettled && !hasUsers)) {
                checker.check(trace, Simulation.report(checker, violations));
            }
        }
        return violations;
    }

    /**
     * A hash that is equal for two runs only if everything happened in the same order and at the same times in both.
     */
    public String hash() {
        return TraceHash.of(trace, scheduling.digest());
    }

    /** The settings of the actor system in which the nodes run. */
    public Config systemSettings() {
        return system.shared().settings().config();
    }

    /** Ends the threads of the user's code. What they do in their {@code finally} blocks is no finding. */
    void endThreads() {
        if (userCode != null) {
            onlooker.close();
            userCode.close();
        }
    }

    /** Ends all nodes and actors. Returns whether the actor system can be used for another run. */
    boolean end() {
        if (userCode != null) {
            // Nothing else needs stopping, since the actor system has no threads and is not used again.
            endThreads();
            return false;
        }
        if (isRunning) {
            return false;
        }
        if (!hasEnded) {
            hasEnded = true;
            nodes.endAll();
            outside.forEach(system::stopFamily);
            runUntil(scheduling.nowNs() + ENDING_NS);
        }
        return true;
    }

    private NodeActors actorsOf(final NodeId node) {
        if (!isUp(node)) {
            throw new IllegalStateException("node " + node + " is down");
        }
        return actors.get(node);
    }

    private void onActorFailure(final SimulatedNode node, final String actor, final Throwable failure) {
        if (userCode != null) {
            userCode.thrown(node, "actor " + actor, failure);
            return;
        }
        final Throwable own = Findings.thrownIn(failure);
        failures.add("actor " + actor + " on node " + node.process().node() + " failed: " + own);
        if (cause == null) {
            cause = own;
        }
    }

    private final class Lives implements SimulatedNodes.Lives {
        @Override
        public void started(final SimulatedNode node, final RingNames names) {
            workload.started(node, names);
            final NodeId id = node.process().node();
            final NodeActors started = scheduling
                    .watch()
                    .within(
                            node,
                            false,
                            () -> new NodeActors(
                                    system,
                                    node,
                                    Schedule.nodes(IntStream.rangeClosed(1, settings.nodes())
                                            .toArray()),
                                    settings.hasSystemPerNode(),
                                    tasks,
                                    () -> applyInOrder(new Action.Leave(id)),
                                    () -> applyInOrder(new Action.Crash(id)),
                                    view -> log(node, view)));
            actors.put(id, started);
            final NodeResources resources = resources(id);
            node.leavesWhen(() -> nodes.running(id) != node
                    || handingOver.contains(id)
                    || resources.users().isLeaving());
            if (userCode != null) {
                replicas.watch(node, resources.registry());
                started.ownSystem().ifPresent(own -> PekkoLog.listen(own, userCode));
                userCode.log().add(node, RunLog.Kind.RING, "starts");
                node.whenResumed(() -> userCode.log().add(node, RunLog.Kind.RING, "goes on after its pause"));
                node.whenDead(() -> userCode.log().add(node, RunLog.Kind.RING, "ends"));
            }
            onStarted.accept(id);
        }

        private void log(final SimulatedNode node, final NodeView view) {
            final String text = view.verdict() == QuorumVerdict.State.PENDING
                    ? "has no ring"
                    : "is on ring " + view.ringId() + " of {" + view.members() + "}, "
                            + (view.isQuorate() ? "with" : "without") + " quorum";
            userCode().ifPresent(code -> code.log().add(node, RunLog.Kind.RING, text));
        }

        @Override
        public void ended(final Trace.ProcessId process) {
            workload.ended(process);
        }
    }
}
