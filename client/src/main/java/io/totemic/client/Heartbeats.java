/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.core.SessionEffect;
import io.totemic.client.core.SessionFsm;
import io.totemic.client.transport.Transport;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.protocol.Effects;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** Sends the heartbeats and makes the moves that {@link SessionFsm} decides on. Part of the loop. */
final class Heartbeats {

    private final Loop loop;
    private final Attachment attachment;
    private final Session session;
    private final Scout scout;
    private final SessionFsm fsm;

    /** The heartbeat or the resumption that is under way; null for none. */
    private Exchange exchange;

    /** Null before the first search. */
    private Search search;

    private Runnable cancelTimer = () -> {};
    private Runnable cancelExpiry = () -> {};
    private long turn;

    Heartbeats(final Loop loop, final Attachment attachment, final Session session) {
        this.loop = loop;
        this.attachment = attachment;
        this.session = session;
        scout = new Scout(loop, session, this::resume);
        fsm = new SessionFsm(
                session.timeout.toNanos(),
                loop.transport.servers().size() > 1,
                boundNs -> loop.transport.jitter(Duration.ofNanos(boundNs)).toNanos());
    }

    void start() {
        scout.onPlaced();
        step(out -> fsm.onOpened(loop.nowNs(), out));
    }

    /** The client has left the session. */
    void stop() {
        endTurn();
        step(fsm::onLeft);
        scout.stop();
        cancelExpiry.run();
    }

    /** The node has refused or not answered a call to this state. */
    void onHindered(final StateName state) {
        if (fsm.state() == SessionFsm.State.PLACED) {
            scout.onCallHindered(state);
        }
    }

    private void step(final Consumer<Effects<SessionEffect>> input) {
        final Effects<SessionEffect> effects = new Effects<>();
        input.accept(effects);
        effects.drainTo(this::apply);
    }

    private void apply(final SessionEffect effect) {
        if (effect instanceof SessionEffect.Beat beat) {
            if (beat.delayNs() == 0) {
                beat(beat.waitNs());
            } else {
                later(beat.delayNs(), () -> beat(beat.waitNs()));
            }
        } else if (effect instanceof SessionEffect.Serve serve) {
            attachment.setServing(serve.isServing());
        } else if (effect instanceof SessionEffect.ExcuseGaps) {
            attachment.onClusterFault();
        } else if (effect instanceof SessionEffect.Blame blame) {
            scout.pause();
            attachment.onObstacle(session.server, blame.why());
        } else if (effect instanceof SessionEffect.BeginSearch begin) {
            search = Search.forAnyNode(loop, attachment, session, found -> resume(found, begin.why()));
        } else if (effect instanceof SessionEffect.EndSearch) {
            search.stop();
        } else if (effect instanceof SessionEffect.RetryLater retry) {
            later(retry.delayNs(), () -> step(out -> fsm.onRetry(retry.why(), out)));
        } else if (effect instanceof SessionEffect.CheckExpiry check) {
            cancelExpiry = loop.at(check.atNs(), () -> step(out -> fsm.onExpiryDue(loop.nowNs(), out)));
        } else if (effect instanceof SessionEffect.GiveUp giveUp) {
            attachment.giveUp(giveUp.why());
        }
    }

    private void later(final long delayNs, final Runnable step) {
        cancelTimer = loop.after(Duration.ofNanos(delayNs), step);
    }

    /** Nothing that was sent or planned so far counts any more. */
    private void endTurn() {
        turn++;
        cancelTimer.run();
        if (exchange != null) {
            exchange.giveUp("it is no longer awaited");
        }
    }

    private void send(
            final Transport.Line line, final Call call, final long waitNs, final ObjLongConsumer<Response> onResponse) {
        endTurn();
        final long own = turn;
        final long sentNs = loop.nowNs();
        final SessionFsm.Patience patience = fsm.onSending(waitNs, sentNs);
        later(patience.ofNodeNs() + patience.ofNetworkNs(), () -> step(out -> fsm.onOverdue(loop.nowNs(), out)));
        // Giving a heartbeat up closes its connection, and an overloaded node has no time for another handshake. The
        // search finds a way around a connection that is dead.
        final long limitNs =
                call instanceof SessionCall.Heartbeat ? session.timeout.toNanos() : SessionFsm.RESUMED_WITHIN_NS;
        exchange =
                new Exchange(loop, line, List.of(call), Duration.ofNanos(patience.ofNodeNs() + limitNs), response -> {
                    if (turn == own) {
                        cancelTimer.run();
                        if (response instanceof Transport.Answered) {
                            fsm.onRoundTrip(loop.nowNs() - sentNs - waitNs);
                        }
                        onResponse.accept(response, sentNs);
                    }
                });
    }

    private void beat(final long waitNs) {
        send(session.line, session.heartbeat(Duration.ofNanos(waitNs)), waitNs, (response, sentNs) -> {
            final Answer answer = Attachment.answerOf(response);
            if (answer instanceof Answer.Status status) {
                onStatus(status, sentNs, waitNs);
            } else if (answer instanceof Answer.SessionEnded ended) {
                step(ended.explanation() == null ? fsm::onDisplaced : out -> fsm.onEnded(ended.explanation(), out));
            } else {
                step(out -> fsm.onUnanswered(Attachment.explain(response), out));
            }
        });
    }

    private void onStatus(final Answer.Status answer, final long sentNs, final long waitNs) {
        final var status = new SessionFsm.Status(answer.serving(), departureIn(answer), sentNs, waitNs);
        attachment.onQuiet(answer);
        step(out -> fsm.onStatus(status, session.hasUsers(), loop.nowNs(), out));
        if (status.departure() == SessionFsm.Departure.LEAVING) {
            return;
        }
        if (fsm.state() == SessionFsm.State.PLACED) {
            scout.onHindered(Objects.requireNonNullElse(answer.unserved(), List.of()));
        }
        attachment.onStatus(answer, sentNs);
        if (answer.lost() != null && session.equals(attachment.session())) {
            answer.lost().forEach(attachment::onLost);
            resume(new Search.Found(session.server, session.node, session.line), "");
        }
    }

    private static SessionFsm.Departure departureIn(final Answer.Status status) {
        if (!status.leaving()) {
            return SessionFsm.Departure.STAYING;
        }
        return Boolean.TRUE.equals(status.draining()) ? SessionFsm.Departure.DRAINING : SessionFsm.Departure.LEAVING;
    }

    /** {@code why} is empty if the session stays where it is. */
    private void resume(final Search.Found to, final String why) {
        final Effects<SessionEffect> effects = new Effects<>();
        final Duration patience = Duration.ofNanos(fsm.onResuming(effects));
        effects.drainTo(this::apply);
        scout.pause();
        final long epoch = session.nextEpoch(patience, "the client has moved to another node");
        send(to.line(), attachment.resumption(epoch), 0, (received, sentNs) -> {
            final Response response = OutdatedNodes.refuse(received);
            final Answer answer = Attachment.answerOf(response);
            if (answer instanceof Answer.SessionOpened opened) {
                onResumed(to, opened, why);
                return;
            }
            if (response.equals(OutdatedNodes.REFUSAL)) {
                session.outdated.add(to.node(), loop.nowNs());
            }
            to.line().abandon();
            attachment.onObstacle(to.server(), Attachment.explain(response));
            if (answer instanceof Answer.SessionEnded ended && ended.explanation() != null) {
                step(out -> fsm.onEnded(ended.explanation(), out));
            } else {
                step(out -> fsm.onNotResumed(Attachment.explain(response), out));
            }
        });
    }

    private void onResumed(final Search.Found at, final Answer.SessionOpened opened, final String why) {
        if (opened.node() != session.node) {
            Loop.LOG.info(
                    "Moved from node {} to node {} at {}: {}",
                    session.node,
                    opened.node(),
                    loop.transport.servers().get(at.server()),
                    why);
        }
        if (!at.line().equals(session.line)) {
            session.line.abandon();
        }
        session.onPlaced(at.server(), at.line(), opened);
        scout.onPlaced();
        step(fsm::onResumed);
        attachment.onPlaced(opened);
    }
}
