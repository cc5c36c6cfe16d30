/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.QuorumMessages;
import io.totemic.ipc.core.QuorumNews;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.spi.NodeServices;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A client of the service quorum. */
final class QuorumConnection extends ClientConnection {

    sealed interface News extends Command {}

    private record Verdict(VerdictChanged changed) implements News {}

    private final QuorumNews news;
    private final HeldNews held;
    private boolean isSecondModel;
    private boolean isTracking;

    QuorumConnection(
            final ActorContext<Command> context,
            final ClientChannel channel,
            final TotemicNode node,
            final HeldNews held) {
        super(context, channel);
        this.held = held;
        channel.holdEventsWhile(held::isHeld);
        news = new QuorumNews(NodeServices.of(node).journal().joins()::on);
        node.quorum().subscribe(context.messageAdapter(VerdictChanged.class, Verdict::new));
    }

    @Override
    ReceiveBuilder<Command> onNews(final ReceiveBuilder<Command> builder) {
        return builder.onMessage(Verdict.class, message -> {
            if (news.take(message.changed.status()) && isTracking && news.isChanged()) {
                if (news.isNewRing()) {
                    notifyMembers(news.joined(), news.left());
                }
                notifyQuorum();
            }
            return serve();
        });
    }

    @Override
    boolean isWaiting() {
        return news.isEmpty();
    }

    @Override
    int requestBytes(final int id) {
        return QuorumMessages.requestBytes(id);
    }

    @Override
    void onRequest(final ClientRequest request) {
        final int id = request.id();
        switch (id) {
            case QuorumMessages.GET_QUORATE -> respond(QuorumMessages.number(id, news.isQuorate() ? 1 : 0));
            case QuorumMessages.TRACK -> respond(QuorumMessages.done(id, track(request.s32(16))));
            case QuorumMessages.UNTRACK -> {
                isTracking = false;
                respond(QuorumMessages.done(id, ClientError.OK));
            }
            case QuorumMessages.GET_TYPE -> respond(QuorumMessages.number(id, news.isCounted() ? 1 : 0));
            default -> {
                final int model = request.s32(16);
                if (model == 0 || model == 1) {
                    isSecondModel = model == 1;
                    respond(QuorumMessages.number(id, news.isCounted() ? 1 : 0));
                } else {
                    respond(QuorumMessages.done(id, ClientError.INVALID_PARAM));
                }
            }
        }
    }

    @Override
    void onServed() {
        held.onTracking(channel(), isTracking);
    }

    @Override
    void onClosed() {
        held.onTracking(channel(), false);
    }

    private ClientError track(final int flags) {
        if ((flags & (QuorumMessages.CURRENT | QuorumMessages.CHANGES)) != 0) {
            notifyMembers(NodeSet.EMPTY, NodeSet.EMPTY);
            notifyQuorum();
        }
        if ((flags & (QuorumMessages.CHANGES | QuorumMessages.CHANGES_ONLY)) != 0) {
            if (isTracking) {
                return ClientError.EXIST;
            }
            isTracking = true;
        }
        return ClientError.OK;
    }

    private void notifyMembers(final NodeSet joined, final NodeSet left) {
        if (isSecondModel) {
            final QuorumStatus status = news.status();
            channel().tell(QuorumMessages.members(status.ringId(), status.members(), joined, left));
        }
    }

    private void notifyQuorum() {
        final QuorumStatus status = news.status();
        channel()
                .tell(
                        isSecondModel
                                ? QuorumMessages.quorumWithRing(news.isQuorate(), status.ringId(), status.members())
                                : QuorumMessages.quorum(news.isQuorate(), status.ringId(), status.members()));
    }
}
