/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import io.totemic.NamePrefix;
import io.totemic.calls.ApplicationSide;
import io.totemic.calls.Callbacks;
import io.totemic.calls.OwnProps;
import io.totemic.config.ClusterConfig;
import io.totemic.cpg.Cpg;
import io.totemic.journal.NodeJournal;
import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.message.DiskReports;
import io.totemic.protocol.message.Transfers;
import io.totemic.quorum.VoteQuorum;
import io.totemic.quorum.lease.RingCalendar;
import io.totemic.settings.NodeSettings;
import io.totemic.spi.Encryption;
import io.totemic.spi.NodeResources;
import io.totemic.spi.NodeServices;
import io.totemic.totem.reload.Reloading;
import io.totemic.totem.transfer.TransferActor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import scala.concurrent.ExecutionContext;

/** Passes the requests of services and tools to the protocol actors of one node. */
final class ServicesFacade implements NodeServices {

    private final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors;
    private final NodeRequests requests;
    private final QuorumFacade quorum;
    private final ApplicationSide application;
    private final NodeResources resources;
    private final NodeJournal journal = new NodeJournal();
    private final CompletableFuture<ClusterConfig> startedWith = new CompletableFuture<>();

    ServicesFacade(
            final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
            final NodeRequests requests,
            final QuorumFacade quorum,
            final ApplicationSide application,
            final NodeResources resources) {
        this.protocolActors = protocolActors;
        this.requests = requests;
        this.quorum = quorum;
        this.application = application;
        this.resources = resources;
    }

    /** The start of a real node begins. A simulated node has no sockets, and never gets here. */
    void onStart(final ClusterConfig config) {
        startedWith.complete(config);
    }

    boolean hasStarted() {
        return protocolActors.isDone() && !protocolActors.isCompletedExceptionally();
    }

    @Override
    public CompletionStage<ClusterConfig> startedWith() {
        return startedWith.minimalCompletionStage();
    }

    @Override
    public NamePrefix prefix() {
        return resources.prefix();
    }

    @Override
    public String resolve(final UnaryOperator<String> groupOf, final String given) {
        final String name = prefix().resolve(Objects.requireNonNull(given, "name"));
        if (name.length() > given.length()) {
            resources.hiddenStates().onOpening(groupOf.apply(name), groupOf.apply(given));
        } else {
            resources.hiddenStates().forget(groupOf.apply(name));
        }
        return name;
    }

    @Override
    public NodeResources resources() {
        return resources;
    }

    @Override
    public Config config() {
        return application.system().settings().config();
    }

    @Override
    public Encryption encryption() {
        return new KeysFacade(requests);
    }

    @Override
    public String hostProblem() {
        return journal.host().problem();
    }

    @Override
    public NodeJournal journal() {
        return journal;
    }

    @Override
    public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name, final Props props) {
        return application.spawn(behavior, name, props);
    }

    @Override
    public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name) {
        return application.spawn(behavior, name);
    }

    @Override
    public Runnable after(final Duration delay, final Runnable task) {
        // Not on a dispatcher, which the application may have blocked.
        return application.system().scheduler().scheduleOnce(delay, task, ExecutionContext.parasitic$.MODULE$)::cancel;
    }

    @Override
    public Executor callbacks() {
        return Callbacks.of(application.system());
    }

    @Override
    public Executor handlers() {
        return Callbacks.forHandlers(application.system());
    }

    @Override
    public void watchMember(final GroupMember member, final Runnable action) {
        protocolActors.getNow(null).cpg().tell(new Cpg.WatchMember(member, action));
    }

    @Override
    public void ifNobodyHasLeft(final String group, final Runnable action) {
        protocolActors.getNow(null).cpg().tell(new Cpg.IfNobodyHasLeft(group, action));
    }

    @Override
    public CompletionStage<SortedMap<String, List<GroupMember>>> groups(final Set<String> names) {
        return requests.request((started, groups) -> started.cpg().tell(new Cpg.GetMembers(names, groups)));
    }

    @Override
    public CompletionStage<SortedMap<String, List<GroupMember>>> takeChangedGroups(final Runnable onNext) {
        return requests.request((started, groups) -> started.cpg().tell(new Cpg.TakeChangedGroups(onNext, groups)));
    }

    @Override
    public CompletionStage<NodeSettings> settings() {
        return requests.request((started, settings) -> started.guardian().tell(new NodeGuardian.GetSettings(settings)));
    }

    @Override
    public CompletionStage<ReloadResult> reload() {
        return reload("");
    }

    /** Makes all members change to {@code proposal}, or reload their files if it is empty. */
    CompletionStage<ReloadResult> reload(final String proposal) {
        return requests.request((started, result) -> started.reloads()
                .tell(new Reloading.Reload(
                        proposal,
                        application.spawn(
                                Behaviors.receiveMessage(answer -> {
                                    result.complete(answer);
                                    return Behaviors.stopped();
                                }),
                                "totemic-reload-question"))));
    }

    /** This node has changed its settings without the others. */
    void forgetReloads() {
        if (hasStarted()) {
            protocolActors.getNow(null).reloads().tell(new Reloading.ChangedAlone());
        }
    }

    @Override
    public CompletionStage<Done> reconfigure(final ClusterConfig next) {
        return requests.request(
                (started, changed) -> started.guardian().tell(new NodeGuardian.Reconfigure(next, changed)));
    }

    @Override
    public void readmit() {
        if (hasStarted()) {
            protocolActors.getNow(null).guardian().tell(new NodeGuardian.Readmit());
        }
    }

    @Override
    public CompletionStage<Optional<String>> refusalOf(final ClusterConfig next) {
        if (!startedWith.isDone()) {
            return quorum.refusalOf(next);
        }
        return refusalByRing(next)
                .thenCombineAsync(
                        settings(),
                        (refusal, settings) -> refusal.or(() -> settings.addressRefusal(
                                        next, journal.host().links())
                                .map(reason -> "node " + settings.membership().self() + " " + reason)),
                        application.system().dispatchers().lookup(OwnProps.BLOCKING));
    }

    /** Like {@link #refusalOf}, but without trying a new address of this node, which may block. */
    CompletionStage<Optional<String>> refusalByRing(final ClusterConfig next) {
        return quorum.refusalOf(next)
                .thenCombine(
                        settings(),
                        (refusal, running) -> refusal.or(() -> LinkRemoval.refusal(
                                running, next, journal.host().links())));
    }

    @Override
    public CompletionStage<Done> tellQuorum(final VoteQuorum.Command command) {
        return quorum.tell(command);
    }

    @Override
    public <T> CompletionStage<T> askQuorum(final Function<ActorRef<T>, VoteQuorum.Command> question) {
        return quorum.ask(question);
    }

    @Override
    public PrimaryRule primaryRule() {
        return protocolActors.getNow(null).lease().primaryRule();
    }

    @Override
    public Duration replicaDeadline() {
        return hasStarted() ? protocolActors.getNow(null).replicaLimit().get() : Duration.ZERO;
    }

    @Override
    public void renewRing(final RingId ring, final long leastSeq) {
        calendar()
                .request(() -> protocolActors.getNow(null).guardian().tell(new NodeGuardian.RenewRing(ring, leastSeq)));
    }

    @Override
    public DiskReports disks() {
        return protocolActors.getNow(null).disks();
    }

    @Override
    public Transfers transfers() {
        return TransferActor.portOf(protocolActors.getNow(null).transfers());
    }

    @Override
    public RingCalendar calendar() {
        return protocolActors.getNow(null).calendar();
    }

    @Override
    public void failStop(final InvariantViolation cause) {
        protocolActors.getNow(null).guardian().tell(new NodeGuardian.ServiceBroken(cause));
    }
}
