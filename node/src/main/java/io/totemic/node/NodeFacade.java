/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ByteGroup;
import io.totemic.ClusterView;
import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.Keys;
import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.Quorum;
import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.CalledWrites;
import io.totemic.async.Stall;
import io.totemic.calls.ApplicationSide;
import io.totemic.calls.NodeFutures;
import io.totemic.calls.NodeUsers;
import io.totemic.cpg.Cpg;
import io.totemic.log.NodeLoggers;
import io.totemic.payload.SerializedPayloads;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.spi.NodeResources;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** Passes the requests of applications to the protocol actors of one node, real or simulated. */
@InternalApi
public final class NodeFacade implements TotemicNode {

    private static final Duration STALL_OF_WRITES = Duration.ofSeconds(5);

    private static final Duration FILES_WHOLE_WITHIN = Duration.ofSeconds(2);

    private final Supplier<NodeId> self;
    private final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors;
    private final CompletableFuture<Done> terminated;
    private final ApplicationSide application;
    private final Replicas replicas;
    private CompletionStage<Done> leaving;
    private final QuorumFacade quorum;
    private final Keys keys;
    private final NodeRequests requests;
    private final NodeFutures futures;
    private final ServicesFacade services;
    private final TypedMembership memberships = new TypedMembership(this);

    /**
     * For the protocol actors with which {@code protocolActors} will be completed.
     *
     * @param self returns the id of the node; throws {@code IllegalStateException} while it is not known
     * @param protocolActors completed when the node has started
     * @param terminated completed when the node has terminated
     * @param application the actor system of the node's users
     */
    public NodeFacade(
            final Supplier<NodeId> self,
            final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
            final CompletableFuture<Done> terminated,
            final ApplicationSide application,
            final NodeResources resources) {
        this.application = application;
        replicas = new Replicas(resources);
        this.self = self;
        this.protocolActors = protocolActors;
        this.terminated = terminated;
        futures = new NodeFutures(application, resources.users());
        requests = new NodeRequests(protocolActors, futures);
        quorum = new QuorumFacade(self, requests);
        services = new ServicesFacade(protocolActors, requests, quorum, application, resources);
        keys = new KeysFacade(requests);
        final CompletionStage<NodeGuardian.ProtocolActors> start = protocolActors;
        start.thenCompose(started -> {
                    services.users().onEnd(() -> started.sends().close(futures::callBack));
                    return terminated;
                })
                .whenComplete((done, failure) -> services.users().end());
        resources.budget().onNews(new BudgetGroup(this, resources.budget())::update);
    }

    @Override
    public NodeId self() {
        return self.get();
    }

    @Override
    public <T> CompletionStage<Group<T>> join(
            final String group, final Class<T> type, final ActorRef<GroupEvent<T>> listener) {
        return memberships.join(group, type, listener);
    }

    @Override
    public <T> CompletionStage<Group<T>> join(
            final String group, final PayloadCodec<T> codec, final ActorRef<GroupEvent<T>> listener) {
        return join(group, codec, listener, Function.identity());
    }

    @Override
    public <T, M> CompletionStage<Group<T>> join(
            final String group,
            final PayloadCodec<T> codec,
            final ActorRef<M> listener,
            final Function<GroupEvent<T>, M> wrap) {
        return memberships.join(group, codec, listener, wrap);
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final Class<T> type) {
        return codecOf(PayloadType.of(type));
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final PayloadType<T> type) {
        return new SerializedPayloads<>(application.system(), type);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final ActorRef<MemberEvent> listener, final long windowBytes) {
        return joinBy(group, listener, (started, joined) -> {
            started.cpg().tell(Cpg.Join.of(group, listener, windowBytes, joined));
        });
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final MemberListener listener, final Executor executor, final long windowBytes) {
        return joinBy(group, listener, (started, joined) -> {
            final CompletionStage<GroupMember> inGroup = joined;
            final Runnable onFailure = () -> {
                inGroup.thenAccept(member -> started.cpg().tell(new Cpg.MemberFailed(member)));
            };
            started.cpg()
                    .tell(new Cpg.Join(
                            group,
                            new SerialListener(group, listener, executor, onFailure),
                            null,
                            windowBytes,
                            0,
                            joined));
        });
    }

    @Override
    public CompletionStage<ByteGroup> joinForProcess(
            final String group,
            final int processId,
            final MemberListener listener,
            final ActorRef<?> owner,
            final long windowBytes) {
        return joinBy(group, listener, (started, joined) -> {
            started.cpg().tell(new Cpg.Join(group, listener, owner, windowBytes, processId, joined));
        });
    }

    private CompletionStage<ByteGroup> joinBy(
            final String group,
            final Object listener,
            final BiConsumer<NodeGuardian.ProtocolActors, CompletableFuture<GroupMember>> send) {
        // On the ring loop, a null would end the node.
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(listener, "listener");
        return NodeRequests.leavingIfAbandoned(
                requests.request(send)
                        .thenCombine(
                                protocolActors,
                                (member, started) -> new ByteGroup(
                                        group,
                                        new CpgPort(member, started.sends(), futures),
                                        services.activities().writes())),
                ByteGroup::leave);
    }

    @Override
    public CompletionStage<SortedMap<String, List<GroupMember>>> groups() {
        return requests.request((started, groups) -> started.cpg().tell(new Cpg.GetGroups(groups)));
    }

    @Override
    public CompletionStage<CpgCounters> groupCounters() {
        return requests.request((started, counters) -> started.cpg().tell(new Cpg.GetCounters(counters)));
    }

    @Override
    public Quorum quorum() {
        return quorum;
    }

    @Override
    public Keys keys() {
        return keys;
    }

    @Override
    public NodeServices services() {
        return services;
    }

    TypedMembership memberships() {
        return memberships;
    }

    ServicesFacade ownServices() {
        return services;
    }

    @Override
    public Replicas replicas() {
        return replicas;
    }

    @Override
    public CompletionStage<Duration> membershipTimeout() {
        return protocolActors.thenApply(started -> started.membershipTimeout().get());
    }

    @Override
    public boolean hasEnded(final NodeId node) {
        return services.hasStarted() && protocolActors.getNow(null).ended().contains(node);
    }

    @Override
    public CompletionStage<ClusterView> view() {
        return requests.request((started, view) -> started.guardian().tell(new NodeGuardian.GetView(view)));
    }

    @Override
    public synchronized CompletionStage<Done> leave() {
        if (protocolActors.isCompletedExceptionally()
                || terminated.isDone()
                || services.users().hasEnded()) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        if (leaving == null) {
            services.after(NodeUsers.waitedFor(application.system()), services.users()::giveUp);
            leaving = services.users()
                    .leave()
                    .thenCompose(idle -> whenWritten())
                    .thenCompose(written -> services.registry().handOver())
                    .thenCompose(gone -> whenFilesAreWhole())
                    .thenCompose(whole -> protocolActors)
                    .thenCompose(this::stop)
                    .thenApply(done -> {
                        // Before the caller continues, so that its next call is refused.
                        services.users().end();
                        return done;
                    });
        }
        // A copy, so that a caller who gives up does not call the departure off.
        return leaving.thenApply(done -> done);
    }

    /** Completes when the writes that the application has called are over, or make no progress. */
    private CompletionStage<Void> whenWritten() {
        final CalledWrites writes = services.activities().writes();
        final CompletableFuture<Void> over = writes.end().toCompletableFuture().copy();
        if (!over.isDone()) {
            Stall.watch(STALL_OF_WRITES, writes::progress, services::after, () -> over.complete(null));
        }
        return over;
    }

    /** The next start needs no log then. If the disk hangs, the log is left, as after a crash. */
    private CompletionStage<Void> whenFilesAreWhole() {
        final CompletableFuture<Void> whole =
                services.resources().files().finish().toCompletableFuture().copy();
        if (!whole.isDone()) {
            services.after(FILES_WHOLE_WITHIN, () -> whole.complete(null));
        }
        return whole;
    }

    private CompletionStage<Done> stop(final NodeGuardian.ProtocolActors started) {
        final CompletableFuture<Done> left = futures.doneAtEnd();
        if (services.users().isLeftInUse()) {
            NodeLoggers.get("totemic.LOCK")
                    .warn("A lock is still held, or a singleton or leader has not stopped: the node ends without"
                            + " notice, and the others take over when its process has ended or after their timeouts");
        }
        // After a LEAVE the others would take over at once.
        started.guardian()
                .tell(services.users().isLeftInUse() ? new NodeGuardian.Abandon(left) : new NodeGuardian.Leave(left));
        return left;
    }

    @Override
    public CompletionStage<Done> whenTerminated() {
        // Callbacks of a future run last to first, and one of the caller must not hold up the end of all other calls.
        return terminated
                .minimalCompletionStage()
                .whenComplete((done, failure) -> services.users().end());
    }
}
