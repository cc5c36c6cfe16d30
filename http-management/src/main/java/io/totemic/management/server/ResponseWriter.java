/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.management.socket.Duplex;
import io.totemic.management.socket.SocketLoop;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.DateTime;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import shaded.totemic.netty.buffer.ByteBuf;
import shaded.totemic.netty.buffer.Unpooled;
import shaded.totemic.netty.handler.codec.http.DefaultFullHttpResponse;
import shaded.totemic.netty.handler.codec.http.DefaultHttpContent;
import shaded.totemic.netty.handler.codec.http.DefaultHttpResponse;
import shaded.totemic.netty.handler.codec.http.EmptyHttpHeaders;
import shaded.totemic.netty.handler.codec.http.HttpHeaderValues;
import shaded.totemic.netty.handler.codec.http.HttpResponseStatus;
import shaded.totemic.netty.handler.codec.http.HttpVersion;
import shaded.totemic.netty.handler.codec.http.LastHttpContent;
import shaded.totemic.netty.util.AsciiString;

/** Gives Pekko's responses to Netty, in slices, so that a slow reader takes little memory. Part of the loop. */
final class ResponseWriter {
    /** Linux would let a send buffer grow to megabytes, which hide a listener that does not read for half an hour. */
    private static final int SEND_BUFFER_OF_LISTENER_BYTES = 16 * 1024;

    /** Netty copies these as they are. Its own names are in lower case, which simple scripts would not find. */
    private static final AsciiString DATE = AsciiString.cached("Date");

    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");

    private record Second(long number, AsciiString text) {}

    private static volatile Second lastSecond = new Second(0, AsciiString.EMPTY_STRING);

    /**
     * How a request wants its response.
     *
     * @param isOld whether it speaks HTTP/1.0
     */
    record Form(boolean isOld, boolean wantsBody) {
        static final Form USUAL = new Form(false, true);
    }

    private final ActorSystem<?> system;
    private final SocketLoop loop;
    private final Duplex duplex;

    /** Null unless a stream is being sent. */
    private SharedKillSwitch stream;

    ResponseWriter(final ActorSystem<?> system, final SocketLoop loop, final Duplex duplex) {
        this.system = system;
        this.loop = loop;
        this.duplex = duplex;
    }

    /** Asks for the body of a request. */
    void invite() {
        duplex.write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE), () -> {});
    }

    /** Runs {@code then} when all is sent, or the connection is lost. A response without a length must be the last. */
    void write(final HttpResponse response, final Form form, final boolean isLast, final Runnable then) {
        final DefaultHttpResponse head = headOf(response, form, isLast);
        final Runnable finish = () -> duplex.write(LastHttpContent.EMPTY_LAST_CONTENT, then);
        if (!form.wantsBody || !duplex.isOpen()) {
            discard(response);
            duplex.write(head, finish);
        } else if (!(response.entity() instanceof HttpEntity.Strict strict)) {
            if (response.entity().getContentType().mediaType().equals(MediaTypes.TEXT_EVENT_STREAM)) {
                duplex.shrinkSendBuffer(SEND_BUFFER_OF_LISTENER_BYTES);
            }
            duplex.write(head, () -> writeStream(response.entity(), finish));
        } else if (strict.getData().size() > Duplex.SLICE_BYTES) {
            duplex.write(head, () -> writeSlices(strict.getData(), finish));
        } else {
            duplex.write(
                    new DefaultFullHttpResponse(
                            head.protocolVersion(),
                            head.status(),
                            bufferOf(strict.getData()),
                            head.headers(),
                            EmptyHttpHeaders.INSTANCE),
                    then);
        }
    }

    /** A stream gives its memory back only when it has run. */
    void discard(final HttpResponse response) {
        if (!(response.entity() instanceof HttpEntity.Strict)) {
            response.entity().getDataBytes().runWith(Sink.cancelled(), system);
        }
    }

    private static DefaultHttpResponse headOf(final HttpResponse response, final Form form, final boolean isLast) {
        final DefaultHttpResponse head = new DefaultHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(
                        response.status().intValue(), response.status().reason()));
        final var headers = head.headers().add(DATE, now());
        for (final HttpHeader header : response.getHeaders()) {
            if (header.renderInResponses()
                    && header.isNot("connection")
                    && header.isNot("content-length")
                    && header.isNot("transfer-encoding")) {
                headers.add(header.name(), header.value());
            }
        }
        final ContentType type = response.entity().getContentType();
        if (!type.equals(ContentTypes.NO_CONTENT_TYPE)) {
            headers.set(
                    CONTENT_TYPE,
                    type.equals(ContentTypes.APPLICATION_JSON) ? HttpHeaderValues.APPLICATION_JSON : type.toString());
        }
        final OptionalLong length = response.entity().getContentLengthOption();
        if (length.isPresent() && response.status().allowsEntity()) {
            headers.add(CONTENT_LENGTH, Long.toString(length.getAsLong()));
        } else if (length.isEmpty() && form.wantsBody && !form.isOld) {
            headers.add("Transfer-Encoding", "chunked");
        }
        if (isLast || form.isOld) {
            headers.add("Connection", isLast ? "close" : "keep-alive");
        }
        return head;
    }

    private static AsciiString now() {
        final long nowMs = System.currentTimeMillis();
        if (lastSecond.number != nowMs / 1000) {
            lastSecond = new Second(
                    nowMs / 1000, new AsciiString(DateTime.create(nowMs).toRfc1123DateTimeString()));
        }
        return lastSecond.text;
    }

    private static ByteBuf bufferOf(final ByteString bytes) {
        return Unpooled.wrappedBuffer(bytes.toArrayUnsafe());
    }

    private void writeSlices(final ByteString bytes, final Runnable then) {
        if (bytes.isEmpty() || !duplex.isOpen()) {
            then.run();
        } else {
            duplex.write(
                    new DefaultHttpContent(bufferOf(bytes.take(Duplex.SLICE_BYTES))),
                    () -> writeSlices(bytes.drop(Duplex.SLICE_BYTES), then));
        }
    }

    private void writeStream(final HttpEntity entity, final Runnable then) {
        final AtomicLong sentBytes = new AtomicLong();
        stream = KillSwitches.shared("totemic-response");
        if (!duplex.isOpen()) {
            onClosed();
        }
        final CompletionStage<?> sent = entity.getDataBytes()
                .via(stream.flow())
                .runWith(
                        Sink.foreachAsync(1, bytes -> {
                            sentBytes.addAndGet(bytes.size());
                            final CompletableFuture<Void> taken = new CompletableFuture<>();
                            loop.execute(() -> writeSlices(bytes, () -> taken.complete(null)));
                            return taken;
                        }),
                        system);
        final var _ = sent.whenCompleteAsync(
                (done, failure) -> {
                    stream = null;
                    // The client must not take a part for the whole.
                    if (failure != null || entity.getContentLengthOption().orElse(sentBytes.get()) != sentBytes.get()) {
                        duplex.abort();
                    }
                    then.run();
                },
                loop);
    }

    /** Ends the stream that is being sent. */
    void onClosed() {
        Optional.ofNullable(stream)
                .ifPresent(running -> running.abort(new IllegalStateException("the connection is closed")));
    }
}
