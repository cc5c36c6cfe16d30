/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.totemic.NamePrefix;
import io.totemic.NodeLifecycle;
import io.totemic.TotemicNode;
import io.totemic.TotemicSettings;
import io.totemic.annotation.InternalApi;
import io.totemic.calls.ApplicationSide;
import io.totemic.calls.Callbacks;
import io.totemic.calls.OwnProps;
import io.totemic.discovery.DiscoveryActor;
import io.totemic.discovery.DiscoverySettings;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.spi.ApplicationStart;
import io.totemic.spi.NodeProbe;
import io.totemic.spi.NodeResources;
import io.totemic.spi.NodeServices;
import io.totemic.storage.NoStateDirectoryException;
import io.totemic.totem.reload.ConfigurationFile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;

/** Starts the node of an actor system once: from settings, or when DNS lists enough nodes. Safe from any thread. */
@InternalApi
public final class NodeStarter implements NodeLifecycle {
    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");

    private static final String CLIENT_BUDGET = "totemic.clients.budget";
    private static final String STARTED_BEFORE = "the node can be started only once";

    private record SystemSide(ActorSystem<?> system, AtomicInteger spawned) implements ApplicationSide {
        @Override
        public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name) {
            return spawn(behavior, name, OwnProps.DEFAULT);
        }

        @Override
        public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name, final Props props) {
            return system.systemActorOf(behavior, name + "-" + spawned.incrementAndGet(), props);
        }
    }

    private final ActorSystem<?> system;
    private final Executor callbacks;
    private final boolean isGiven;
    private final AtomicReference<NodeId> startedAs;
    private final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors;
    private final CompletableFuture<Done> terminated;
    private final NodeResources resources;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final NodeFacade node;
    private volatile NodeProbe memberProbe = NodeProbe.NONE;

    /** Null until the node is started, and for a node with a configuration file. */
    private volatile RunningSettings running;

    /** Null if the nodes are not in DNS. */
    private final AtomicReference<ActorRef<DiscoveryActor.Command>> discovery = new AtomicReference<>();

    /** For a node that this object is to start. */
    public NodeStarter(final ActorSystem<?> system) {
        this(system, null, new CompletableFuture<>(), new CompletableFuture<>(), new NodeResources());
    }

    /** {@code given} is the id of a node that is already running; null if this object is to start one. */
    public NodeStarter(
            final ActorSystem<?> system,
            final NodeId given,
            final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
            final CompletableFuture<Done> terminated,
            final NodeResources resources) {
        HostSettings.exemptFromSerialization(system.classicSystem().settings());
        this.system = system;
        this.resources = resources;
        this.protocolActors = protocolActors;
        this.terminated = terminated;
        isGiven = given != null;
        startedAs = new AtomicReference<>(given);
        callbacks = Callbacks.of(system);
        node = new NodeFacade(
                this::self, protocolActors, terminated, new SystemSide(system, new AtomicInteger()), resources);
        node.memberships().observeWith(this::watched);
        final Config config = system.settings().config();
        resources.prefix(NamePrefix.of(config.getString(NamePrefix.SETTING)));
        if (config.hasPath(CLIENT_BUDGET)) {
            NodeServices.of(node).journal().host().limitClients(config.getBytes(CLIENT_BUDGET));
        }
        if (!isGiven) {
            // For replicas that are opened before the start has read the settings.
            resources.budget().limitByHeap(Runtime.getRuntime().maxMemory());
            InventoryGroup.attach(
                    node,
                    task -> system.scheduler().scheduleOnce(InventoryGroup.PATIENCE, task, system.executionContext()));
            // Requests wait for a start that may never come.
            system.getWhenTerminated().whenComplete((done, failure) -> {
                protocolActors.completeExceptionally(new IllegalStateException("the actor system has terminated"));
                resources.users().end();
            });
        }
    }

    @Override
    public TotemicNode node() {
        return node;
    }

    @Override
    public CompletionStage<Done> start() {
        if (isGiven) {
            ApplicationStart.runAll(node);
            return protocolActors.thenApply(started -> Done.getInstance());
        }
        try {
            final Config config = system.settings().config();
            warnOfIgnoredSettings();
            final Optional<DiscoverySettings> dns = DiscoverySettings.of(config.getConfig("totemic"));
            if (dns.isPresent()) {
                return discover(dns.get(), new DiscoveredCluster(config, node, this::startDiscovered, () -> running));
            }
            return start(TotemicSettings.of(config), config.getConfig("totemic.cluster"));
        } catch (final ConfigException | io.totemic.config.ConfigException | NoStateDirectoryException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Before the settings are read, since a misspelt one may be the reason why they are refused. */
    private void warnOfIgnoredSettings() {
        if (!hasWarned.getAndSet(true)) {
            IgnoredSettings.warnOf(
                    system.settings().config(), system.dynamicAccess().classLoader());
            HostSettings.warningsOf(system.settings().config()).forEach(NodeLoggers.get("totemic.MAIN")::warn);
        }
    }

    private CompletionStage<Done> startDiscovered(final Supplier<TotemicSettings> settings, final Config cluster) {
        try {
            return start(settings.get(), cluster);
        } catch (final ConfigException | io.totemic.config.ConfigException refused) {
            protocolActors.completeExceptionally(refused);
            return CompletableFuture.failedFuture(refused);
        }
    }

    private CompletionStage<Done> discover(final DiscoverySettings dns, final DiscoveredCluster cluster) {
        final ActorRef<DiscoveryActor.Command> actor =
                node.services().spawn(DiscoveryActor.create(dns, cluster), "totemic-discovery");
        if (startedAs.get() != null || !discovery.compareAndSet(null, actor)) {
            actor.tell(new DiscoveryActor.Stop());
            return CompletableFuture.failedFuture(new IllegalStateException(STARTED_BEFORE));
        }
        final CompletionStage<Done> ended = terminated;
        ended.whenComplete((done, failure) -> actor.tell(new DiscoveryActor.Stop()));
        return whenStarted();
    }

    @Override
    public CompletionStage<Done> start(final TotemicSettings settings) {
        return start(settings, ConfigFactory.empty());
    }

    /** Starts with settings that come from these sections, which may be empty. */
    private CompletionStage<Done> start(final TotemicSettings settings, final Config cluster) {
        settings.cluster().notices().forEach(notice -> TOTEM.warn("{}", notice));
        if (settings.cluster().system().isKeeper()) {
            TOTEM.warn("totemic.keep has no effect in an application: only totemic node can be a keeper. The node"
                    + " of an application keeps the states of the cluster by itself");
        }
        final CompletionStage<Done> started = start(
                settings,
                Instrumentation.NONE.withFile(
                        isGiven
                                ? ConfigurationFile.NONE
                                : new RunningSettings(node, settings.cluster(), cluster, blocking())));
        ApplicationStart.runAll(node);
        return started;
    }

    CompletionStage<Done> start(final TotemicSettings settings, final Instrumentation instrumentation) {
        if (isGiven) {
            return protocolActors.thenApply(started -> Done.getInstance());
        }
        if (!startedAs.compareAndSet(null, settings.self())) {
            return CompletableFuture.failedFuture(new IllegalStateException(STARTED_BEFORE));
        }
        memberProbe = instrumentation.probe();
        node.ownServices().onStart(settings.cluster());
        running = instrumentation.file() instanceof RunningSettings changeable ? changeable : null;
        ShutdownOrder.add(system, this::leave);
        final Executor blocking = blocking();
        blocking.execute(() -> {
            try {
                warnOfIgnoredSettings();
                final Libraries libraries = Libraries.present();
                libraries.check();
                libraries.advise();
                JvmFlags.check();
                new NodeLaunch(
                                system,
                                protocolActors,
                                terminated,
                                resources,
                                NodeServices.of(node).journal(),
                                callbacks)
                        .open(settings, instrumentation, blocking);
            } catch (final RuntimeException | Error e) {
                final Throwable failure = e instanceof NoClassDefFoundError || e instanceof IncompatibleClassChangeError
                        ? Libraries.present().explain((LinkageError) e)
                        : e;
                protocolActors.completeExceptionally(failure);
                terminated.completeExceptionally(failure);
            }
        });
        return whenStarted();
    }

    /** On another thread, because all that was opened before the start waits for the same future. */
    private CompletionStage<Done> whenStarted() {
        return protocolActors
                .whenCompleteAsync((started, failure) -> {}, callbacks)
                .thenApply(started -> Done.getInstance());
    }

    private Executor blocking() {
        return system.dispatchers().lookup(OwnProps.BLOCKING);
    }

    @Override
    public boolean isStarted() {
        return protocolActors.isDone() && !protocolActors.isCompletedExceptionally() && !terminated.isDone();
    }

    private NodeId self() {
        final NodeId self = startedAs.get();
        if (self == null) {
            throw new IllegalStateException("the node is not started");
        }
        return self;
    }

    /** Also ends a wait for DNS. */
    @Override
    public CompletionStage<Done> leave() {
        if (startedAs.get() != null) {
            return node.leave();
        }
        if (discovery.get() != null) {
            discovery.get().tell(new DiscoveryActor.Stop());
            protocolActors.completeExceptionally(new IllegalStateException("the node was left before it started"));
        }
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    @Override
    public CompletionStage<ReloadResult> reload(final Config config) {
        final RunningSettings changeable = running;
        if (changeable != null) {
            IgnoredSettings.warnOfReloaded(config, system.dynamicAccess().classLoader());
        }
        return changeable == null
                ? CompletableFuture.completedFuture(new ReloadResult.Refused(
                        List.of("this node was not started by an application: reload the files instead")))
                : changeable.reload(config);
    }

    @Override
    public MemberListener watched(final String group, final MemberListener listener) {
        return memberProbe
                .member(group)
                .map(probe -> (MemberListener) events -> {
                    events.forEach(probe);
                    listener.onEvents(events);
                })
                .orElse(listener);
    }

    @Override
    public ActorRef<MemberEvent> watched(final String group, final ActorRef<MemberEvent> listener) {
        return memberProbe
                .member(group)
                .map(probe -> node.services().spawn(WatchedListener.create(listener, probe), "totemic-watched"))
                .orElse(listener);
    }
}
