/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.cfg.CfgActor;
import io.totemic.cmap.Cmap;
import io.totemic.cmap.CmapActor;
import io.totemic.ipc.ListenerActor.Service;
import io.totemic.ipc.core.QuorumNews;
import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.Users;
import io.totemic.protocol.QuorumLease;
import io.totemic.spi.NodeServices;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Serves programs on this host that are linked with Corosync's client libraries, such as Pacemaker and Corosync's own
 * tools, without any change to them.
 *
 * <p>These programs find the node by socket names that only one process in a network namespace can have.
 */
public final class CorosyncClients {

    private static final Path FILE_SOCKETS = Path.of("/etc/libqb/force-filesystem-sockets");

    private CorosyncClients() {}

    /** Why clients cannot be served on this host, as the rest of a sentence; empty if they can. */
    public static Optional<String> missing() {
        return Host.missing().or(CorosyncClients::otherSockets);
    }

    /** The folder of those files is chosen when libqb is built, and nothing on a host tells it. */
    private static Optional<String> otherSockets() {
        return Files.exists(FILE_SOCKETS)
                ? Optional.of(
                        FILE_SOCKETS + " makes them look for socket files, which this node does not have; remove it"
                                + " while Pacemaker is stopped")
                : Optional.empty();
    }

    /**
     * Whether this process may serve clients of all users. A client of another user needs files that belong to that
     * user.
     */
    public static boolean isPrivileged() {
        return Users.own() == 0;
    }

    /**
     * Serves the clients of {@code node} until the node terminates.
     *
     * <p>Completes when the sockets are open. A client that connects before the first ring is formed is told to try
     * again. Fails with an {@code UnsupportedOperationException} if the host does not support this, and with an
     * {@code IOException} if another process serves clients; the message of both says what is wrong.
     *
     * @param configuration what clients can read of the configuration, and who may connect
     * @param control what clients may do to this process
     */
    public static CompletionStage<Done> serve(
            final ActorSystem<?> system,
            final TotemicNode node,
            final ServedConfiguration configuration,
            final NodeControl control) {
        return serve(system, node, configuration, control, "");
    }

    /**
     * Like the other method, with a prefix for the names of the sockets: only one process can have those of Corosync.
     */
    static CompletionStage<Done> serve(
            final ActorSystem<?> system,
            final TotemicNode node,
            final ServedConfiguration configuration,
            final NodeControl control,
            final String prefix) {
        final Optional<String> missing = missing();
        if (missing.isPresent()) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException(missing.get()));
        }
        final CompletableFuture<Done> listening = new CompletableFuture<>();
        system.dispatchers().lookup(DispatcherSelector.blocking()).execute(() -> {
            try {
                configuration.open(node.self(), NodeServices.of(node).journal().host());
                final ActorRef<ListenerActor.Command> service = system.systemActorOf(
                        service(node, configuration, control, prefix, listening),
                        "totemic-clients",
                        DispatcherSelector.fromConfig(ClientLoopDispatcher.PATH));
                node.whenTerminated().whenComplete((done, failure) -> service.tell(new ListenerActor.NodeEnded()));
            } catch (final RuntimeException | Error failure) {
                listening.completeExceptionally(failure);
            }
        });
        return listening;
    }

    private static Behavior<ListenerActor.Command> service(
            final TotemicNode node,
            final ServedConfiguration configuration,
            final NodeControl control,
            final String prefix,
            final CompletableFuture<Done> listening) {
        return Behaviors.setup(context -> {
            final DispatcherSelector here = DispatcherSelector.sameAsParent();
            final ConnectedClients clients =
                    new ConnectedClients(NodeServices.of(node).journal());
            final ActorRef<Cmap.Command> cmap = context.spawn(
                    CmapActor.create(
                            new NodeStatistics(node, configuration, clients), new BudgetForKeys(clients.budget())),
                    "cmap",
                    here);
            ServedKeys.get(context.getSystem()).serve(cmap, listening);
            final List<Service> services = new ArrayList<>();
            services.add(
                    new Service("cmap", prefix + "cmap", (actor, channel) -> new CmapConnection(actor, channel, cmap)));
            final CfgConnection.Surroundings surroundings = new CfgConnection.Surroundings(
                    node,
                    configuration,
                    context.spawn(CfgActor.create(control::shutDown), "cfg", here),
                    new ClusterCommands(node, control),
                    control);
            services.add(new Service(
                    "cfg", prefix + "cfg", (actor, channel) -> new CfgConnection(actor, channel, surroundings)));
            final Set<CpgConnection.ProcessInGroup> members = new HashSet<>();
            // A client tracks quorum only once the node has started, so the lease is there when this is asked.
            final CompletableFuture<QuorumLease> lease = node.quorum().lease().toCompletableFuture();
            final HeldNews held =
                    new HeldNews(() -> lease.isDone() && lease.join().mayAbsentNodeReportQuorum());
            services.add(new Service(
                    "cpg",
                    prefix + "cpg",
                    (actor, channel) -> new CpgConnection(actor, channel, node, configuration, members, held)));
            services.add(new Service(
                    "quorum", prefix + "quorum", (actor, channel) -> new QuorumConnection(actor, channel, node, held)));
            if (!configuration.cluster().quorum().provider().isEmpty()) {
                context.spawn(WaitForAllKey.create(node, cmap), "wait-for-all-key", here);
                services.add(new Service(
                        "votequorum",
                        prefix + "votequorum",
                        (actor, channel) -> new VotequorumConnection(actor, channel, node, held)));
            }
            context.spawn(
                    RuntimeKeysActor.create(
                            node, configuration, cmap, context.getSelf().narrow()),
                    "runtime-keys",
                    here);
            context.spawn(DebugKey.create(control, cmap), "debug-key", here);
            final Admission admission = new Admission(Users.own());
            final QuorumNews news = new QuorumNews();
            final Map<String, Tool> tools = Map.of(
                    ToolProtocol.QUORUMTOOL,
                    new QuorumTool(node, configuration::names, news),
                    ToolProtocol.CFGTOOL,
                    new CfgTool(
                            surroundings,
                            configuration.transport(),
                            context.getSystem().scheduler()),
                    ToolProtocol.CMAPCTL,
                    new CmapTool(cmap, context.getSystem().scheduler()),
                    ToolProtocol.CPGTOOL,
                    new CpgTool(node, configuration));
            return ListenerActor.create(
                    services,
                    admission,
                    clients,
                    cmap,
                    configuration,
                    ToolActor.create(node, news, tools, admission, prefix),
                    listening);
        });
    }
}
