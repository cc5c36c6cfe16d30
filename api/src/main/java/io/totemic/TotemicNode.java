/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.DoNotImplement;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.config.NodeConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * The node as the actors of an application use it. Code written against this interface runs on a real node
 * ({@link Totemic}) and on a simulated one.
 *
 * <p>Safe from any thread; no future is completed on the ring loop. A request to a node that has not started yet is
 * answered once it has. A request to a node that has terminated fails with {@code IllegalStateException}.
 */
@DoNotImplement
public interface TotemicNode {

    /**
     * The id of this node.
     *
     * @throws IllegalStateException if it is not known yet, because the node has not been started
     */
    NodeId self();

    /**
     * Joins a group whose messages are of {@code type}. Completes when the join has been delivered on this node. The
     * listener receives all events from its own join on, and leaves the group by stopping. There is no back-pressure:
     * events that it has not processed wait in its mailbox. If a slow listener is to slow the senders down instead of
     * filling memory, use a source of {@code io.totemic.stream.GroupStreams}.
     *
     * <p>A listener that joins the same group again, as after its restart, stays the same member. It is told the
     * members once more, in the form of its own join.
     *
     * <p>Fails with {@code IllegalArgumentException} if {@code group} is not 1 to 128 bytes of UTF-8, if this node has
     * too many members, or if it is leaving.
     */
    default <T> CompletionStage<Group<T>> join(
            final String group, final Class<T> type, final ActorRef<GroupEvent<T>> listener) {
        return join(group, codecOf(type), listener);
    }

    /** Like {@link #join(String, Class, ActorRef)}, with messages that {@code codec} encodes and decodes. */
    <T> CompletionStage<Group<T>> join(String group, PayloadCodec<T> codec, ActorRef<GroupEvent<T>> listener);

    /**
     * Like {@link #join(String, Class, ActorRef)}, for an actor with messages of its own. Unlike with a message
     * adapter, one actor can be in several groups of different types.
     *
     * @param wrap makes a message of each event; called outside the actor, so it must not touch the actor's state
     */
    default <T, M> CompletionStage<Group<T>> join(
            final String group,
            final Class<T> type,
            final ActorRef<M> listener,
            final Function<GroupEvent<T>, M> wrap) {
        return join(group, codecOf(type), listener, wrap);
    }

    /** Like {@link #join(String, Class, ActorRef, Function)}, with messages that {@code codec} encodes and decodes. */
    <T, M> CompletionStage<Group<T>> join(
            String group, PayloadCodec<T> codec, ActorRef<M> listener, Function<GroupEvent<T>, M> wrap);

    /**
     * The codec for messages of {@code type} in this actor system: the serializer that
     * {@code pekko.actor.serialization-bindings} names for them, or CBOR by Jackson if it names none. It refuses a
     * message that would not be read as it was written.
     */
    <T> PayloadCodec<T> codecOf(Class<T> type);

    /** The same for a generic type. */
    <T> PayloadCodec<T> codecOf(PayloadType<T> type);

    /**
     * Joins a group whose messages are bytes. Completes when the join has been delivered on this node. The listener
     * receives all events from its own join on, and leaves the group by stopping. There is no back-pressure: events
     * that it has not processed wait in its mailbox. A listener that joins the same group again stays the same member.
     *
     * <p>Fails with {@code IllegalArgumentException} if {@code group} is not 1 to 128 bytes of UTF-8, if this node has
     * too many members, or if it is leaving.
     */
    default CompletionStage<ByteGroup> joinBytes(final String group, final ActorRef<MemberEvent> listener) {
        return joinBytes(group, listener, 0);
    }

    /**
     * Like {@link #joinBytes(String, ActorRef)}, with back-pressure: the listener acknowledges what it has processed
     * with {@link ByteGroup#consumed}, and receives at most one window ahead of that. Further events are buffered in
     * the node; as the buffer grows, first the other senders on the node and then the whole ring are throttled.
     *
     * @param windowBytes size of the window, in which an event counts its payload and 64 bytes; 0 for no window
     */
    CompletionStage<ByteGroup> joinBytes(String group, ActorRef<MemberEvent> listener, long windowBytes);

    /**
     * Joins a group whose messages are bytes, with a listener that receives many events in one call. This is the
     * cheapest way to listen. Completes when the join has been delivered on this node. The listener receives all events
     * from its own join on. If it throws, the member leaves the group as if it had died.
     *
     * <p>Fails as {@link #joinBytes(String, ActorRef)} does.
     *
     * @param executor runs the listener, one call after the other. With {@code Runnable::run} the listener is called on
     *     the ring loop itself and stops the ring while it runs: it must not block, nor take longer than a few
     *     microseconds
     * @param windowBytes as in {@link #joinBytes(String, ActorRef, long)}; 0 for no window
     */
    CompletionStage<ByteGroup> joinBytes(String group, MemberListener listener, Executor executor, long windowBytes);

    /**
     * Joins a group on behalf of another process of this host. Other members identify the member by its process id; see
     * {@link GroupMember#processId()}.
     *
     * <p>Fails as {@link #joinBytes(String, ActorRef)} does.
     *
     * @param processId 1..{@link GroupMember#PROCESS_ID_MAX}
     * @param listener called on the ring loop itself, which stops the ring while it runs: it must only pass the events
     *     on
     * @param owner when this actor stops, the process counts as dead
     * @param windowBytes as in {@link #joinBytes(String, ActorRef, long)}; 0 for no window
     */
    CompletionStage<ByteGroup> joinForProcess(
            String group, int processId, MemberListener listener, ActorRef<?> owner, long windowBytes);

    /** All groups of the current configuration, each with its members, in ascending order. */
    CompletionStage<SortedMap<String, List<GroupMember>>> groups();

    /** The counters of the group service on this node. */
    CompletionStage<CpgCounters> groupCounters();

    /** Quorum as this node sees it: the decision, the reason for it, and the changes that operators can make. */
    Quorum quorum();

    /** The keys that encrypt the frames of the cluster, and their replacement. */
    Keys keys();

    /** The replicas on this node: whether they serve, and the commands that operators have for them. */
    Replicas replicas();

    /**
     * The sum of the timeouts {@code token} and {@code consensus}. A node that was cut off suspends itself and notifies
     * its users within the first, and the second is a margin for delays on that node. So code that takes over the work
     * of a lost node without a lock should wait this long. Locks pass on sooner if {@code totemic.silence} is set.
     */
    CompletionStage<Duration> membershipTimeout();

    /**
     * Whether the last process of {@code node} has certainly ended, so that nothing it did can still be going on:
     * either its host has reported the end, with a secret that only that process knew, or the node has left the ring in
     * an orderly way. False if this is not known, and again once the node is heard from. The work of a node that has
     * ended can be taken over without waiting for the {@link #membershipTimeout()}.
     */
    boolean hasEnded(NodeId node);

    /** What this node currently knows of the cluster. */
    CompletionStage<ClusterView> view();

    /**
     * Leaves the ring and stops the node. Completes when the link of the node is closed. Replicas on the node hand over
     * first: the node waits until more than half of the other replicas have their state, for at most
     * {@code totemic.replicas.hand-over}. Before that it waits, for as long, until the holders of locks and the
     * instances of singletons have stopped. If one has not, the node ends without telling the others, who then wait as
     * for a node that is cut off.
     */
    CompletionStage<Done> leave();

    /** Completes when the node has terminated; fails if the node has failed. */
    CompletionStage<Done> whenTerminated();

    /** What Totemic's own services and tools use of this node. */
    @InternalApi
    Services services();

    /** What the classes of the API need of their node. The engines get the rest from {@code NodeServices.of}. */
    @InternalApi
    interface Services {

        /** What the node lacks on its host, so that it is not ready; empty if it lacks nothing. */
        String hostProblem();

        /** The value of {@code totemic.prefix}. */
        NamePrefix prefix();

        /** What runs one type of state on this node. */
        <E> E engine(Class<E> type);

        /**
         * The name in the cluster of a state that the application is about to open. Its replica will refuse to begin if
         * the prefix would hide a state that exists.
         *
         * @param groupOf gives the group of a name
         */
        String resolve(UnaryOperator<String> groupOf, String given);

        /** Spawns an actor that belongs to the node, and to no actor of the application. */
        <M> ActorRef<M> spawn(Behavior<M> behavior, String name);

        /** The same, on another dispatcher if the node has several. */
        <M> ActorRef<M> spawn(Behavior<M> behavior, String name, Props props);

        /** The threads on which application code is called back. */
        Executor callbacks();

        /** A thread for each task, for application code that blocks for long. Callers bound the number of tasks. */
        Executor handlers();

        /** Runs a task later, on the thread of the scheduler. It must only pass that on. The result cancels it. */
        Runnable after(Duration delay, Runnable task);

        /** The consumers, listeners, elections and roles of the application on this node. */
        Activities activities();

        /** The nodelist that is in force. */
        CompletionStage<List<NodeConfig>> configured();
    }
}
