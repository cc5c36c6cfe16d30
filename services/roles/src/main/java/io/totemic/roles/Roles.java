/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.lock.LockEngine;
import io.totemic.lock.engine.LockQueues;
import io.totemic.lock.engine.TableCalls;
import io.totemic.post.Post;
import io.totemic.post.Recipients;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.roles.core.Queues;
import io.totemic.roles.core.Seat;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Spreads named workloads over the nodes, each with active nodes and standbys. Open it under the same name on each
 * node that may take some:
 *
 * <pre>
 * Roles shards = Roles.open(totemic, "import", List.of("eu", "us", "asia"), Redundancy.of(1, 1), listener);
 * shards.token("eu").ifPresent(token -&gt; database.importEurope(token));
 * </pre>
 *
 * <ul>
 *   <li>An active node holds a lock, with the exclusion and the tokens of {@link io.totemic.lock.LockTable}.
 *   <li>A planned move begins when the successor has returned from {@code onStandby}. The successor becomes active
 *       when the holder has returned from {@code onReleased}.
 *   <li>On a settled ring each workload is active if there is room. The loads of nodes that are no spares differ by
 *       at most one, as far as their lists and limits allow.
 *   <li>A failure moves only the roles of the failed node. Rebalancing waits, and moves one role at a time.
 *   <li>A listener that throws gives the role up, and its node backs off.
 * </ul>
 *
 * <p>Safe from any thread.
 */
public final class Roles implements AutoCloseable, OpenState {

    private static final int WORKLOADS_MAX = 10_000;
    private static final int NAME_LENGTH_MAX = 200;

    /**
     * Hears what this node is to do. For one workload the calls come one at a time: {@code onStandby}, perhaps
     * {@code onActive}, then {@code onReleased}, and so on. Calls for different workloads may run at the same time.
     * They may block and call Totemic, but must return within the {@linkplain Redundancy#withListenerTimeout timeout}.
     */
    public interface Listener {

        /** Get ready for this workload, while another node may be active. Also called if there are no standbys. */
        default void onStandby(final String work) {}

        /**
         * Start the work, and return.
         *
         * @param token greater than those of all earlier terms of this lock. Several actives of one workload each have
         *     a lock of their own.
         */
        default void onActive(final String work, final Place token) {}

        /** Stop the work, and drop what was prepared for it. Also called after one of the other methods has thrown. */
        default void onReleased(final String work) {}
    }

    /** Handles the messages for the active workloads of this node: for each workload one at a time. It may block. */
    @FunctionalInterface
    public interface Receiver<M, A> {
        /** Returns the answer, which a {@code tell} ignores. */
        A onMessage(String work, M message) throws Exception;
    }

    /**
     * The nodes of one workload.
     *
     * @param active those that are active, or are about to be
     * @param standby those that are ready, in the order in which they would take over
     */
    public record Owners(List<NodeId> active, List<NodeId> standby) {

        private static final Owners NONE = new Owners(List.of(), List.of());

        public Owners {
            active = List.copyOf(active);
            standby = List.copyOf(standby);
        }

        private Owners with(final List<NodeId> queue) {
            return new Owners(
                    Stream.concat(active.stream(), queue.stream().limit(1)).toList(),
                    Stream.concat(standby.stream(), queue.stream().skip(1)).toList());
        }
    }

    private final OpenRoles open;
    private final ActorRef<RolesSignal> actor;

    private Roles(final OpenRoles open) {
        this.open = open;
        actor = open.node.services().spawn(RolesActor.create(open), "totemic-roles", ReplicaDispatcher.PROPS);
        open.calls.callBackOn(open.node.services().callbacks());
        open.calls.connect(actor, new RolesSignal.Attach(), OpenRoles.CLOSED);
        final CompletableFuture<?> stopped = open.calls.whenStopped().toCompletableFuture();
        open.node.services().activities().add(Activities.Kind.OFFICE, stopped::isDone, this::closeAsync);
    }

    /**
     * Takes part until it is closed. The listener may be called before this method has returned.
     *
     * @param name at most 100 bytes
     * @param workloads those that this node can take: at most 10 000 names of 1 to 200 characters. Other nodes may
     *     list others.
     * @throws IllegalStateException if roles of this name are open on this node
     */
    public static Roles open(
            final TotemicNode node,
            final String name,
            final Collection<String> workloads,
            final Redundancy redundancy,
            final Listener listener) {
        return open(node, name, workloads, redundancy, listener, node.services().callbacks());
    }

    /** The same with the executor of the listener. The simulator cannot block, so it delays calls to make them slow. */
    @InternalApi
    public static Roles open(
            final TotemicNode node,
            final String given,
            final Collection<String> workloads,
            final Redundancy redundancy,
            final Listener listener,
            final Executor executor) {
        final String name = node.services().resolve(RolesType.KIND::groupOf, given);
        final String group = LockEngine.TABLES.nameOf(RolesType.KIND.checkedGroupOf(name));
        final SortedSet<String> names = checked(workloads);
        Objects.requireNonNull(redundancy, "redundancy");
        final ListenerCalls calls = new ListenerCalls(group, Objects.requireNonNull(listener, "listener"), executor);
        final OpenStates states = NodeServices.of(node).openStates();
        synchronized (Roles.class) {
            if (find(states, name).isPresent()) {
                throw new IllegalStateException(
                        "the roles " + name + " are open on this node already: close them first");
            }
            return states.open(group, false, () -> new Roles(new OpenRoles(node, group, names, redundancy, calls)));
        }
    }

    private static Optional<Roles> find(final OpenStates states, final String name) {
        return states.find(RolesType.PLANNING.groupOf(name), Roles.class);
    }

    /** What operators see of the roles of this name, given the locks of their table. A keeper has only the table. */
    static SortedMap<String, Owners> inspect(
            final OpenStates states, final String name, final Stream<LockQueues.QueuedLock> locks) {
        final Map<Seat, List<NodeId>> queues = new LinkedHashMap<>();
        locks.forEach(lock -> Seat.ofKey(lock.key())
                .ifPresent(seat -> queues.put(
                        seat,
                        Stream.concat(lock.holders().stream(), lock.waiters().stream())
                                .toList())));
        return ownersOf(find(states, name).map(Roles::workloads).orElseGet(TreeSet::new), queues);
    }

    private static SortedSet<String> checked(final Collection<String> workloads) {
        if (workloads.size() > WORKLOADS_MAX) {
            throw new IllegalArgumentException("there are " + workloads.size() + " workloads, must be at most "
                    + WORKLOADS_MAX + ": let each stand for a range of your keys");
        }
        final SortedSet<String> names = new TreeSet<>();
        for (final String work : workloads) {
            if (work.isEmpty() || work.length() > NAME_LENGTH_MAX) {
                throw new IllegalArgumentException("the name of a workload has " + work.length()
                        + " characters, must have 1 to " + NAME_LENGTH_MAX);
            }
            if (!StandardCharsets.UTF_8.newEncoder().canEncode(work)) {
                throw new IllegalArgumentException(
                        "the name of a workload has half of a surrogate pair, which cannot be sent");
            }
            if (!names.add(work)) {
                throw new IllegalArgumentException(
                        "the workload " + work + " is listed twice: for several active nodes, use Redundancy.of(2, 0)");
            }
        }
        return Collections.unmodifiableSortedSet(names);
    }

    /** The workloads that this node has listed. */
    public SortedSet<String> workloads() {
        return open.workloads;
    }

    /**
     * Lists further workloads on this node, such as new tenants, and returns at once. No running role is touched. Those
     * that are listed already are ignored.
     *
     * @throws IllegalArgumentException if a name or their number is beyond the limits of {@link #open}
     */
    public void add(final Collection<String> workloads) {
        relist(listed -> listed.addAll(workloads));
    }

    /**
     * Takes these workloads off the list of this node, and returns at once. The listener gets {@code onReleased} for
     * those that it has, and nodes that still list them take over.
     */
    public void remove(final Collection<String> workloads) {
        open.listener.forgetAnswer();
        relist(listed -> workloads.forEach(listed::remove));
    }

    private void relist(final Consumer<Set<String>> change) {
        synchronized (open) {
            final Set<String> listed = new TreeSet<>(open.workloads);
            change.accept(listed);
            if (!listed.equals(open.workloads)) {
                open.workloads = checked(listed);
                actor.tell(new RolesSignal.Relisted());
            }
        }
    }

    /**
     * The fencing token, if this node is certainly active for the workload at this moment. Sends nothing. It is there
     * when {@code onActive} is called, and gone before {@code onReleased} is. It is also empty while the quorum lease
     * of the node is not held, as after a pause of the process, which ends the term. A thread that gets a token
     * has its writes refused once that term is over, until it asks for any workload again.
     *
     * @throws IllegalArgumentException if this node does not list the workload, and its listener is done with it
     */
    public Optional<Place> token(final String work) {
        if (!open.workloads.contains(work) && !open.listener.isEngagedWith(work)) {
            throw new IllegalArgumentException("this node has not listed the workload " + work + " in " + open.group);
        }
        return open.listener.token(work);
    }

    /**
     * Receives the messages for each workload between its {@code onActive} and its {@code onReleased}, and returns what
     * sends messages to a workload, wherever it is active. Call it on each node. Closing the result closes these roles.
     *
     * @throws IllegalStateException if these roles have a receiver already
     */
    public <M, A> Recipients<M, A> receive(
            final Class<M> messages, final Class<A> answers, final Receiver<M, A> receiver) {
        Objects.requireNonNull(receiver, "receiver");
        synchronized (open) {
            if (hosts().isSet()) {
                throw new IllegalStateException("these roles have a receiver already: share what it has returned");
            }
            final String name = RolesType.KIND.nameOf(LockEngine.TABLES.groupOf(open.group));
            final Post<M, A> post = new Post<>(open.node, Post.TO_ROLES, name, messages, answers, work -> work);
            post.closeWith(this::closeAsync);
            final var _ = open.calls.whenStopped().thenRun(post::close);
            hosts().set(new ReceiverCalls<>(post, receiver, open.node.services().callbacks()));
            return post;
        }
    }

    WorkloadHosts hosts() {
        return open.listener.hosts;
    }

    /**
     * The workload that a key, such as the id of a customer, belongs to. The keys spread evenly. All nodes and releases
     * choose the same workload if they give the same list in the same order; a longer list moves most keys.
     */
    public static String workloadOf(final String key, final List<String> workloads) {
        if (workloads.isEmpty()) {
            throw new IllegalArgumentException("there is no workload to choose from");
        }
        final CRC32C checksum = new CRC32C();
        checksum.update(key.getBytes(StandardCharsets.UTF_8));
        // The low bits of a checksum follow the patterns in keys, and the product mixes them into the high ones.
        final long mixed = (checksum.getValue() * 0x9E3779B97F4A7C15L) >>> Integer.SIZE;
        return workloads.get((int) ((mixed * workloads.size()) >>> Integer.SIZE));
    }

    /**
     * The nodes of each workload that this node lists or any node has, as far as this one knows. Sends nothing. No
     * workload has owners while this node lacks quorum or is closed. Not for exclusion.
     */
    public SortedMap<String, Owners> owners() {
        final TableCalls.Snapshot table = isClosed() ? TableCalls.Snapshot.UNKNOWN : open.table;
        return ownersOf(open.workloads, new Queues(table.state(), table.place()).all());
    }

    private static SortedMap<String, Owners> ownersOf(final Set<String> listed, final Map<Seat, List<NodeId>> queues) {
        final SortedMap<String, Owners> owners = new TreeMap<>();
        listed.forEach(work -> owners.put(work, Owners.NONE));
        queues.forEach((seat, queue) -> owners.put(
                seat.workload(),
                owners.getOrDefault(seat.workload(), Owners.NONE).with(queue)));
        return Collections.unmodifiableSortedMap(owners);
    }

    /**
     * Hands all roles over by planned moves, and takes none until the roles are closed and opened again. A role that
     * no other node can take is released too. Call this before a planned stop.
     *
     * <p>Completes when the last {@code onReleased} has returned, so the listener must not wait for it. Fails with
     * {@code IllegalStateException} if the roles were closed before, or if no role has ended for three times the
     * listener timeout; the node goes on draining then.
     */
    public CompletionStage<Done> drain() {
        open.listener.forgetAnswer();
        return open.calls.<Done>call(
                0,
                (cause, explanation) -> {
                    throw new IllegalStateException(explanation);
                },
                call -> actor.tell(new RolesSignal.Drain(call)));
    }

    /** Whether this was closed, or its node has left. */
    @Override
    public boolean isClosed() {
        return open.calls.isRefusing();
    }

    /** Begins {@link #closeAsync}, and does not wait. */
    @Override
    public void close() {
        open.listener.forgetAnswer();
        open.calls.refuse(OpenRoles.CLOSED);
        actor.tell(new RolesSignal.End(OpenRoles.CLOSED));
        open.locks.close();
    }

    /**
     * Gives up all roles without waiting for successors. Each passes on when {@code onReleased} has returned, or else
     * after {@code totemic.replicas.hand-over}. Completes when all have.
     */
    public CompletionStage<Done> closeAsync() {
        close();
        return open.calls.whenStopped().thenCompose(released -> {
            open.locks.close();
            return open.locks.whenStopped();
        });
    }

    @Override
    @InternalApi
    public CompletionStage<?> whenStopped() {
        return open.calls.whenStopped();
    }
}
