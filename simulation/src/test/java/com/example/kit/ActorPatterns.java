/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.every;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DeathPactException;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Routers;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.pattern.CircuitBreaker;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.pattern.StatusReply;

/**
 * The patterns of interaction and supervision in Pekko's manual. Each one completes a future with what it has seen. No
 * outcome depends on a host being fast, since they also run in real time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome shows what has happened
final class ActorPatterns {

    private static final Duration SHORT = ofMillis(50);
    private static final Duration LONG = ofSeconds(20);

    private record Query(String text, ActorRef<String> replyTo) {}

    private ActorPatterns() {}

    static List<PekkoPattern> all() {
        return List.of(
                new PekkoPattern("request and adapted response", "[a!]", ActorPatterns::adaptedResponse),
                new PekkoPattern("ask between actors", "[a!, TimeoutException]", ActorPatterns::ask),
                new PekkoPattern("ask with a status", "sold out", ActorPatterns::askWithStatus),
                new PekkoPattern("future piped to self", "[computed]", ActorPatterns::pipe),
                new PekkoPattern("aggregator with a timeout", "[a!, timeout]", ActorPatterns::aggregator),
                new PekkoPattern("tail chopping", "[second!]", ActorPatterns::tailChopping),
                new PekkoPattern("stash", "[a, b]", ActorPatterns::stash),
                new PekkoPattern("pool router that blocks", "[row, row, row, row]", ActorPatterns::blockingPool),
                new PekkoPattern("group router", "[a!]", ActorPatterns::groupRouter),
                new PekkoPattern("resume", "[1, 2]", context -> supervised(context, SupervisorStrategy.resume())),
                new PekkoPattern("restart", "[1, 1]", context -> supervised(context, SupervisorStrategy.restart())),
                new PekkoPattern(
                        "backoff with jitter",
                        "[1, 1]",
                        context -> supervised(context, SupervisorStrategy.restartWithBackoff(SHORT, LONG, 0.2))),
                new PekkoPattern(
                        "limit that is never reached",
                        "[start, start, start, start]",
                        context -> limited(context, SHORT, 4)),
                new PekkoPattern(
                        "limit that is reached", "[start, start, stopped]", context -> limited(context, LONG, 3)),
                new PekkoPattern("failure that bubbles up", "[start, start]", ActorPatterns::bubbleUp),
                new PekkoPattern("classic supervisor", "[start, start]", ActorPatterns::classicSupervisor),
                new PekkoPattern("retry", "3", ActorPatterns::retry),
                new PekkoPattern("circuit breaker", "[open, half open]", ActorPatterns::circuitBreaker));
    }

    /** Spawns an actor whose first messages are the outcome. */
    private static CompletionStage<?> collect(
            final ActorContext<?> parent, final int count, final Consumer<ActorContext<String>> start) {
        final CompletableFuture<List<String>> outcome = new CompletableFuture<>();
        parent.spawnAnonymous(Behaviors.<String>setup(context -> {
            final List<String> received = new ArrayList<>();
            start.accept(context);
            return Behaviors.receiveMessage(message -> {
                received.add(message);
                if (received.size() < count) {
                    return Behaviors.same();
                }
                outcome.complete(received);
                return Behaviors.stopped();
            });
        }));
        return outcome;
    }

    private static Behavior<Query> echo() {
        return Behaviors.receiveMessage(query -> {
            query.replyTo.tell(query.text + "!");
            return Behaviors.same();
        });
    }

    private static CompletionStage<?> adaptedResponse(final ActorContext<?> parent) {
        return collect(
                parent,
                1,
                context -> context.spawnAnonymous(echo())
                        .tell(new Query("a", context.messageAdapter(String.class, answer -> answer))));
    }

    private static CompletionStage<?> ask(final ActorContext<?> parent) {
        return collect(
                parent,
                2,
                context -> context.ask(
                        String.class,
                        context.spawnAnonymous(echo()),
                        LONG,
                        replyTo -> new Query("a", replyTo),
                        (answer, failure) -> {
                            context.ask(
                                    String.class,
                                    context.getSystem().<Query>ignoreRef(),
                                    SHORT,
                                    replyTo -> new Query("b", replyTo),
                                    (none, timeout) -> timeout.getClass().getSimpleName());
                            return answer;
                        }));
    }

    private static CompletionStage<?> askWithStatus(final ActorContext<?> context) {
        final ActorRef<ActorRef<StatusReply<String>>> shop =
                context.spawnAnonymous(Behaviors.receiveMessage(replyTo -> {
                    replyTo.tell(StatusReply.error("sold out"));
                    return Behaviors.same();
                }));
        return AskPattern.<ActorRef<StatusReply<String>>, String>askWithStatus(
                        shop, replyTo -> replyTo, LONG, context.getSystem().scheduler())
                .handle((answer, failure) -> failure.getMessage());
    }

    private static CompletionStage<?> pipe(final ActorContext<?> parent) {
        return collect(
                parent,
                1,
                context ->
                        context.pipeToSelf(CompletableFuture.supplyAsync(() -> "computed"), (value, failure) -> value));
    }

    private static CompletionStage<?> aggregator(final ActorContext<?> parent) {
        return collect(
                parent,
                2,
                context -> context.spawnAnonymous(echo())
                        .tell(new Query("a", context.messageAdapter(String.class, answer -> {
                            context.setReceiveTimeout(SHORT, "timeout");
                            return answer;
                        }))));
    }

    private static CompletionStage<?> tailChopping(final ActorContext<?> parent) {
        return collect(parent, 1, context -> {
            context.spawnAnonymous(Behaviors.<Query>ignore()).tell(new Query("first", context.getSelf()));
            context.scheduleOnce(SHORT, context.spawnAnonymous(echo()), new Query("second", context.getSelf()));
        });
    }

    private static CompletionStage<?> stash(final ActorContext<?> parent) {
        return collect(parent, 2, context -> {
            final Behavior<String> ready = Behaviors.receiveMessage(message -> {
                context.getSelf().tell(message);
                return Behaviors.same();
            });
            final ActorRef<String> store = context.spawnAnonymous(Behaviors.<String>withStash(
                    10,
                    stash -> Behaviors.receiveMessage(message -> {
                        if (message.equals("loaded")) {
                            return stash.unstashAll(ready);
                        }
                        stash.stash(message);
                        return Behaviors.same();
                    })));
            List.of("a", "b", "loaded").forEach(store::tell);
        });
    }

    private static CompletionStage<?> blockingPool(final ActorContext<?> parent) {
        return collect(parent, 4, context -> {
            final Behavior<Query> database = Behaviors.receiveMessage(query -> {
                Thread.sleep(SHORT.toMillis());
                query.replyTo.tell("row");
                return Behaviors.same();
            });
            final ActorRef<Query> pool = context.spawnAnonymous(
                    Routers.pool(2, database).withRandomRouting().withRouteeProps(DispatcherSelector.blocking()));
            IntStream.range(0, 4).forEach(i -> pool.tell(new Query("select", context.getSelf())));
        });
    }

    private static CompletionStage<?> groupRouter(final ActorContext<?> parent) {
        final ServiceKey<Query> key = ServiceKey.create(Query.class, "echo");
        return collect(parent, 1, context -> {
            context.getSystem().receptionist().tell(Receptionist.register(key, context.spawnAnonymous(echo())));
            context.spawnAnonymous(Routers.group(key)).tell(new Query("a", context.getSelf()));
        });
    }

    private static CompletionStage<?> supervised(final ActorContext<?> parent, final SupervisorStrategy strategy) {
        return collect(parent, 2, context -> {
            final Behavior<String> counter = Behaviors.setup(own -> {
                final AtomicInteger count = new AtomicInteger();
                return Behaviors.receiveMessage(message -> {
                    if (message.equals("fail")) {
                        throw new IOException("no database");
                    }
                    context.getSelf().tell(Integer.toString(count.incrementAndGet()));
                    return Behaviors.same();
                });
            });
            List.of("count", "fail", "count")
                    .forEach(context.spawnAnonymous(Behaviors.supervise(counter).onFailure(strategy))::tell);
        });
    }

    private static Behavior<String> failingLater(final ActorRef<String> starts) {
        return Behaviors.setup(context -> {
            starts.tell("start");
            return every(SHORT.multipliedBy(3), () -> {
                throw new IllegalStateException("no database");
            });
        });
    }

    private static CompletionStage<?> limited(final ActorContext<?> parent, final Duration window, final int count) {
        return collect(
                parent,
                count,
                context -> context.watchWith(
                        context.spawnAnonymous(Behaviors.supervise(failingLater(context.getSelf()))
                                .onFailure(SupervisorStrategy.restart().withLimit(1, window))),
                        "stopped"));
    }

    private static CompletionStage<?> bubbleUp(final ActorContext<?> parent) {
        return collect(parent, 2, context -> {
            final Behavior<String> middle = Behaviors.setup(own -> {
                own.watch(own.spawnAnonymous(failingLater(context.getSelf())));
                return Behaviors.receive(String.class).build();
            });
            context.spawnAnonymous(
                    Behaviors.supervise(middle).onFailure(DeathPactException.class, SupervisorStrategy.restart()));
        });
    }

    /** Fails in each life, and has its default supervision for its own child. */
    private static final class Classic extends AbstractActor {
        private Classic(final ActorRef<String> starts, final boolean isParent) {
            if (isParent) {
                getContext().actorOf(Props.create(Classic.class, () -> new Classic(starts, false)));
            } else {
                starts.tell("start");
                getContext().setReceiveTimeout(SHORT);
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(timeout -> {
                        throw new IllegalStateException("no database");
                    })
                    .build();
        }
    }

    private static CompletionStage<?> classicSupervisor(final ActorContext<?> parent) {
        return collect(
                parent,
                2,
                context -> Adapter.actorOf(
                        context, Props.create(Classic.class, () -> new Classic(context.getSelf(), true))));
    }

    private static CompletionStage<?> retry(final ActorContext<?> context) {
        final AtomicInteger attempts = new AtomicInteger();
        return Patterns.retry(
                () -> CompletableFuture.supplyAsync(() -> {
                    if (attempts.incrementAndGet() < 3) {
                        throw new IllegalStateException("not yet");
                    }
                    return attempts.get();
                }),
                5,
                SHORT,
                LONG,
                0.2,
                context.getSystem());
    }

    private static CompletionStage<?> circuitBreaker(final ActorContext<?> parent) {
        return collect(
                parent,
                2,
                context -> CircuitBreaker.create(
                                context.getSystem().classicSystem().scheduler(), 1, SHORT, SHORT)
                        .addOnOpenListener(() -> context.getSelf().tell("open"))
                        .addOnHalfOpenListener(() -> context.getSelf().tell("half open"))
                        .callWithCircuitBreakerCS(CompletableFuture<String>::new));
    }
}
