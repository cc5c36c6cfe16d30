/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientMessage;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.log.NodeLoggers;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;
import org.slf4j.Logger;

/**
 * One connected client: handles its requests one after the other, and stops when the client is gone. Each service has a
 * subclass. Messages from the node go to the same actor, so that everything a client receives has one order.
 */
abstract class ClientConnection extends AbstractBehavior<ClientConnection.Command> {

    /** Each connection receives turns, and the news of its own service. */
    sealed interface Command
            permits Turn,
                    CfgConnection.News,
                    CmapConnection.News,
                    CpgConnection.News,
                    QuorumConnection.News,
                    VotequorumConnection.News {}

    static final Logger LOG = NodeLoggers.get("totemic.IPC");

    private static final int REQUESTS_AT_ONCE = 64;
    private static final int FLUSH_DELAY_MAX_MS = 32;
    private static final int POLL_DELAY_MS = 4;

    /** What may wait for a client of a service without back-pressure. */
    private static final long BACKLOG_MAX_BYTES = 8L * 1024 * 1024;

    private enum Turn implements Command {
        /** The socket can be read. */
        READABLE,
        /** There may be more requests. */
        MORE,
        /** There may be room for events. */
        FLUSH
    }

    private final ClientLoop loop = ClientLoop.here();
    private final ActorRef<Command> self;
    private final ClientChannel channel;
    private boolean isAnswerDue;
    private boolean isFlushComing;
    private int flushDelayMs = 1;
    private long progress;
    private boolean wasLeft;

    /** When the client last read an event, or had none waiting. */
    private long lastReadNs = System.nanoTime();

    private long holdingBackSinceNs = lastReadNs;

    ClientConnection(final ActorContext<Command> context, final ClientChannel channel) {
        super(context);
        this.channel = channel;
        self = context.getSelf();
        loop.watch(channel.socket(), () -> self.tell(Turn.READABLE));
    }

    @Override
    public final Receive<Command> createReceive() {
        final ReceiveBuilder<Command> builder = newReceiveBuilder().onMessage(Turn.class, turn -> {
            isFlushComing &= turn != Turn.FLUSH;
            if (turn == Turn.READABLE) {
                channel.drainSignals();
            }
            return serve();
        });
        return onNews(builder)
                .onSignal(PostStop.class, signal -> {
                    onClosed();
                    loop.close(channel.socket());
                    channel.close();
                    return this;
                })
                .build();
    }

    /** Adds handlers for what the service receives besides requests. Each handler must return {@link #serve()}. */
    abstract ReceiveBuilder<Command> onNews(ReceiveBuilder<Command> builder);

    /** Minimum length of a request; 0 if there is no such request. */
    abstract int requestBytes(int id);

    /** Handles a request of at least that length. Its response is sent with {@link #respond}, now or later. */
    abstract void onRequest(ClientRequest request);

    /** Whether the next request must stay in the ring for now. */
    boolean isWaiting() {
        return false;
    }

    /** Whether this request can be handled now. If not, it stays in the ring. */
    boolean admits(final ClientRequest request) {
        return true;
    }

    /** Whether the service waits for something that no message announces, such as room in the budget. */
    boolean isPolling() {
        return false;
    }

    /** For how long the client has read nothing while events wait for it. */
    final long unreadNs() {
        return channel.waitingEvents() == 0 ? 0 : System.nanoTime() - lastReadNs;
    }

    /** Whether others have to wait until this client reads. If not, it may take as long as it likes. */
    boolean isHoldingBack() {
        return false;
    }

    /** A client that holds others back and reads nothing for this long is disconnected. */
    long patienceNs() {
        return Long.MAX_VALUE;
    }

    /** Whether more waits for this client than the node can keep. */
    boolean isOverflowing() {
        return channel.waitingBytes() > (channel.budget().isTight() ? ClientChannel.PREPAID_BYTES : BACKLOG_MAX_BYTES);
    }

    /** Called when all requests that could be handled have been. */
    void onServed() {}

    /** Called when all events for which there was room have been sent. */
    void onFlushed() {}

    /** Called when the client is gone. */
    void onClosed() {}

    /** Responds to the request for which the client is waiting. */
    final void respond(final ClientMessage response) {
        isAnswerDue = false;
        channel.respond(response);
    }

    /** The current request has no response. */
    final void respondNothing() {
        isAnswerDue = false;
    }

    /** Checks for requests again. To be called when a response was sent outside of the handling of requests. */
    final void serveSoon() {
        self.tell(Turn.MORE);
    }

    final ClientChannel channel() {
        return channel;
    }

    /** Handles the waiting requests, and sends the events for which there is room. */
    final Behavior<Command> serve() {
        for (int i = 0; !isAnswerDue && !isWaiting() && !channel.isBroken(); i++) {
            if (i == REQUESTS_AT_ONCE) {
                serveSoon();
                break;
            }
            final ClientRequest request = channel.next();
            if (request == null) {
                break;
            }
            if (!admits(request)) {
                channel.putBack();
                break;
            }
            handle(request);
        }
        onServed();
        flush();
        return channel.isBroken() ? Behaviors.stopped() : this;
    }

    private void flush() {
        final boolean isLeft = channel.flush();
        // Nobody looks at a client while nothing waits for it, so its time begins when something does.
        if (!isLeft || !wasLeft || channel.progress() != progress) {
            progress = channel.progress();
            flushDelayMs = 1;
            lastReadNs = System.nanoTime();
            holdingBackSinceNs = lastReadNs;
        } else if (channel.areEventsHeld()) {
            // The client has nothing to read.
            lastReadNs = System.nanoTime();
            holdingBackSinceNs = lastReadNs;
        } else if (!isHoldingBack()) {
            holdingBackSinceNs = System.nanoTime();
        } else if (System.nanoTime() - holdingBackSinceNs > patienceNs() && channel.waitingEvents() > 0) {
            LOG.warn(
                    "Process {} has read nothing for {} s while {} events wait for it: it is disconnected. If it"
                            + " may pause for longer, raise totem.token",
                    channel.socket().peer().pid(),
                    TimeUnit.NANOSECONDS.toSeconds(patienceNs()),
                    channel.waitingEvents());
            channel.drop();
        }
        wasLeft = isLeft;
        if (isOverflowing()) {
            channel.budget().onRefused("the events of a client");
            LOG.warn(
                    "Process {} is {} bytes of events behind: it is disconnected",
                    channel.socket().peer().pid(),
                    channel.waitingBytes());
            channel.drop();
        }
        if ((isLeft || isPolling()) && !isFlushComing) {
            isFlushComing = true;
            loop.after(isLeft ? flushDelayMs : POLL_DELAY_MS, () -> self.tell(Turn.FLUSH));
            flushDelayMs = Math.min(2 * flushDelayMs, FLUSH_DELAY_MAX_MS);
        }
        onFlushed();
    }

    private void handle(final ClientRequest request) {
        isAnswerDue = true;
        final int leastBytes = requestBytes(request.id());
        if (leastBytes == 0 || request.size() < leastBytes) {
            respond(ClientMessage.response(0, ClientError.INVALID_PARAM));
        } else {
            onRequest(request);
        }
    }
}
