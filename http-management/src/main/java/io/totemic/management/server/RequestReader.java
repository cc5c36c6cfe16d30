/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.management.socket.Duplex;
import java.io.EOFException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import shaded.totemic.netty.buffer.ByteBuf;
import shaded.totemic.netty.buffer.ByteBufUtil;
import shaded.totemic.netty.buffer.Unpooled;
import shaded.totemic.netty.channel.ChannelHandlerContext;
import shaded.totemic.netty.handler.codec.http.HttpContent;
import shaded.totemic.netty.handler.codec.http.HttpDecoderConfig;
import shaded.totemic.netty.handler.codec.http.HttpObject;
import shaded.totemic.netty.handler.codec.http.HttpRequest;
import shaded.totemic.netty.handler.codec.http.HttpRequestDecoder;
import shaded.totemic.netty.handler.codec.http.LastHttpContent;
import shaded.totemic.netty.handler.codec.http.TooLongHttpHeaderException;

/**
 * Netty's parser, made to work only on demand and to say what it holds. Left to itself, it would turn one read into a
 * thousand pipelined requests that nobody counts. Part of the loop.
 */
final class RequestReader extends HttpRequestDecoder implements Duplex.Reader {
    private static final int HEAD_BYTES_MAX = 64 * 1024;
    private static final int FIRST_LINE_BYTES_MAX = 4 * 1024;

    /** Each header takes far more memory than its bytes. */
    private static final int HEAD_LINES_MAX = 128;

    /** So much of a head is paid for with the connection. */
    private static final int PREPAID_BYTES = 1024;

    private static final int LINE_BYTES = 128;
    private static final int PREPAID_LINES = 16;

    /** What comes next on a connection. */
    sealed interface Piece {}

    record Head(HttpRequest request) implements Piece {}

    /** Each request has at least one, which may be empty. */
    record Bytes(ByteString bytes, boolean isLast) implements Piece {}

    /** Nothing follows. The cause is an {@link EOFException} if the client has closed its side. */
    record Broken(Throwable cause) implements Piece {}

    private final List<Object> decoded = new ArrayList<>(2);
    private final Queue<Piece> pieces = new ArrayDeque<>(2);
    private final Runnable onChange;
    private ChannelHandlerContext context;

    /** Null unless somebody waits. */
    private Consumer<Piece> receiver;

    /** Null while more can come. */
    private Broken broken;

    private boolean isDecoding;
    private boolean isInputOver;

    /** The next two count the head or the trailer that is not whole yet. */
    private int headBytes;

    private int headLines;

    /** The buffer of the parser never shrinks. */
    private long mostHeadBytes;

    /** {@code onChange} runs when it has taken bytes that had been waiting. */
    RequestReader(final Runnable onChange) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(FIRST_LINE_BYTES_MAX)
                .setMaxHeaderSize(HEAD_BYTES_MAX)
                .setMaxChunkSize(2 * Duplex.SLICE_BYTES)
                // Health checks in scripts often end their lines without a carriage return.
                .setStrictLineParsing(false));
        this.onChange = onChange;
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext added) {
        context = added;
    }

    /** Gives the next piece to {@code next}, perhaps at once. */
    void read(final Consumer<Piece> next) {
        receiver = next;
        if (!isDecoding) {
            final boolean hasWaitingBytes = actualReadableBytes() > 0;
            channelRead(context, Unpooled.EMPTY_BUFFER);
            if (hasWaitingBytes) {
                onChange.run();
            }
        }
    }

    /** Nobody waits for the next piece any more. */
    void cancel() {
        receiver = null;
    }

    @Override
    public void channelRead(final ChannelHandlerContext unused, final Object bytes) {
        isDecoding = true;
        try {
            deliver();
            if (((ByteBuf) bytes).isReadable() || actualReadableBytes() > 0) {
                super.channelRead(context, bytes);
            } else {
                ((ByteBuf) bytes).release();
            }
            if (isInputOver && receiver != null && broken == null) {
                broken = new Broken(new EOFException("the client has closed its side"));
                deliver();
            }
        } catch (final Exception fault) {
            context.fireExceptionCaught(fault);
        } finally {
            isDecoding = false;
        }
    }

    @Override
    protected void decode(final ChannelHandlerContext unused, final ByteBuf bytes, final List<Object> none)
            throws Exception {
        if (broken != null) {
            bytes.skipBytes(bytes.readableBytes());
        } else if (receiver != null) {
            final int from = bytes.readerIndex();
            super.decode(context, bytes, decoded);
            if (decoded.isEmpty()
                    || !(decoded.getFirst() instanceof HttpContent body
                            && body.content().isReadable())) {
                countHead(bytes, from);
            }
            for (final Object each : decoded) {
                take((HttpObject) each);
            }
            decoded.clear();
            deliver();
        }
    }

    private void countHead(final ByteBuf bytes, final int from) {
        final int to = bytes.readerIndex();
        headBytes += to - from;
        for (int at = bytes.indexOf(from, to, (byte) '\n'); at >= 0; at = bytes.indexOf(at + 1, to, (byte) '\n')) {
            headLines++;
        }
        mostHeadBytes = Math.max(
                mostHeadBytes, 2L * (headBytes - PREPAID_BYTES) + (long) LINE_BYTES * (headLines - PREPAID_LINES));
        if (headLines > HEAD_LINES_MAX) {
            broken = new Broken(new TooLongHttpHeaderException("the head has too many lines"));
        }
    }

    private void take(final HttpObject part) {
        headBytes = 0;
        headLines = 0;
        if (broken == null && part.decoderResult().isFailure()) {
            broken = new Broken(part.decoderResult().cause());
        }
        if (part instanceof HttpContent body) {
            if (broken == null) {
                final ByteString bytes = ByteString.fromArrayUnsafe(ByteBufUtil.getBytes(body.content()));
                pieces.add(new Bytes(bytes, body instanceof LastHttpContent));
            }
            body.release();
        } else if (broken == null) {
            pieces.add(new Head((HttpRequest) part));
        }
    }

    private void deliver() {
        while (receiver != null && (broken != null || !pieces.isEmpty())) {
            final Consumer<Piece> next = receiver;
            receiver = null;
            next.accept(pieces.isEmpty() ? broken : pieces.remove());
        }
    }

    @Override
    protected void decodeLast(final ChannelHandlerContext unused, final ByteBuf bytes, final List<Object> none) {
        // The connection is closed, and nobody can be answered.
    }

    @Override
    public long heldBytes() {
        return internalBuffer().capacity() + mostHeadBytes;
    }

    @Override
    public boolean isBehind() {
        return receiver == null && actualReadableBytes() > 0;
    }

    @Override
    public void onInputOver() {
        isInputOver = true;
        if (receiver != null) {
            read(receiver);
        }
    }
}
