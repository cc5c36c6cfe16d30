/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Group;
import io.totemic.PayloadCodec;
import io.totemic.Totemic;
import io.totemic.calls.Callbacks;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Held;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.members.Members;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.SendOptions;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.stream.GroupStreams;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import io.totemic.topic.TopicSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.apache.pekko.stream.javadsl.Sink;

/** Each public type as an application uses it, for {@link ContractTest}. */
enum PublicService {
    GROUP {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Group<String> group =
                    ContractTest.get(node.join("group", String.class, node.spawn(Behaviors.ignore(), "member")));
            closing.add(group::leave);
            return code ->
                    group.multicast("a", SendOptions.SAFE.awaitingDelivery()).thenRun(code);
        }
    },
    STREAM {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return code -> GroupStreams.source(node, "stream", String.class)
                    .runWith(Sink.head(), node.system())
                    .thenRunAsync(code, Callbacks.of(node.system()));
        }
    },
    QUORUM {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return code -> node.quorum().status().thenRun(code);
        }
    },
    STATE_MACHINE {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final PayloadCodec<Long> codec = node.codecOf(Long.class);
            final var replica = node.spawn(
                    ExactlyOnce.create(
                            node, "divide", new Divide(), ReplicationSettings.ofInMemory(codec, codec), codec),
                    "replica");
            return code -> PublicService.<ReplicatedStateMachine.Answer<Long>>inActor(
                    node, code, client -> replica.tell(new ReplicatedStateMachine.Execute<>(1L, client)));
        }
    },
    MAP_WRITE {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final ReplicatedMap<String, Long> map = map(node, "written", closing);
            return code -> map.put("a", 1L).thenRun(code);
        }
    },
    MAP_UPDATE {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final ReplicatedMap<String, Long> map = map(node, "updated", closing);
            return code -> map.update(freshName(), before -> {
                code.run();
                return 1L;
            });
        }
    },
    MAP_UPDATE_KEEPING_TTL {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final ReplicatedMap<String, Long> map = map(node, "expiring", closing);
            return code -> map.updateKeepingTtl(freshName(), Lifetime.EPHEMERAL, before -> {
                code.run();
                return 1L;
            });
        }
    },
    QUEUE_PUT {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final WorkQueue<Long> queue = ReplicatedQueue.open(node, "filled", QueueSettings.of(Long.class));
            closing.add(queue::close);
            return code -> queue.put(1L).thenRun(code);
        }
    },

    QUEUE_HANDLER {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final WorkQueue<String> queue = ReplicatedQueue.open(node, "handled", QueueSettings.of(String.class));
            final Map<String, Runnable> handlers = new ConcurrentHashMap<>();
            queue.consume(5, job -> handlers.get(job.value()).run());
            closing.add(queue::close);
            return code -> {
                final CompletableFuture<Done> called = new CompletableFuture<>();
                final CompletionStage<Void> used = called.thenRun(code);
                final String name = freshName();
                handlers.put(name, () -> {
                    called.complete(Done.getInstance());
                    used.toCompletableFuture().join();
                });
                // A job outlives the queue on this node, so only its put must end.
                closing.add(() -> called.cancel(false));
                node.whenTerminated().thenRun(() -> called.cancel(false));
                return queue.put(name).thenCompose(place -> used);
            };
        }
    },

    TOPIC_PUBLISH {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Topic<Long> topic = ReplicatedTopic.open(node, "published", TopicSettings.ofInMemory(Long.class));
            closing.add(topic::close);
            return code -> topic.publish("a", 1L).thenRun(code);
        }
    },
    TOPIC_LISTENER {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Topic<Long> topic = ReplicatedTopic.open(
                    node, "heard", TopicSettings.ofInMemory(Long.class).withMaxEvents(1));
            closing.add(topic::close);
            topic.publish("a", 1L);
            return code -> {
                final CompletableFuture<Long> heard = new CompletableFuture<>();
                final CompletionStage<Void> done = heard.thenRun(code);
                topic.subscribe(From.oldest(), "", new TopicListener<Long>() {
                    @Override
                    public void onEvent(final Place place, final String key, final Long value) {
                        heard.complete(value);
                    }

                    @Override
                    public void onEnded(final Throwable cause) {
                        heard.completeExceptionally(cause);
                    }
                });
                return done;
            };
        }
    },
    LOCKS {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Locks locks = Locks.open(node, "locks");
            closing.add(locks::close);
            // One key for all, so that a lock without an owner stops the next use.
            return code -> locks.acquire("a", Mode.EXCLUSIVE, null).thenAccept(attempt -> {
                ContractTest.get(((Held) attempt).release());
                code.run();
            });
        }
    },
    JDK_INTERFACES {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Locks locks = Locks.open(node, "blocking");
            closing.add(locks::close);
            final Map<String, Long> map = map(node, "viewed", closing).asMap();
            final FencedLock lock = locks.readWriteLock("a").writeLock();
            return code -> {
                final CompletableFuture<Long> used = new CompletableFuture<>();
                final Thread thread = new Thread(() -> {
                    try {
                        lock.lockInterruptibly();
                        lock.unlock();
                        used.complete(map.compute(freshName(), (key, before) -> {
                            code.run();
                            return 1L;
                        }));
                    } catch (final InterruptedException | RuntimeException e) {
                        used.completeExceptionally(e);
                    }
                });
                thread.start();
                final CompletionStage<Long> stage = used;
                stage.exceptionally(givenUp -> {
                    thread.interrupt();
                    return null;
                });
                return used;
            };
        }
    },
    ELECTION {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return code -> {
                final CompletableFuture<Done> elected = new CompletableFuture<>();
                final CompletionStage<Void> used = elected.thenRun(code);
                final LeaderElection election = LeaderElection.open(node, freshName(), new LeaderElection.Listener() {
                    @Override
                    public void onElected(final Place token) {
                        elected.complete(Done.getInstance());
                        used.toCompletableFuture().join();
                    }
                });
                final Runnable close = () -> election.closeAsync().thenRun(() -> elected.cancel(false));
                closing.add(close);
                used.whenComplete((done, failure) -> close.run());
                node.whenTerminated().thenRun(close);
                return used;
            };
        }
    },
    ROLE_STANDBY {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return roles(node, closing, code -> new Roles.Listener() {
                @Override
                public void onStandby(final String work) {
                    code.run();
                }
            });
        }
    },
    ROLE_ACTIVE {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return roles(node, closing, code -> new Roles.Listener() {
                @Override
                public void onActive(final String work, final Place token) {
                    code.run();
                }
            });
        }
    },
    ROLE_DRAIN {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Roles roles = Roles.open(node, "drained", List.of("a"), Redundancy.of(1, 1), new Roles.Listener() {});
            closing.add(roles::close);
            return code -> roles.drain().thenRun(code);
        }
    },
    SINGLETON {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return code -> {
                final CompletableFuture<Done> started = new CompletableFuture<>();
                final CompletionStage<Void> used = started.thenRun(code);
                final ActorRef<ClusterSingleton.Command<String>> singleton = node.spawn(
                        ClusterSingleton.create(node, freshName(), () -> {
                            started.complete(Done.getInstance());
                            used.toCompletableFuture().join();
                            return Behaviors.ignore();
                        }),
                        "singleton");
                used.whenComplete((done, failure) -> singleton.tell(new ClusterSingleton.HandOver<>()));
                // It has no future of its own: what must end is the departure of its node.
                node.whenTerminated().thenRun(() -> started.cancel(false));
                return used;
            };
        }
    },
    MEMBERS {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            final Members members = Members.open(node, Map.of());
            closing.add(members::close);
            return code -> members.view().thenRun(code);
        }
    },
    LEASE {
        @Override
        Use open(final Totemic node, final List<Runnable> closing) {
            return code -> {
                final Lease lease =
                        LeaseProvider.get(node.system()).getLease("lease", "totemic.pekko.lease", freshName());
                closing.add(lease::release);
                final CompletionStage<Boolean> acquired = lease.acquire();
                return acquired.thenCompose(isGranted -> lease.release()
                                .thenApply(done -> assertThat(isGranted).isTrue()))
                        .thenRun(code);
            };
        }
    };

    private static final AtomicLong NAMES = new AtomicLong();

    /** Uses a service once, and runs {@code code} where the service calls the application back. */
    interface Use {
        CompletionStage<?> with(Runnable code);
    }

    /** Fails at 0. */
    static final class Divide implements StateMachine<Long, Long, Long> {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Long> apply(
                final Long state, final Long command, final GroupMember sender, final Place place) {
            return new Applied<>(state, 100 / command);
        }
    }

    /** Opens the service, and adds what closes it, if anything does. */
    abstract Use open(Totemic node, List<Runnable> closing);

    private static Use roles(
            final Totemic node, final List<Runnable> closing, final Function<Runnable, Roles.Listener> listener) {
        return code -> {
            final CompletableFuture<Done> called = new CompletableFuture<>();
            final CompletionStage<Void> used = called.thenRun(code);
            final Roles roles = Roles.open(node, freshName(), List.of("a"), Redundancy.of(1, 1), listener.apply(() -> {
                called.complete(Done.getInstance());
                used.toCompletableFuture().join();
            }));
            final Runnable close = () -> roles.closeAsync().thenRun(() -> called.cancel(false));
            closing.add(close);
            used.whenComplete((done, failure) -> close.run());
            node.whenTerminated().thenRun(close);
            return used;
        };
    }

    private static String freshName() {
        return "name-" + NAMES.incrementAndGet();
    }

    private static ReplicatedMap<String, Long> map(
            final Totemic node, final String name, final List<Runnable> closing) {
        final ReplicatedMap<String, Long> map =
                ReplicatedMap.open(node, name, MapSettings.ofInMemory(String.class, Long.class));
        closing.add(map::close);
        return map;
    }

    /** An actor that sends a request, runs the code at the answer, and stops; sooner if the stage is given up. */
    private static <T> CompletionStage<?> inActor(
            final Totemic node, final Runnable code, final Consumer<ActorRef<T>> request) {
        final CompletableFuture<T> answer = new CompletableFuture<>();
        final CompletionStage<Void> used = answer.thenRun(code);
        final ActorRef<T> actor = node.spawn(
                Behaviors.<T>receive(
                        (context, message) -> {
                            answer.complete(message);
                            return Behaviors.stopped();
                        },
                        (context, signal) -> {
                            answer.cancel(false);
                            return Behaviors.same();
                        }),
                "client");
        request.accept(actor);
        used.whenComplete((done, failure) -> Adapter.toClassic(actor).tell(PoisonPill.getInstance(), null));
        return used;
    }
}
