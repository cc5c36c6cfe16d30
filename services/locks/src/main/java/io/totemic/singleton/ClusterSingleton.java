/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton;

import io.totemic.TotemicNode;
import io.totemic.lock.engine.LockType;
import io.totemic.post.InOffice;
import io.totemic.post.Post;
import io.totemic.post.Recipient;
import io.totemic.post.Recipients;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Runs an actor on one node of the cluster, in the part with quorum, and on another node when that one is lost. Spawn
 * this actor under the same name on each node that may run the instance.
 *
 * <p>The instance runs on the node that has the lock of that singleton. It continues while other nodes
 * come, leave or crash. When its node loses the ring or quorum, the instance is stopped, and its node
 * waits behind the others. An instance must keep elsewhere what it cannot lose. A node that
 * leaves stops its instance first and lets another node start the next one; so does a node whose singleton receives
 * {@link HandOver} or is stopped. If the instance is still busy after {@code totemic.replicas.hand-over}, the node
 * ends without notice, and the others wait as for one that is cut off.
 *
 * <b>Never two at once.</b> In the order of events, this always holds. By the clock, it holds as long as no node is
 * delayed by more than a fixed margin; {@link io.totemic.lock.LockTable} explains the bounds, and which part of them
 * is the takeover delay. Whatever an instance does outside the cluster should carry its token, which makes it safe
 * whatever pauses occur. Each instance has a greater token than all before it, also on the same node.
 *
 * <p>When a process ends while its host keeps running, the host notifies the other nodes, and the next instance starts
 * at once, as after a hand-over. When a host or the network fails silently, the next instance starts one second after
 * {@code totemic.silence}. Without that setting it starts a little after the sum of token timeout and consensus
 * timeout: 9 s with three nodes and default settings. An instance on another node continues.
 */
public final class ClusterSingleton {

    /** The name of the one office that a singleton has. */
    private static final String ONLY = "";

    private ClusterSingleton() {}

    /** The messages of the singleton actor on each node. */
    public sealed interface Command<M> permits Tell, HandOver, GetStatus, SingletonSignal {}

    /**
     * Forwards the message to the instance if it runs on this node. Otherwise the message is dropped, and counted in
     * {@link Status}.
     */
    public record Tell<M>(M message) implements Command<M> {}

    /**
     * Stop the instance on this node, let another node run it, and stop. The next node does not wait for the takeover
     * delay.
     */
    public record HandOver<M>() implements Command<M> {}

    /** Answer with the {@link Status} on this node. */
    public record GetStatus<M>(ActorRef<Status> replyTo) implements Command<M> {}

    /**
     * What this node knows of the instance.
     *
     * @param isRunning whether the instance runs on this node
     * @param token the token of the grant under which it runs, or last ran, on this node; {@link Place#NONE} if it
     *     never did
     * @param droppedMessages number of messages that arrived for the instance while it did not run on this node
     * @param lock what this node knows of the lock: on which node the instance runs, or will run after the hand-over
     *     delay; if on none, the reason
     */
    public record Status(boolean isRunning, Place token, long droppedMessages, Lock lock) {}

    /**
     * What a node knows of the lock of a singleton.
     *
     * @param role the rest is up to date only while this is {@link Role#SERVING}
     * @param holder the node that holds the lock, or will hold it after the takeover delay; null if none requests it
     * @param waiting number of requests that wait after that one
     */
    public record Lock(Role role, NodeId holder, int waiting) {}

    /** The singleton actor of a node, with the takeover delay that follows from the node's settings. */
    public static <M> Behavior<Command<M>> create(
            final TotemicNode node, final String name, final Supplier<Behavior<M>> instance) {
        return create(node, name, token -> instance.get());
    }

    /** Like {@link #create(TotemicNode, String, Supplier)}, for instances that need the token of their grant. */
    public static <M> Behavior<Command<M>> create(
            final TotemicNode node, final String name, final Function<Place, Behavior<M>> instance) {
        return SingletonActor.create(node, name, Optional.empty(), dutyOf(instance));
    }

    /** Like {@link #create(TotemicNode, String, Function)}, with another takeover delay. */
    public static <M> Behavior<Command<M>> create(
            final TotemicNode node,
            final String name,
            final Duration handOverDelay,
            final Function<Place, Behavior<M>> instance) {
        return SingletonActor.create(node, name, Optional.of(handOverDelay), dutyOf(instance));
    }

    private static <M> SingletonActor.Duty dutyOf(final Function<Place, Behavior<M>> instance) {
        return new SingletonActor.Duty(
                office -> InOffice.<M, Void, M>of(
                        office, (message, replyTo) -> message, () -> instance.apply(office.token())),
                (office, actor) -> office.whenOver(),
                () -> {});
    }

    /**
     * Lets this node run the singleton until the result is closed, and sends messages to it wherever it runs.
     *
     * @param wrap makes the message of the instance from what was sent, and the address for the answer
     */
    public static <M, A, C> Recipient<M, A> start(
            final TotemicNode node,
            final String name,
            final Class<M> messages,
            final Class<A> answers,
            final BiFunction<M, ActorRef<A>, C> wrap,
            final Function<Place, Behavior<C>> instance) {
        Objects.requireNonNull(wrap, "wrap");
        Objects.requireNonNull(instance, "instance");
        final Post<M, A> post = postOf(node, name, messages, answers);
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        final var duty = new SingletonActor.Duty(
                office -> InOffice.of(office, wrap, () -> instance.apply(office.token())),
                (office, actor) -> post.serve(ONLY, office, actor::tell),
                () -> stopped.complete(null));
        final ActorRef<Command<C>> actor =
                node.services().spawn(SingletonActor.create(node, name, Optional.empty(), duty), "totemic-singleton");
        post.closeWith(() -> {
            actor.tell(new HandOver<>());
            return stopped;
        });
        return new OnlyRecipient<>(post);
    }

    /** Sends messages to a singleton that other nodes have {@linkplain #start started}. */
    public static <M, A> Recipient<M, A> reach(
            final TotemicNode node, final String name, final Class<M> messages, final Class<A> answers) {
        return new OnlyRecipient<>(postOf(node, name, messages, answers));
    }

    private static <M, A> Post<M, A> postOf(
            final TotemicNode node, final String name, final Class<M> messages, final Class<A> answers) {
        final String inCluster = node.services().prefix().resolve(name);
        LockType.SINGLETONS.checkedGroupOf(inCluster);
        return new Post<>(node, Post.TO_SINGLETON, inCluster, messages, answers, key -> key);
    }

    private record OnlyRecipient<M, A>(Recipients<M, A> post) implements Recipient<M, A> {
        @Override
        public CompletionStage<Void> tell(final M message) {
            return post.tell(ONLY, message);
        }

        @Override
        public CompletionStage<A> ask(final M message) {
            return post.ask(ONLY, message);
        }

        @Override
        public void close() {
            post.close();
        }

        @Override
        public CompletionStage<Done> closeAsync() {
            return post.closeAsync();
        }
    }
}
