/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.TotemicNode;
import io.totemic.post.InOffice;
import io.totemic.post.Post;
import io.totemic.post.Recipients;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Runs one actor for each key, on some node, and finds it from any node. It does not need Pekko Cluster.
 *
 * <pre>
 * Recipients&lt;Deposit, Long&gt; accounts = Entities.start(
 *         totemic, "accounts", Deposit.class, Long.class, Request::new, (key, token) -&gt; Account.create(key));
 * accounts.ask("alice", new Deposit(5));
 * </pre>
 *
 * <p>The keys are spread over 128 shards, which are the workloads of the {@link Roles} of the same name. An entity
 * starts with its first message, and stops by itself or when its shard moves. A new one inherits no state.
 */
public final class Entities {

    /** Nodes that disagreed on this number would run one key twice, so it is no setting. */
    private static final List<String> SHARDS =
            IntStream.range(0, 128).mapToObj(number -> "shard " + number).toList();

    /** A shard has nothing to prepare, so a node that joins can take its part soon. */
    private static final Redundancy REDUNDANCY = Redundancy.of(1, 1).withRebalanceDelay(Duration.ofSeconds(5));

    private Entities() {}

    /**
     * Lets this node run entities of this name until the result is closed.
     *
     * @param wrap makes the message of an entity from what was sent, and the address for the answer
     * @param entity creates the entity of a key. It gets the fencing token of its shard
     * @throws IllegalStateException if entities or roles of this name are open on this node
     */
    public static <M, A, C> Recipients<M, A> start(
            final TotemicNode node,
            final String name,
            final Class<M> messages,
            final Class<A> answers,
            final BiFunction<M, ActorRef<A>, C> wrap,
            final BiFunction<String, Place, Behavior<C>> entity) {
        Objects.requireNonNull(wrap, "wrap");
        Objects.requireNonNull(entity, "entity");
        final Post<M, A> post = postOf(node, name, messages, answers);
        final Roles shards;
        try {
            shards = Roles.open(node, name, SHARDS, REDUNDANCY, new Roles.Listener() {});
        } catch (final RuntimeException refused) {
            post.close();
            throw refused;
        }
        post.closeWith(shards::closeAsync);
        shards.hosts().set((shard, office) -> {
            final CompletableFuture<Void> stopped = new CompletableFuture<>();
            final ActorRef<ShardActor.Command> actor = node.services()
                    .spawn(
                            ShardActor.create(
                                    key -> InOffice.of(office, wrap, () -> entity.apply(key, office.token())), stopped),
                            "totemic-shard");
            final var _ = post.serve(shard, office, parcel -> actor.tell(new ShardActor.Deliver(parcel)))
                    .thenRun(() -> actor.tell(new ShardActor.Stop()));
            return stopped;
        });
        return post;
    }

    /** The entities of this name, for a node that runs none of them. */
    public static <M, A> Recipients<M, A> reach(
            final TotemicNode node, final String name, final Class<M> messages, final Class<A> answers) {
        return postOf(node, name, messages, answers);
    }

    private static <M, A> Post<M, A> postOf(
            final TotemicNode node, final String name, final Class<M> messages, final Class<A> answers) {
        final String inCluster = node.services().prefix().resolve(name);
        return new Post<>(node, Post.TO_ENTITIES, inCluster, messages, answers, key -> Roles.workloadOf(key, SHARDS));
    }
}
