/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.journal.ServiceMeter;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.apache.pekko.util.ByteString;

/**
 * The bytes of one connection, in the clear or through TLS. It reads no further while its reader has not taken what has
 * come, so a fast sender waits. Part of the loop.
 *
 * <pre>
 * state      event                                    next state
 * open       end(), or TLS has failed                 ending
 * ending     all is sent                              lingering
 * lingering  the peer has closed, or after 2 s        closed
 * any        abort(), an error, no room, or no bytes  closed
 *            in either direction for too long
 * </pre>
 */
@InternalApi
public final class Duplex {
    private static final ByteString NOTHING = ByteString.emptyByteString();
    private static final int READ_BYTES = 32 * 1024;
    private static final ThreadLocal<ByteBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(READ_BYTES));

    /** What an engine holds during its handshake, and drops afterwards. */
    private static final int HANDSHAKE_BYTES = 16 * 1024;

    /** Closing while the peer still sends would reset the connection, and could destroy the last response. */
    private static final Duration LINGERS_FOR = Duration.ofSeconds(2);

    /** Clients give a handshake up after 10 s, and one that is made for nobody helps nobody. */
    private static final long IN_LINE_MAX_NS = TimeUnit.SECONDS.toNanos(7);

    /** Pays for the connection. */
    public interface Payer {
        /** Whether there is room to hold so many bytes in all. Without room, the connection is closed. */
        boolean tryToHold(long bytes);

        void onClosed();
    }

    private enum State {
        OPEN,
        ENDING,
        LINGERING,
        CLOSED
    }

    private final SocketLoop loop;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final Payer payer;

    /** The next three are null without TLS. */
    private final Handshakes handshakes;

    private final Tls tls;
    private final Handshakes.Attempt attempt;

    private State state = State.OPEN;
    private ByteString undecrypted = NOTHING;
    private ByteString unread = NOTHING;
    private ByteString unsealed = NOTHING;
    private ByteString unsent = NOTHING;

    /** Each of the next four is null unless somebody waits for it. */
    private Consumer<ByteString> reader;

    private Runnable onWritten;
    private Runnable onDeadline;

    /** While this is set, the engine belongs to the thread of handshakes. */
    private Runnable leaveLine;

    private boolean isEstablished;
    private boolean hasAnsweredHello;
    private boolean hasNewInput;
    private boolean isInputOver;
    private boolean mayLinger = true;
    private long inLineSinceNs;
    private long deadlineNs;
    private long movedAtNs = System.nanoTime();
    private long quietMaxNs = Long.MAX_VALUE;
    private long heldBytes;

    /** Takes an accepted channel over. Without {@code handshakes}, the bytes are in the clear. */
    public Duplex(
            final SocketLoop loop,
            final SocketChannel channel,
            final Optional<Handshakes> handshakes,
            final Payer payer)
            throws IOException {
        this.loop = loop;
        this.channel = channel;
        this.payer = payer;
        this.handshakes = handshakes.orElse(null);
        tls = handshakes.map(Handshakes::begin).orElse(null);
        attempt =
                tls == null ? null : this.handshakes.attemptOf(channel.socket().getInetAddress());
        isEstablished = tls == null;
        key = loop.register(channel, SelectionKey.OP_READ, new Events());
    }

    /** Empty without TLS. Only after the first bytes have been read. */
    public Optional<SSLSession> session() {
        return Optional.ofNullable(tls).map(Tls::session);
    }

    /** Gives the next bytes to {@code next}, perhaps at once. They are empty if no more will come. */
    public void read(final Consumer<ByteString> next) {
        reader = next;
        advance();
    }

    /** Runs {@code then} when the socket has taken all bytes, or is closed. One write at a time. */
    public void write(final ByteString bytes, final Runnable then) {
        unsealed = state == State.OPEN ? bytes : NOTHING;
        onWritten = then;
        movedAtNs = System.nanoTime();
        advance();
    }

    /** Runs {@code action} after this time, unless the deadline is replaced or cleared before. */
    public void setDeadline(final Duration time, final Runnable action) {
        if (state == State.OPEN) {
            deadlineNs = System.nanoTime() + time.toNanos();
            onDeadline = action;
        }
    }

    /** Cancels what {@link #setDeadline} has planned. */
    public void clearDeadline() {
        onDeadline = state == State.OPEN ? null : onDeadline;
    }

    /** Closes the connection if no byte moves for so long; never if it is empty. */
    public void limitQuiet(final Optional<Duration> time) {
        quietMaxNs = time.map(Duration::toNanos).orElse(Long.MAX_VALUE);
    }

    /** Keeps the kernel from buffering megabytes, which would hide a peer that does not read. */
    public void shrinkSendBuffer(final int bytes) {
        try {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, bytes);
        } catch (final IOException closed) {
            abort();
        }
    }

    /** Lets {@link #end} close the connection as soon as all is sent, because the server stops. */
    public void hurry() {
        mayLinger = false;
        if (state == State.LINGERING) {
            abort();
        }
    }

    /** Sends what was written, says goodbye, and closes. */
    public void end() {
        if (!isEstablished) {
            abort();
        } else if (state == State.OPEN) {
            beginToEnd();
            advance();
        }
    }

    private void beginToEnd() {
        state = State.ENDING;
        onDeadline = null;
        unread = NOTHING;
        undecrypted = NOTHING;
    }

    /** Closes the connection now. */
    public void abort() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        onDeadline = null;
        Optional.ofNullable(leaveLine).ifPresent(Runnable::run);
        if (attempt != null) {
            // A balancer that checks TLS leaves at once after its last step, which may still wait in line.
            attempt.onClosed(hasAnsweredHello && leaveLine == null);
        }
        if (!unsent.isEmpty()) {
            dropSendBuffer();
        }
        closeQuietly(channel);
        undecrypted = NOTHING;
        unread = NOTHING;
        unsealed = NOTHING;
        unsent = NOTHING;
        payer.onClosed();
        notifyWaiting();
    }

    private void dropSendBuffer() {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (final IOException alreadyReset) {
            // Then the kernel has dropped it.
        }
    }

    /** Closes a channel whose failure to close would change nothing. */
    public static void closeQuietly(final Channel channel) {
        try {
            channel.close();
        } catch (final IOException closedAllTheSame) {
            // The descriptor is free anyway.
        }
    }

    /** Does all that the present state allows. */
    private void advance() {
        if (state != State.CLOSED) {
            try {
                decrypt();
                send();
            } catch (final IOException broken) {
                abort();
            }
        }
        if (state == State.LINGERING && (isInputOver || !mayLinger)) {
            abort();
        }
        if (state != State.CLOSED && !pay()) {
            abort();
        }
        if (state != State.CLOSED) {
            key.interestOps((wantsInput() ? SelectionKey.OP_READ : 0) | (unsent.isEmpty() ? 0 : SelectionKey.OP_WRITE));
        }
        notifyWaiting();
    }

    /** It reads ahead once, so that an ordinary request does not change what the selector waits for. */
    private boolean wantsInput() {
        // A peer could make TLS answer again and again, and read nothing.
        return !isInputOver
                && (state != State.OPEN || (unread.isEmpty() && undecrypted.size() <= READ_BYTES + Tls.RECORD_BYTES))
                && unsent.size() <= 2 * Tls.RECORD_BYTES;
    }

    private boolean pay() {
        // Bytes that are handed over right away are the reader's to pay for.
        final long bytes = (hasAnsweredHello && !isEstablished ? HANDSHAKE_BYTES : 0L)
                + undecrypted.size()
                + (reader == null ? unread.size() : 0)
                + unsent.size();
        final boolean isPaid = bytes == heldBytes || payer.tryToHold(bytes);
        heldBytes = bytes;
        return isPaid;
    }

    private void notifyWaiting() {
        if (onWritten != null && unsealed.isEmpty() && unsent.isEmpty()) {
            final Runnable then = onWritten;
            onWritten = null;
            then.run();
        }
        if (reader != null && (!unread.isEmpty() || state != State.OPEN || (isInputOver && leaveLine == null))) {
            final Consumer<ByteString> next = reader;
            final ByteString bytes = unread;
            reader = null;
            unread = NOTHING;
            if (state == State.OPEN && wantsInput()) {
                key.interestOpsOr(SelectionKey.OP_READ);
            }
            next.accept(bytes);
        }
    }

    private void receive() throws IOException {
        final ByteBuffer buffer = SCRATCH.get().clear();
        isInputOver = channel.read(buffer) < 0;
        if (isInputOver && !hasAnsweredHello && !isEstablished) {
            throw new EOFException("the peer has not waited for its handshake");
        }
        if (state == State.OPEN && buffer.position() > 0) {
            movedAtNs = System.nanoTime();
            final ByteString bytes = ByteString.fromByteBuffer(buffer.flip());
            if (tls == null) {
                unread = unread.concat(bytes);
            } else {
                undecrypted = undecrypted.concat(bytes);
                hasNewInput = true;
            }
        }
    }

    private void decrypt() {
        if (!hasNewInput || leaveLine != null || state != State.OPEN) {
            return;
        }
        hasNewInput = false;
        final ByteString input = undecrypted;
        if (isEstablished) {
            onStep(input.size(), tls.receive(input));
            return;
        }
        attempt.onBytes();
        inLineSinceNs = System.nanoTime();
        leaveLine = handshakes.inTurn(!hasAnsweredHello, () -> {
            final Tls.Step step = tls.receive(input);
            loop.execute(() -> onHandshakeStep(input.size(), step));
        });
    }

    private void onHandshakeStep(final int inputBytes, final Tls.Step step) {
        leaveLine = null;
        if (state == State.OPEN) {
            isEstablished = tls.isEstablished();
            hasAnsweredHello |= !step.answer().isEmpty();
            if (isEstablished) {
                attempt.end(ServiceMeter.Handshake.ESTABLISHED);
            } else if (step.ending() == Tls.Ending.FAILURE) {
                attempt.onFailed(tls.failure());
            }
            onStep(inputBytes, step);
            advance();
        }
    }

    private void onStep(final int inputBytes, final Tls.Step step) {
        undecrypted = step.rest().concat(undecrypted.drop(inputBytes)).compact();
        unread = unread.concat(step.plain());
        unsent = unsent.concat(step.answer());
        isInputOver |= step.ending() == Tls.Ending.GOODBYE;
        if (step.ending() == Tls.Ending.FAILURE) {
            unsealed = NOTHING;
            beginToEnd();
        }
    }

    private void send() throws IOException {
        while (!unsent.isEmpty() || !unsealed.isEmpty()) {
            if (unsent.isEmpty()) {
                final ByteString piece = unsealed.take(Tls.RECORD_BYTES);
                unsealed = unsealed.drop(Tls.RECORD_BYTES);
                unsent = tls == null ? piece : tls.seal(piece);
            }
            final int sentBytes = channel.write(ByteBuffer.wrap(unsent.toArrayUnsafe()));
            movedAtNs = sentBytes > 0 ? System.nanoTime() : movedAtNs;
            unsent = unsent.drop(sentBytes);
            if (!unsent.isEmpty()) {
                return;
            }
        }
        if (state == State.ENDING) {
            if (tls != null) {
                // Without waiting for the peer's goodbye: the JDK's client gives none, and would use the socket again.
                channel.write(tls.goodbye().toByteBuffer());
            }
            channel.shutdownOutput();
            state = State.LINGERING;
            deadlineNs = System.nanoTime() + LINGERS_FOR.toNanos();
            onDeadline = this::abort;
        }
    }

    private final class Events implements SocketLoop.Handler {
        @Override
        public void onReady(final int operations) {
            try {
                if ((operations & SelectionKey.OP_READ) != 0) {
                    receive();
                }
            } catch (final IOException broken) {
                abort();
            }
            advance();
        }

        @Override
        public void onTick(final long nowNs) {
            if (leaveLine != null && state == State.OPEN && nowNs - inLineSinceNs > IN_LINE_MAX_NS) {
                attempt.onOverdue();
                abort();
            } else if (nowNs - movedAtNs > quietMaxNs) {
                abort();
            } else if (onDeadline != null && nowNs - deadlineNs >= 0) {
                final Runnable action = onDeadline;
                onDeadline = null;
                action.run();
            }
        }

        @Override
        public void abort() {
            Duplex.this.abort();
        }
    }
}
