/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport.Failure;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import java.time.Duration;
import java.util.List;

/**
 * The heartbeats of a session that ends with its node, as all do while the ring has a build without capability 39.
 * Leaving the node costs the client all that it holds, so it does that only when the node has failed it for a while.
 */
final class BoundHeartbeats implements Heartbeats {

    /** How long the node may hold back the answer to a heartbeat. It answers earlier to renew a lease. */
    private static final Duration WAIT = Duration.ofSeconds(1);

    /** The ring tells no client that its last older node was upgraded, so the client asks so often. */
    private static final Duration TRIES_APART = Duration.ofSeconds(30);

    private final Loop loop;
    private final Attachment attachment;
    private final Session session;
    private long troubledSinceNs;
    private long triedAtNs;
    private boolean isStopped;

    BoundHeartbeats(final Loop loop, final Attachment attachment, final Session session) {
        this.loop = loop;
        this.attachment = attachment;
        this.session = session;
        triedAtNs = loop.nowNs();
    }

    @Override
    public void start() {
        if (!isStopped) {
            final Duration wait = attachment.isServing() ? WAIT : Duration.ZERO;
            final long sentNs = loop.nowNs();
            final List<Call> calls = List.of(session.heartbeat(wait));
            final var unused = new Exchange(loop, session.line, calls, wait.plus(Attachment.GRACE), response -> {
                if (!isStopped) {
                    onResponse(response, sentNs);
                }
            });
        }
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    private void onResponse(final Response response, final long sentNs) {
        final Answer answer = Attachment.answerOf(response);
        if (answer instanceof Answer.Status status) {
            onStatus(status, sentNs);
        } else if (answer instanceof Answer.SessionEnded || Attachment.is(response, Failure.UNREACHABLE)) {
            attachment.giveUp(Attachment.explain(response));
        } else {
            onTrouble(Attachment.explain(response));
        }
    }

    private void onStatus(final Answer.Status status, final long sentNs) {
        attachment.onQuiet(status);
        if (status.leaving()) {
            attachment.leaveInOrder("the node is leaving");
            return;
        }
        if (status.serving()) {
            attachment.setServing(true);
            start();
            if (loop.nowNs() - triedAtNs >= TRIES_APART.toNanos()) {
                triedAtNs = loop.nowNs();
                attachment.tryLastingSession();
            }
        } else {
            onTrouble("the node has no quorum, or a replica that does not respond");
        }
        if (!isStopped) {
            attachment.onStatus(status, sentNs);
        }
    }

    /** The first failure never costs the session, because it may be this process that has paused. */
    private void onTrouble(final String why) {
        troubledSinceNs = attachment.isServing() ? loop.nowNs() : troubledSinceNs;
        attachment.setServing(false);
        attachment.onObstacle(session.server, why);
        if (loop.nowNs() - troubledSinceNs < Attachment.GRACE.toNanos()) {
            loop.after(Attachment.PAUSE, this::start);
        } else {
            attachment.giveUp(why);
        }
    }
}
