/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.NamePrefix;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Reply;
import io.totemic.client.Coordinator;
import io.totemic.clientprotocol.Limits;
import io.totemic.config.SystemConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.DrivenRun;
import io.totemic.simulation.NodeView;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.agent.Agent;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.PortConditions;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.Step;
import io.totemic.simulation.user.Aim;
import io.totemic.simulation.user.Owner;
import io.totemic.simulation.user.RunLog;
import io.totemic.simulation.user.UserCode;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A cluster in virtual time. Time passes only during {@code runFor}, {@code runUntil}, {@code await...},
 * {@code settle} and {@code injectFaults}, and while the test method blocks. These methods also throw whatever goes
 * wrong meanwhile, such as an exception in an actor.
 *
 * <p>Nodes have the ids 1, 2, 3, ...; at first all of them are down. Every failure names the seed, the time and the
 * view of each node.
 */
public final class SimulatedCluster {

    /** How long a healthy cluster has after the test to end the wait of a thread. */
    private static final Duration LAST_WAIT = Duration.ofMinutes(1);

    /** Makes tests and the simulation draw different random numbers from one seed. */
    private static final long SALT = 0x2545_F491_4F6C_DD1DL;

    private final DrivenRun run;
    private final long seed;
    private final NodeSet all;
    private final SplittableRandom random;
    private final List<Consumer<NodeId>> onStarted = new ArrayList<>();
    private final ClientNetwork clients = new ClientNetwork(this);
    private final WallClocks wallClocks = new WallClocks(this);

    private final Versions versions = new Versions(this);
    private final Stops stops = new Stops();
    private final InjectedFaults faults;
    private final RingWaits rings;
    private final PassingTime passing;
    private final Coordinators coordinators;
    private NamePrefix prefix;
    private final List<Step> applied = new ArrayList<>();

    private long pausedUntilNs;
    private long healedAtNs = -1;

    SimulatedCluster(final DrivenRun run, final long seed, final int nodes) {
        this.run = run;
        this.seed = seed;
        coordinators = new Coordinators(run);
        prefix = NamePrefix.of(run.systemSettings().getString(NamePrefix.SETTING));
        all = nodes(IntStream.rangeClosed(1, nodes).toArray());
        faults = new InjectedFaults(this, run);
        rings = new RingWaits(this, run);
        passing = new PassingTime(this, run, clients);
        random = new SplittableRandom(seed ^ SALT);
        onStarted.add(versions::onStarted);
        onStarted.add(node -> run.resources(node).wallClock(wallClocks.of(node)));
        onStarted.add(clients::onStarted);
        onStarted.add(coordinators::onStarted);
        run.userCode().ifPresent(code -> code.connect(wallClocks::timeOf, passing::block));
        run.onStarted(node -> List.copyOf(onStarted).forEach(action -> action.accept(node)));
    }

    /** A set of nodes, for methods that take sets. */
    public static NodeSet nodes(final int... ids) {
        return Schedule.nodes(ids);
    }

    /** The time of day on the nodes. */
    public WallClocks wallClocks() {
        return wallClocks;
    }

    /** The seed of this run. */
    public long seed() {
        return seed;
    }

    /** Random numbers derived from the seed, for actors and tests that need some. */
    public SplittableRandom random() {
        return random;
    }

    /** Virtual time since the start of the run. */
    public Duration now() {
        return Duration.ofNanos(run.nowNs());
    }

    /** All configured nodes, whether up or down. */
    public NodeSet all() {
        return all;
    }

    /** Everything that has happened so far, for checks of your own. */
    @InternalApi
    public Trace trace() {
        return run.trace();
    }

    // Actions on nodes.

    /** Starts these nodes, or all nodes if none is given. Nodes that are already up are not affected. */
    public SimulatedCluster start(final int... nodes) {
        (nodes.length == 0 ? all : nodes(nodes)).forEach(node -> act(new Action.Start(node)));
        return this;
    }

    /**
     * Kills these nodes, and their actors with them, without notice to the other nodes. Their disks may lose any part
     * of what was not synced.
     */
    public SimulatedCluster crash(final int... nodes) {
        Arrays.stream(nodes).forEach(node -> act(new Action.Crash(NodeId.of(node))));
        return this;
    }

    /**
     * Kills these nodes, and has their hosts report it to the other nodes, as when a process is killed but its host
     * keeps running.
     */
    public SimulatedCluster kill(final int... nodes) {
        for (final int node : nodes) {
            applied.add(new Step(run.nowNs(), new Action.Crash(NodeId.of(node))));
            note("kill", node);
            run.apply(new Action.Crash(NodeId.of(node)));
        }
        Arrays.stream(nodes).forEach(node -> run.apply(new Action.TellWill(NodeId.of(node), Action.Life.LAST)));
        return this;
    }

    /** Crashes these nodes, if they are up, and starts them again. */
    public SimulatedCluster restart(final int... nodes) {
        return crash(nodes).start(nodes);
    }

    /**
     * Makes these nodes leave: each announces that it leaves, and ends, as soon as the replicas on it have handed over.
     * A node that is started meanwhile starts again once it has ended.
     */
    public SimulatedCluster leave(final int... nodes) {
        Arrays.stream(nodes).forEach(node -> {
            applied.add(new Step(run.nowNs(), new Action.Leave(NodeId.of(node))));
            note("leave", node);
            run.leave(NodeId.of(node));
        });
        return this;
    }

    /** Makes this node announce that it leaves, and end, without waiting for its replicas to hand over. */
    public SimulatedCluster leaveAtOnce(final int node) {
        return act(new Action.Leave(NodeId.of(node)));
    }

    /**
     * Whether the node whose code calls this runs the new version of the application. Call it in the code of {@link
     * #startThreadOnEach}, {@link #spawnOnEach} or {@link #openOnEach}, to choose what to start. Nodes begin with the
     * old version. Once code has asked, {@link #injectFaults} deploys the new one, node by node.
     *
     * @throws IllegalStateException if the caller is the test method or a client
     */
    public boolean isNewVersion() {
        return versions.isNewOn(NodeId.of(callingNode("isNewVersion")));
    }

    /** Makes the node {@link #leave} if it is up, and starts it with the {@linkplain #isNewVersion new version}. */
    public SimulatedCluster deploy(final int node) {
        versions.install(NodeId.of(node), true);
        return this;
    }

    /** Like {@link #deploy}, with the old version. */
    public SimulatedCluster rollBack(final int node) {
        versions.install(NodeId.of(node), false);
        return this;
    }

    /** Sends the clients of a running node away, as a daemon does before it leaves. Completes when it may leave. */
    @InternalApi
    public CompletionStage<Void> dismissClients(final int node) {
        return clients.gatewayOf(NodeId.of(node)).orElseThrow().dismissClients();
    }

    /** Deletes what the node has stored on disk. The node notices this at its next start. */
    public SimulatedCluster loseDisk(final int node) {
        return act(new Action.LoseDisk(NodeId.of(node)));
    }

    /**
     * Changes a byte in each file of the node's durable replicas, before what was appended last. The node notices this
     * at its next start.
     */
    public SimulatedCluster damageDurableState(final int node) {
        note("damageDurableState", node);
        run.damageDurableState(NodeId.of(node));
        return this;
    }

    /** The configuration file and the state directory of the node. Call it before the node's first start. */
    @InternalApi
    public SimulatedHost host(final int node) {
        return run.host(NodeId.of(node));
    }

    /** Makes each ring look old: its seqs begin behind this one, unsigned. Call it before the first start. */
    @InternalApi
    public SimulatedCluster beginRingsBehind(final int seq) {
        run.beginRingsBehind(seq);
        return this;
    }

    /** Lets the nodes encrypt their frames, so that their key can be changed. Call it before the first start. */
    @InternalApi
    public SimulatedCluster encrypt() {
        run.encrypt();
        return this;
    }

    /** Lets a reload turn encryption on, as in the daemon. Call it before the first start. */
    @InternalApi
    public SimulatedCluster allowEncryption() {
        run.allowEncryption();
        return this;
    }

    /** Makes the files of these nodes ask for encryption. Like the daemon, a running node notices that within 2 s. */
    @InternalApi
    public SimulatedCluster writeEncryption(final NodeSet nodes) {
        nodes.forEach(node ->
                run.writeEncryption(node, random.nextLong(Duration.ofSeconds(2).toNanos())));
        return this;
    }

    /** Gives a node that is down the key files of another one. */
    @InternalApi
    public SimulatedCluster copyKeys(final int from, final int to) {
        run.copyKeys(NodeId.of(from), NodeId.of(to));
        return this;
    }

    /**
     * Like {@link #blockReplicas}, and also blocks the actors that take the calls to maps, locks, queues, topics and
     * roles, as a direct callback does that never returns. Needs nodes without an actor system of their own.
     */
    @InternalApi
    public SimulatedCluster blockReplicaDispatcher(final int node) {
        run.blockReplicaDispatcher(NodeId.of(node));
        return this;
    }

    /** Lets the writes of the node's durable replicas fail until the cluster is healed. */
    public SimulatedCluster failDurableWrites(final int node) {
        note("failDurableWrites", node);
        run.failDurableWrites(NodeId.of(node));
        return this;
    }

    /**
     * Blocks all replicas of state machines, maps and locks on the node, as a state machine does that never returns.
     * The node and its other actors continue. This lasts through restarts, until {@link #unblockReplicas} or
     * {@link #heal}.
     */
    public SimulatedCluster blockReplicas(final int node) {
        note("blockReplicas", node);
        run.setReplicasBlocked(NodeId.of(node), true);
        return this;
    }

    /** Ends {@link #blockReplicas}. */
    public SimulatedCluster unblockReplicas(final int node) {
        note("unblockReplicas", node);
        run.setReplicasBlocked(NodeId.of(node), false);
        return this;
    }

    /** Suspends the node and its actors for this duration. Whatever arrives meanwhile waits. */
    public SimulatedCluster pause(final int node, final Duration duration) {
        pausedUntilNs = Math.max(pausedUntilNs, run.nowNs() + duration.toNanos());
        return act(new Action.Pause(NodeId.of(node), duration.toNanos()));
    }

    /**
     * Makes each turn of the node's ring loop take {@code factor} times as long until the cluster is healed. Actors
     * take no virtual time in any case.
     */
    public SimulatedCluster slow(final int node, final int factor) {
        return act(new Action.Slow(NodeId.of(node), factor));
    }

    // Actions on the network.

    /**
     * Splits the network into these parts. A node that is in none of them is isolated. Replaces an earlier partition.
     */
    public SimulatedCluster partition(final NodeSet... parts) {
        return act(new Action.Partition(List.of(parts)));
    }

    /** Ends the partition, but no other fault. */
    public SimulatedCluster join() {
        return act(new Action.Join());
    }

    /** Drops all frames from {@code from} to {@code to}. The opposite direction is not affected. */
    public SimulatedCluster cut(final NodeSet from, final NodeSet to) {
        return act(new Action.Cut(from, to));
    }

    /** Ends a {@link #cut}. */
    public SimulatedCluster mend(final NodeSet from, final NodeSet to) {
        return act(new Action.Mend(from, to));
    }

    /** Like {@link #cut}, on one of the links of the configuration. Nodes move to another link if they have one. */
    public SimulatedCluster cutLink(final int link, final NodeSet from, final NodeSet to) {
        note("cutLink", link, from, to);
        run.setLinkCut(link, from, to, true);
        return this;
    }

    /** Ends a {@link #cutLink}. */
    public SimulatedCluster mendLink(final int link, final NodeSet from, final NodeSet to) {
        note("mendLink", link, from, to);
        run.setLinkCut(link, from, to, false);
        return this;
    }

    /** Applies these conditions to the links from {@code from} to {@code to} from now on. */
    public SimulatedCluster degrade(final NodeSet from, final NodeSet to, final LinkConditions conditions) {
        return act(new Action.Degrade(from, to, List.of(FrameStream.values()), conditions));
    }

    /** Ends a {@link #degrade}. */
    public SimulatedCluster restore(final NodeSet from, final NodeSet to) {
        return act(new Action.Restore(from, to));
    }

    /** Drops the data frames from {@code from} to {@code to} that are longer than this, until the cluster is healed. */
    public SimulatedCluster loseLongData(final NodeSet from, final NodeSet to, final int maxBytes) {
        note("loseLongData", from, to, maxBytes);
        run.loseLongData(from, to, maxBytes);
        return this;
    }

    /** Gives the switch port through which this node receives these conditions, until the cluster is healed. */
    public SimulatedCluster congest(final int node, final PortConditions port) {
        return act(new Action.Congest(NodeId.of(node), port));
    }

    /** Ends every fault of the network, of disks and of running nodes. Nodes that are down stay down. */
    public SimulatedCluster heal() {
        note("heal");
        healedAtNs = run.nowNs();
        run.heal();
        return this;
    }

    /** Applies any action, including those that have no method here. */
    @InternalApi
    public SimulatedCluster act(final Action action) {
        if (!action.isWork() && !(action instanceof Action.Start start && run.isUp(start.node()))) {
            applied.add(new Step(run.nowNs(), action));
            noteFault(null, FaultCalls.of(action));
        }
        run.apply(action);
        return this;
    }

    private void note(final String method, final Object... arguments) {
        noteFault(null, FaultCalls.call(method, arguments));
    }

    /** Adds a fault to the timeline; {@code victim} is null unless it is a client. */
    void noteFault(final Owner victim, final String call) {
        run.userCode().ifPresent(code -> code.log().add(victim, RunLog.Kind.FAULT, call));
    }

    /**
     * Starts all nodes, runs the cluster for this duration under faults drawn from the seed, then heals it and starts
     * all nodes again. Each call injects at least one fault, and draws other faults than the last.
     *
     * <p>Most faults take out a node whose code is at work, just after one of its calls or messages, until the others
     * have taken over. Every fifth seed goes on with the whole mix of the profile. Only a minority ever loses its
     * disks. If the code has {@linkplain #isNewVersion two versions}, the faults begin with a rolling deploy.
     *
     * @throws IllegalArgumentException if the profile has no fault that this cluster would notice in this time
     */
    public SimulatedCluster injectFaults(final FaultProfile profile, final Duration duration) {
        faults.inject(profile, duration);
        return this;
    }

    // Passing of time.

    /** Runs the cluster for this duration. */
    public SimulatedCluster runFor(final Duration duration) {
        passing.proceed(run.nowNs() + duration.toNanos());
        return this;
    }

    /** Runs the cluster until {@link #now} is this time, unless that has passed. A failure lists its faults so. */
    public SimulatedCluster at(final Duration time) {
        passing.proceed(Math.max(run.nowNs(), time.toNanos()));
        return this;
    }

    /**
     * Runs the cluster until the user's code on this node has made so many further calls of locks, elections, maps,
     * queues and topics, but no longer than {@code atMost}. The last call has returned, and the statement after it has
     * not begun, so that a fault can fall between them.
     */
    public SimulatedCluster runToCall(final int node, final int calls, final Duration atMost) {
        return runTo(NodeId.of(node), Stops.toCall(calls), atMost);
    }

    SimulatedCluster runToCall(final Owner process, final int calls, final Duration atMost) {
        userCode().aim().runTo(process, Stops.toCall(calls), () -> runFor(atMost));
        return this;
    }

    /**
     * Runs the cluster until an actor or stream on this node has handled so many further messages, or a thread has
     * run so many times until it waits, but no longer than {@code atMost}.
     *
     * @param name as in the timeline, without numbers: {@code "actor /system/billing"} or {@code "thread main"}
     */
    public SimulatedCluster runToStep(final int node, final String name, final int steps, final Duration atMost) {
        return runTo(NodeId.of(node), stops.toStep(NodeId.of(node), name, steps), atMost);
    }

    /**
     * During the next {@link #runToStep} of this node, the thread or actor that makes the given call of a method of
     * Totemic, counted from 1, stalls before its next statement. So one fault can find several of them there.
     */
    public SimulatedCluster stallAfterCall(final int node, final String method, final int calls) {
        stops.stallAfterCall(NodeId.of(node), method, calls);
        return this;
    }

    SimulatedCluster runTo(final NodeId node, final Aim.Plan plan, final Duration atMost) {
        if (run.isUp(node)) {
            userCode().aim().runTo(run.processOf(node), plan, () -> runFor(atMost));
        }
        return this;
    }

    /** Runs the cluster until the condition holds. Fails the test if that takes longer than {@code atMost}. */
    public SimulatedCluster runUntil(final BooleanSupplier condition, final Duration atMost) {
        return runUntil("the condition holds", condition, atMost);
    }

    /** The same, where {@code what} describes the condition in the failure message. */
    public SimulatedCluster runUntil(final String what, final BooleanSupplier condition, final Duration atMost) {
        return runUntil(() -> what, condition, atMost);
    }

    SimulatedCluster runUntil(final Supplier<String> what, final BooleanSupplier condition, final Duration atMost) {
        if (!passing.runAtMost(condition, atMost)) {
            throw failure("waited " + seconds(atMost.toNanos()) + " until " + what.get() + run.describeWaits(), null);
        }
        return this;
    }

    /**
     * Runs the cluster until all nodes that are up form one ring, including those that are to be started again after
     * they have left. Waits at most as long as this may take after the last fault.
     */
    public SimulatedCluster awaitOneRing() {
        rings.awaitOneRing(pausedUntilNs);
        return this;
    }

    boolean isOneRing() {
        return rings.isOneRing();
    }

    /** Runs the cluster until all nodes that are up form one ring. */
    public SimulatedCluster awaitOneRing(final Duration atMost) {
        return runUntil(RingWaits.ONE_RING, this::isOneRing, atMost);
    }

    /** Runs the cluster until these nodes, and no others, form one ring. */
    public SimulatedCluster awaitRing(final Duration atMost, final int... members) {
        final NodeSet ring = nodes(members);
        return runUntil("{" + ring + "} are one ring", () -> rings.isRingOf(ring), atMost);
    }

    /** Runs the cluster until the node is quorate. */
    public SimulatedCluster awaitQuorum(final int node, final Duration atMost) {
        return runUntil("node " + node + " is quorate", () -> view(node).isQuorate(), atMost);
    }

    /**
     * Runs the cluster until the stage is completed, and returns its result. Fails the test if the stage fails, or
     * takes longer than {@code atMost}.
     */
    public <T> T await(final CompletionStage<T> stage, final Duration atMost) {
        final CompletableFuture<T> future = stage.toCompletableFuture();
        runUntil(() -> "a future is completed" + hintAtCrash(), future::isDone, atMost);
        try {
            return future.join();
        } catch (final CompletionException e) {
            throw failure("a future failed: " + e.getCause(), e.getCause());
        }
    }

    private String hintAtCrash() {
        return applied.stream().anyMatch(step -> step.action() instanceof Action.Crash)
                ? " (no future of a node is completed after its crash)"
                : "";
    }

    /**
     * Heals the cluster and runs it for as long as it may need to form one ring. After that the checkers require that
     * it has.
     */
    public SimulatedCluster settle() {
        final long bannedUntilNs = heal().run.trace().quarantinedUntilNs();
        runFor(Duration.ofNanos(run.settleNs()));
        // When a ban ends, it is prolonged if the node has stalled meanwhile, even before the healing.
        return run.trace().quarantinedUntilNs() > bannedUntilNs ? runFor(Duration.ofNanos(run.settleNs())) : this;
    }

    // Observation.

    /** What the node last reported to its actors. */
    public NodeView view(final int node) {
        return run.view(NodeId.of(node));
    }

    /** How many messages the actors of all nodes have handled so far. */
    @InternalApi
    public long handledMessages() {
        return run.handledMessages();
    }

    /** How many frames the network has carried so far. A frame to several nodes counts once for each. */
    public long carriedFrames() {
        return run.carriedFrames();
    }

    /** The nodes that are up. */
    public NodeSet up() {
        return NodeSet.copyOf(all.asList().stream().filter(run::isUp).toList());
    }

    /** Fails the test unless each of {@code nodes} is on a ring with exactly these members. */
    public SimulatedCluster expectMembers(final NodeSet members, final int... nodes) {
        for (final int node : nodes) {
            if (!view(node).members().equals(members)) {
                throw failure("the ring of node " + node + " is not {" + members + "}", null);
            }
        }
        return this;
    }

    /** Fails the test unless these nodes are quorate. */
    public SimulatedCluster expectQuorate(final int... nodes) {
        for (final int node : nodes) {
            if (!view(node).isQuorate()) {
                throw failure("node " + node + " is not quorate", null);
            }
        }
        return this;
    }

    /** Fails the test if any of these nodes is quorate. */
    public SimulatedCluster expectNotQuorate(final int... nodes) {
        for (final int node : nodes) {
            if (view(node).isQuorate()) {
                throw failure("node " + node + " is quorate", null);
            }
        }
        return this;
    }

    /**
     * Fails the test as soon as this condition does not hold. It is checked from now on, after each step of the user's
     * code and at least in each millisecond in which anything happens. It must not block or change anything.
     */
    public SimulatedCluster always(final String what, final BooleanSupplier condition) {
        userCode().conditions().always(what, condition);
        return this;
    }

    /**
     * Fails the test after its last seed if this condition has not held in any run. It is checked like that of
     * {@link #always}. Use it to make sure that the seeds reach the situation that the test is about.
     */
    public SimulatedCluster sometimes(final String what, final BooleanSupplier condition) {
        userCode().conditions().sometimes(what, condition);
        return this;
    }

    /** From now on, an exception of this class does not fail the test when it ends an actor, thread or future. */
    public SimulatedCluster tolerate(final Class<? extends Throwable> type) {
        userCode().findings().tolerate(type);
        return this;
    }

    /** The timeline so far: faults, rings, holders, and what the code on nodes and clients has logged or printed. */
    public List<String> timeline() {
        return userCode().log().lines().stream().map(RunLog.Line::toString).toList();
    }

    // Blocking code.

    /**
     * The node as blocking code sees it: what an {@code EmbeddedNode} is in production. If the test method blocks in
     * one of its calls, the cluster runs meanwhile. Fails the test if the node is down.
     */
    public Coordinator coordinator(final int node) {
        requireUp(node);
        return coordinators.of(NodeId.of(node), up());
    }

    /**
     * Starts a thread on the node. It runs when the cluster does, stops in a pause, and ends with the node without
     * running its {@code finally} blocks. Fails the test if the node is down.
     *
     * @return completes when the code has returned
     */
    public CompletionStage<Done> startThread(final int node, final String name, final BlockingCode code) {
        final Coordinator totemic = coordinator(node);
        return startThread(run.processOf(NodeId.of(node)), totemic, name, code);
    }

    CompletionStage<Done> startThread(
            final Owner process, final Coordinator totemic, final String name, final BlockingCode code) {
        final CompletableFuture<Done> returned = new CompletableFuture<>();
        userCode().startThread(process, name, () -> {
            try {
                code.run(totemic);
            } catch (final Exception e) {
                throw Reply.rethrown(e);
            }
            returned.complete(Done.getInstance());
        });
        return returned;
    }

    /** Starts a thread on each node that is up, and on every node that starts later, as an application's main does. */
    public SimulatedCluster startThreadOnEach(final String name, final BlockingCode code) {
        final Consumer<NodeId> start = node -> {
            final var _ = startThread(node.value(), name, code);
        };
        onStarted.add(start);
        up().forEach(start);
        return this;
    }

    /**
     * The id of the node whose code calls this.
     *
     * @throws IllegalStateException if the caller is the test method or a client
     */
    public int currentNode() {
        return callingNode("currentNode");
    }

    private int callingNode(final String method) {
        final Owner process = userCode().owner();
        if (process == null || process.node() == 0) {
            throw new IllegalStateException(method + "() is for code that runs on a node");
        }
        return process.node();
    }

    /**
     * Closes this resource when the node or client whose code calls this ends, even in a crash, as the operating
     * system closes a socket. Use it for the handles of fakes. The kit itself closes JDBC connections and file locks.
     *
     * @throws IllegalStateException if the caller is the test method
     */
    public <T extends AutoCloseable> T closeWithProcess(final T resource) {
        userCode().handles().add(resource);
        return resource;
    }

    // Actors of the test.

    /** The node as its actors see it. Fails the test if the node is down. */
    public TotemicNode totemic(final int node) {
        requireUp(node);
        return run.totemic(NodeId.of(node));
    }

    /**
     * Spawns an actor on the node. It dies with the node and is not spawned again. Fails the test if the node is down.
     */
    public <T> ActorRef<T> spawn(final int node, final String name, final Function<TotemicNode, Behavior<T>> behavior) {
        requireUp(node);
        return spawn(NodeId.of(node), name, behavior);
    }

    /** Spawns an actor on each node that is up, and on every node that starts later. */
    public <T> PerNode<T> spawnOnEach(final String name, final Function<TotemicNode, Behavior<T>> behavior) {
        final PerNode<T> actors = new PerNode<>(this, name);
        onStarted.add(node -> actors.spawned(node, spawn(node, name, behavior)));
        up().forEach(node -> actors.spawned(node, spawn(node, name, behavior)));
        return actors;
    }

    /**
     * Creates a service on each node that is up, and on every node that starts later. It may open maps, locks and
     * elections, but must not block: get its results with {@link #await}.
     */
    public <T> ServicePerNode<T> openOnEach(final Function<TotemicNode, T> create) {
        final ServicePerNode<T> services = new ServicePerNode<>(this);
        final Consumer<NodeId> open =
                node -> services.opened(node, run.within(node, () -> create.apply(run.totemic(node))));
        onStarted.add(open);
        up().forEach(open);
        return services;
    }

    /**
     * Makes these nodes keepers, now and after each start. Open no maps or locks on them. Call it before any client.
     * Clients get the long leases of keepers only from nodes that start after this call.
     */
    public SimulatedCluster keepOn(final int... nodes) {
        return keepOn(Duration.ofMillis(SystemConfig.CLIENT_LEASE_MS), nodes);
    }

    /** The same for keepers with this {@code totemic.client_lease}. */
    public SimulatedCluster keepOn(final Duration clientLease, final int... nodes) {
        nodes(nodes).forEach(node -> run.setClientLease(node, Math.toIntExact(clientLease.toMillis())));
        nodes(nodes).forEach(coordinators::onKeeper);
        final Consumer<NodeId> keep = node -> {
            if (nodes(nodes).contains(node)) {
                clients.startKeeper(node);
            }
        };
        onStarted.add(keep);
        up().forEach(keep);
        return this;
    }

    /** Starts a client that tries these nodes in this order, or all nodes if none is given. */
    public SimulatedClient client(final int... servers) {
        return client(Limits.SESSION_TIMEOUT, servers);
    }

    /** The same with this timeout for its session. */
    public SimulatedClient client(final Duration sessionTimeout, final int... servers) {
        return new SimulatedClient(
                this,
                clients,
                servers.length == 0
                        ? all.asList()
                        : Arrays.stream(servers).mapToObj(NodeId::of).toList(),
                sessionTimeout,
                prefix);
    }

    /**
     * Gives the nodes and clients that start from now on this prefix, in place of {@code totemic.prefix}. Call it
     * before anything is opened on each node.
     */
    @InternalApi
    public SimulatedCluster usePrefix(final NamePrefix other) {
        prefix = other;
        onStarted.add(node -> NodeServices.of(run.totemic(node)).resources().prefix(other));
        return this;
    }

    /** Runs an action again and again, outside of all nodes. */
    @InternalApi
    public SimulatedCluster every(final Duration interval, final Runnable action) {
        clients.at(run.nowNs() + interval.toNanos(), () -> {
            action.run();
            every(interval, action);
        });
        return this;
    }

    /** Creates a probe that receives messages of this type from actors. */
    public <T> Probe<T> probe(final Class<T> type) {
        final Probe<T> probe = new Probe<>(this);
        final Behavior<T> behavior = Behaviors.receive(type)
                .onMessage(type, message -> {
                    probe.note(message);
                    return Behaviors.same();
                })
                .build();
        probe.readAs(run.spawnOutside(behavior, "probe"));
        return probe;
    }

    /** Creates a failure with this message, the seed, the time and the views of all nodes. */
    @InternalApi
    public SimulationFailure failure(final String what, final Throwable cause) {
        final String views =
                all.asList().stream().map(node -> "\n  " + run.view(node)).collect(Collectors.joining());
        return new SimulationFailure(
                what + "\nseed " + seed + ", after " + seconds(run.nowNs()) + " of virtual time:" + views, cause);
    }

    /** Runs all checkers, and fails the test if they find a violation. */
    void check() {
        run.finishUserCode();
        passing.throwFailures();
        final List<String> violations = run.check();
        if (!violations.isEmpty()) {
            throw failure(String.join("\n", violations), null);
        }
    }

    /** Fails the test if a thread would wait for ever. This lets the cluster run on, so it is the last check. */
    void checkWaits() {
        run.userCode()
                .ifPresent(
                        code -> code.checkWaits(isOver -> heal().start().passing.runAtMost(isOver, LAST_WAIT)));
        passing.throwFailures();
    }

    String hash() {
        return run.hash();
    }

    InjectedFaults faults() {
        return faults;
    }

    Versions versions() {
        return versions;
    }

    /** What the test has done to the nodes and their network. */
    List<Step> applied() {
        return applied;
    }

    /** When the cluster was last healed; negative if it never was. */
    long healedAtNs() {
        return healedAtNs;
    }

    /** Empty in a run without the agent. */
    Optional<UserCode> anyUserCode() {
        return run.userCode();
    }

    private UserCode userCode() {
        return run.userCode()
                .orElseThrow(() -> new IllegalStateException(
                        "this method needs the Java agent of the test kit: run without -D" + Agent.PROPERTY + "=off"));
    }

    private <T> ActorRef<T> spawn(
            final NodeId node, final String name, final Function<TotemicNode, Behavior<T>> behavior) {
        return run.spawn(node, run.within(node, () -> behavior.apply(run.totemic(node))), name);
    }

    private void requireUp(final int node) {
        if (!run.isUp(NodeId.of(node))) {
            throw failure("node " + node + " is down", null);
        }
    }

    static String seconds(final long ns) {
        return ns / 1_000_000_000L + "." + String.format("%03d s", ns / 1_000_000L % 1000);
    }
}
