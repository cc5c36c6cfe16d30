/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ClusterView;
import io.totemic.TotemicNode;
import io.totemic.cfg.Cfg;
import io.totemic.cfg.core.ShutdownAnswer;
import io.totemic.cfg.core.ShutdownKind;
import io.totemic.ipc.core.CfgMessages;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientMessage;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.tool.CfgOutcome;
import io.totemic.ipc.core.tool.ClusterLink;
import io.totemic.protocol.NodeId;
import io.totemic.spi.NodeServices;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A client of the service cfg, which reports how nodes are connected, and can stop them. */
final class CfgConnection extends ClientConnection {

    sealed interface News extends Command {}

    private record Notified(Cfg.Notification notification) implements News {}

    /** A response that required a request to the node. */
    private record Answer(ClientMessage message) implements News {}

    /**
     * What all clients of the service share.
     *
     * @param vote the actor that lets clients vote on the shutdown of this node
     * @param commands sends commands to other nodes
     * @param control controls this process
     */
    record Surroundings(
            TotemicNode node,
            ServedConfiguration configuration,

            ActorRef<Cfg.Command> vote,
            ClusterCommands commands,
            NodeControl control) {}

    private final TotemicNode node;
    private final Surroundings surroundings;
    private final ActorRef<Cfg.Notification> self;

    CfgConnection(final ActorContext<Command> context, final ClientChannel channel, final Surroundings surroundings) {
        super(context, channel);
        this.surroundings = surroundings;
        node = surroundings.node;
        self = context.messageAdapter(Cfg.Notification.class, Notified::new);
    }

    @Override
    ReceiveBuilder<Command> onNews(final ReceiveBuilder<Command> builder) {
        return builder.onMessage(Answer.class, answer -> {
                    respond(answer.message);
                    return serve();
                })
                .onMessage(Notified.class, notified -> onNotification(notified.notification));
    }

    private Behavior<Command> onNotification(final Cfg.Notification notification) {
        if (notification instanceof Cfg.Asked asked) {
            channel().tell(CfgMessages.shutdownAsked(asked.kind().number(), asked.isOver()));
        } else if (notification instanceof Cfg.Answered answered) {
            respond(CfgMessages.done(CfgMessages.TRY_SHUTDOWN, errorOf(answered.answer())));
        } else if (notification instanceof Cfg.OpinionTaken taken) {
            respond(CfgMessages.done(
                    CfgMessages.REPLY_TO_SHUTDOWN, taken.wasAsked() ? ClientError.OK : ClientError.ACCESS));
        }
        return serve();
    }

    @Override
    int requestBytes(final int id) {
        return CfgMessages.requestBytes(id);
    }

    @Override
    void onRequest(final ClientRequest request) {
        final int id = request.id();
        switch (id) {
            case CfgMessages.LOCAL_NODE -> respond(CfgMessages.localNode(node.self()));
            case CfgMessages.NODE_ADDRESSES -> respond(address(request.s32(16)));
            case CfgMessages.RING_STATUS -> ask(id, this::ringStatus);
            case CfgMessages.NODE_STATUS -> {
                final int wanted = request.s32(16);
                if (request.s32(24) != CfgMessages.STATUS_VERSION) {
                    respond(CfgMessages.noNodeStatus(ClientError.NOT_SUPPORTED));
                } else {
                    ask(id, view -> nodeStatus(wanted, view));
                }
            }
            case CfgMessages.TRACK -> {
                surroundings.vote.tell(new Cfg.Track(self));
                respond(CfgMessages.done(id, ClientError.OK));
            }
            case CfgMessages.UNTRACK -> {
                surroundings.vote.tell(new Cfg.Untrack(self));
                respond(CfgMessages.done(id, ClientError.OK));
            }
            case CfgMessages.TRY_SHUTDOWN -> {
                final ShutdownKind kind = ShutdownKind.of(request.s32(16));
                if (kind == null) {
                    respond(CfgMessages.done(id, ClientError.INVALID_PARAM));
                } else {
                    surroundings.vote.tell(new Cfg.TryShutdown(self, kind));
                }
            }
            case CfgMessages.REPLY_TO_SHUTDOWN ->
                surroundings.vote.tell(new Cfg.GiveOpinion(self, request.s32(16) == 1));
            case CfgMessages.KILL_NODE -> kill(request.s32(16), CfgMessages.reason(request));
            case CfgMessages.RELOAD -> reload();
            case CfgMessages.REOPEN_LOGS ->
                respond(CfgMessages.done(
                        id, surroundings.control.reopenLogs() ? ClientError.OK : ClientError.NOT_SUPPORTED));
            default -> respond(CfgMessages.done(id, ClientError.NOT_SUPPORTED));
        }
    }

    static ClientError errorOf(final ShutdownAnswer answer) {
        return switch (answer) {
            case SHUTTING_DOWN -> ClientError.OK;
            case REFUSED -> ClientError.BUSY;
            case ASKED_BEFORE -> ClientError.EXIST;
        };
    }

    private void kill(final int nodeId, final String reason) {
        getContext()
                .pipeToSelf(
                        surroundings.commands.kill(nodeId, reason),
                        (error, failure) -> new Answer(CfgMessages.done(
                                CfgMessages.KILL_NODE, failure == null ? error : ClientError.FAILED_OPERATION)));
    }

    private void reload() {
        getContext()
                .pipeToSelf(
                        NodeServices.of(node).reload(),
                        (result, failure) -> new Answer(CfgMessages.done(
                                CfgMessages.RELOAD,
                                failure == null ? CfgOutcome.errorOf(result) : ClientError.FAILED_OPERATION)));
    }

    private ClientMessage address(final int nodeId) {
        final NodeId wanted = nodeId == 0 ? node.self() : new NodeId(nodeId);
        final List<byte[]> addresses = surroundings.configuration.addressesOnLinks().stream()
                .map(link -> link.addresses().get(wanted))
                .filter(Objects::nonNull)
                .map(InetAddress::getAddress)
                .toList();
        return addresses.isEmpty()
                ? CfgMessages.done(CfgMessages.NODE_ADDRESSES, ClientError.NOT_EXIST)
                : CfgMessages.addresses(addresses);
    }

    private void ask(final int request, final Function<ClusterView, ClientMessage> answer) {
        getContext()
                .pipeToSelf(
                        node.view(),
                        (view, failure) -> new Answer(
                                failure == null
                                        ? answer.apply(view)
                                        : CfgMessages.done(request, ClientError.FAILED_OPERATION)));
    }

    private List<ClusterLink> links(final ClusterView view) {
        return surroundings.configuration.links("", view.membership().members());
    }

    private ClientMessage ringStatus(final ClusterView view) {
        return CfgMessages.ringStatus(links(view).stream()
                .map(link -> new CfgMessages.OwnLink(link.number(), link.address(node.self()), link.briefStates()))
                .toList());
    }

    private ClientMessage nodeStatus(final int nodeId, final ClusterView view) {
        final List<ClusterLink> links = links(view);
        final NodeId wanted = nodeId == 0 ? node.self() : new NodeId(nodeId);
        return links.get(0).addresses().containsKey(wanted)
                ? CfgMessages.nodeStatus(
                        wanted,
                        links.stream()
                                .map(link -> new CfgMessages.NodeLink(
                                        link.number(),
                                        link.members().contains(wanted),
                                        link.address(node.self()),
                                        link.address(wanted),
                                        link.mtuBytesTo(wanted)))
                                .toList())
                : CfgMessages.noNodeStatus(ClientError.FAILED_OPERATION);
    }
}
