/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import java.nio.ByteBuffer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.util.ByteString;

/**
 * The server's side of TLS for one connection: bytes in, bytes out. It borrows its buffer from the thread, so an idle
 * connection keeps nothing but its keys. For one thread at a time.
 */
final class Tls {
    /** The most that one record carries. */
    static final int RECORD_BYTES = 16 * 1024;

    /** The JDK also accepts records of twice the standard size. */
    private static final ThreadLocal<ByteBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(40 * 1024));

    private static final String BEFORE_HANDSHAKE = "SSL_NULL_WITH_NULL_NULL";

    private static final ByteString USE_HTTPS = ByteString.fromString("""
            HTTP/1.1 400 Bad Request\r
            Content-Type: application/problem+json\r
            Connection: close\r
            \r
            {"status":400,"title":"Bad Request","detail":"this port speaks TLS: use https://"}
            """);

    /** What the peer has done besides sending data. */
    enum Ending {
        NONE,
        GOODBYE,
        /** The peer has broken the protocol, or has refused the certificate. */
        FAILURE
    }

    /**
     * What some bytes from the peer have brought.
     *
     * @param rest the beginning of a record, which must come again with its end
     */
    record Step(ByteString plain, ByteString answer, ByteString rest, Ending ending) {}

    private final Supplier<SSLEngine> engines;

    /** Null until the first step, so that a connection which waits for its turn costs little. */
    private SSLEngine engine;

    private boolean isEstablished;

    /** Null until a step has ended with {@link Ending#FAILURE}. */
    private Exception failure;

    Tls(final Supplier<SSLEngine> engines) {
        this.engines = engines;
    }

    /** Whether the handshake is over. Later steps are cheap. */
    boolean isEstablished() {
        return isEstablished;
    }

    Exception failure() {
        return failure;
    }

    SSLSession session() {
        return engine.getSession();
    }

    Step receive(final ByteString bytes) {
        final ByteBuffer input = ByteBuffer.wrap(bytes.toArray());
        ByteString plain = ByteString.emptyByteString();
        ByteString answer = ByteString.emptyByteString();
        // A record of TLS begins with a byte below 32, and a request of HTTP with a capital letter.
        if (engine == null && bytes.nonEmpty() && input.get(0) >= 'A' && input.get(0) <= 'Z') {
            failure = new SSLException("it speaks HTTP without TLS");
            return new Step(plain, USE_HTTPS, ByteString.emptyByteString(), Ending.FAILURE);
        }
        try {
            if (engine == null) {
                engine = engines.get();
                engine.beginHandshake();
            }
            while (true) {
                final SSLEngineResult.HandshakeStatus need = engine.getHandshakeStatus();
                isEstablished = isEstablished
                        || (need == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING
                                && !session().getCipherSuite().equals(BEFORE_HANDSHAKE));
                if (need == SSLEngineResult.HandshakeStatus.NEED_TASK) {
                    runTask();
                } else if (need == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
                    final ByteString more = seal(ByteString.emptyByteString());
                    if (more.isEmpty() && engine.getHandshakeStatus() == need) {
                        throw new SSLException("the engine has nothing to send");
                    }
                    answer = answer.concat(more);
                } else if (engine.isInboundDone()) {
                    return new Step(plain, answer, ByteString.emptyByteString(), Ending.GOODBYE);
                } else {
                    final ByteBuffer output = SCRATCH.get().clear();
                    if (!input.hasRemaining() || !unwrap(input, output)) {
                        return new Step(plain, answer, ByteString.fromByteBuffer(input), Ending.NONE);
                    }
                    plain = plain.concat(ByteString.fromByteBuffer(output.flip()));
                }
            }
        } catch (final SSLException | RuntimeException refused) {
            failure = refused;
            return new Step(plain, answer.concat(goodbye()), ByteString.emptyByteString(), Ending.FAILURE);
        }
    }

    private void runTask() throws SSLException {
        // A second handshake would take its time outside the line of handshakes.
        if (isEstablished && !session().getProtocol().equals("TLSv1.3")) {
            throw new SSLException("renegotiation is refused");
        }
        engine.getDelegatedTask().run();
    }

    /** Returns false if the input has no whole record. */
    private boolean unwrap(final ByteBuffer input, final ByteBuffer output) throws SSLException {
        final SSLEngineResult result = engine.unwrap(input, output);
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
            throw new SSLException("a record is too long");
        }
        return result.bytesConsumed() > 0;
    }

    /** Encrypts up to {@link #RECORD_BYTES}. A peer may have asked for shorter records. */
    ByteString seal(final ByteString plain) throws SSLException {
        final ByteBuffer input = ByteBuffer.wrap(plain.toArray());
        ByteString sealed = ByteString.emptyByteString();
        do {
            final ByteBuffer output = SCRATCH.get().clear();
            if (engine.wrap(input, output).bytesProduced() == 0 && input.hasRemaining()) {
                throw new SSLException("the connection takes no more data");
            }
            sealed = sealed.concat(ByteString.fromByteBuffer(output.flip()));
        } while (input.hasRemaining());
        return sealed;
    }

    /** The last bytes of the server: the alert that explains a failure, or else {@code close_notify}. */
    ByteString goodbye() {
        if (engine == null) {
            return ByteString.emptyByteString();
        }
        engine.closeOutbound();
        try {
            return seal(ByteString.emptyByteString());
        } catch (final SSLException nothingToSay) {
            return ByteString.emptyByteString();
        }
    }
}
