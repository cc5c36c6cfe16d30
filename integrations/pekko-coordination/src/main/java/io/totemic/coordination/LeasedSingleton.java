/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.Totemic;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The singleton of Pekko that a lease is for. Its manager gives the lease up before the instance has ended, and an
 * instance that is busy does not end when it is told to.
 */
record LeasedSingleton(ExtendedActorSystem system, String managerPath) {

    /** Pekko names the lease of a singleton after the path of its manager. */
    private static final Pattern LEASE_NAME = Pattern.compile(".*-singleton-([^/]*://[^/]+/(?:user|system)/.+)");

    /** Empty for all other leases. */
    static Optional<LeasedSingleton> of(final ExtendedActorSystem system, final String leaseName) {
        final Matcher matcher = LEASE_NAME.matcher(leaseName);
        return matcher.matches() ? Optional.of(new LeasedSingleton(system, matcher.group(1))) : Optional.empty();
    }

    /** Pekko has stopped waiting by then. The node itself finds only the typed singletons. */
    void stopWhenTheNodeLeaves() {
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseClusterShutdown(), "totemic-stop-singleton", () -> {
                    system.actorSelection(managerPath).tell(PoisonPill.getInstance(), ActorRef.noSender());
                    return CompletableFuture.completedFuture(Done.getInstance());
                });
    }

    /** Completes when the instance that runs now has ended; empty if none runs. A busy one answers no question. */
    Optional<CompletionStage<Done>> endOfInstance() {
        if (!(system.provider().resolveActorRef(managerPath) instanceof ActorRefWithCell manager)) {
            return Optional.empty();
        }
        // The other children of the manager have no names of their own.
        return CollectionConverters.asJavaCollection(manager.children()).stream()
                .filter(child -> !child.path().name().startsWith("$"))
                .findAny()
                .map(this::endOf);
    }

    private CompletionStage<Done> endOf(final ActorRef instance) {
        final CompletableFuture<Done> ended = new CompletableFuture<>();
        Totemic.get(Adapter.toTyped(system))
                .spawn(
                        Behaviors.<Done>setup(context -> {
                            context.watch(Adapter.toTyped(instance));
                            return Behaviors.receive(Done.class)
                                    .onSignal(Terminated.class, signal -> {
                                        ended.complete(Done.getInstance());
                                        return Behaviors.stopped();
                                    })
                                    .build();
                        }),
                        "totemic-singleton-watch");
        return ended;
    }
}
