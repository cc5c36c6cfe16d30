/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Closes connections on which no complete request arrives in time. Pekko's own timeout counts bytes, so senders of a
 * byte now and then could hold all connections for ever, and probes would find the node dead.
 */
final class Connections {

    private static final String BEFORE_HANDSHAKE = "SSL_NULL_WITH_NULL_NULL";

    private Connections() {}

    /** Closes {@code engine} if its peer never ends the handshake or never says goodbye; Pekko would wait for both. */
    static SSLEngine withDeadline(final SSLEngine engine, final ActorSystem<?> system, final Duration patience) {
        final WeakReference<SSLEngine> whileConnected = new WeakReference<>(engine);
        final Runnable look = () -> {
            final SSLEngine open = whileConnected.get();
            if (open != null && !open.isInboundDone()) {
                closeIfWaiting(open);
                withDeadline(open, system, patience);
            }
        };
        system.scheduler().scheduleOnce(patience, look, system.executionContext());
        return engine;
    }

    private static void closeIfWaiting(final SSLEngine engine) {
        if (engine.isOutboundDone() || engine.getSession().getCipherSuite().equals(BEFORE_HANDSHAKE)) {
            engine.closeOutbound();
            try {
                engine.closeInbound();
            } catch (final SSLException expected) {
                // It complains that the peer has not said goodbye, and is closed all the same.
            }
        }
    }

    /** What handles the requests of one connection. */
    static Flow<HttpRequest, HttpResponse, ?> of(
            final Function<HttpRequest, CompletionStage<HttpResponse>> handler,
            final SendBuffers buffers,
            final Duration patience,
            final ConnectionRoom room,
            final Runnable onIdledOut) {
        return Flow.fromMaterializer((materializer, attributes) -> {
            final AtomicBoolean isAnswering = new AtomicBoolean();
            return Flow.<HttpRequest>create()
                    .map(Optional::of)
                    .keepAlive(patience, Optional::empty)
                    .takeWhile(request -> {
                        final boolean isInUse = request.isPresent() || isAnswering.get();
                        if (!isInUse) {
                            onIdledOut.run();
                        }
                        return isInUse;
                    })
                    .filter(Optional::isPresent)
                    .mapAsync(1, request -> {
                        isAnswering.set(true);
                        return handler.apply(counted(request.orElseThrow(), room))
                                .thenApplyAsync(
                                        response -> buffers.adaptTo(request.orElseThrow(), response), Runnable::run);
                    })
                    .map(response -> {

                        // A stream may last, and is the last response on its connection.
                        final boolean isStream =
                                response.entity().getContentLengthOption().isEmpty();
                        isAnswering.set(isStream || response.status().equals(StatusCodes.SWITCHING_PROTOCOLS));
                        room.onResponse(isStream);
                        return isStream ? response.addHeader(Connection.create("close")) : response;
                    });
        });
    }

    private static HttpRequest counted(final HttpRequest request, final ConnectionRoom room) {
        final boolean isChunked = request.entity().isChunked();
        room.onRequest(isChunked);
        return isChunked
                ? request.transformEntityDataBytes(Flow.<ByteString>create().map(room::onChunk))
                : request;
    }
}
