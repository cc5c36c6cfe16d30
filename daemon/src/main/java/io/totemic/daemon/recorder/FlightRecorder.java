/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import io.totemic.async.DaemonThreads;
import io.totemic.files.PrivateFiles;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.Configuration;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.SteadyClock;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.spi.NodeProbe;
import io.totemic.trace.TraceLines;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.slf4j.Logger;

/**
 * Records what a node does: its log with all debug lines, its states and configurations, and the frames that it sends
 * and delivers.
 *
 * <p>The callers only put references into a bounded queue, without a lock. A separate thread converts them to lines and
 * writes them to a {@link RecorderFile}: events at once, frames every 50 ms. If it cannot write, the node continues
 * and lines are lost.
 */
public final class FlightRecorder implements NodeProbe, AutoCloseable {

    /** How long a frame may wait until it is in the file, apart from the time for which the thread gets no core. */
    public static final long INTERVAL_MS = 50;

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final int QUEUED_MAX = 1 << 14;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS);

    /** Without work, the thread still looks so often whether the time of day has been set. */
    private static final long IDLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** There are too many tokens to record each. */
    private static final long TOKEN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A ring may exist for months, until the line of its configuration has been overwritten. So it is repeated more
     * often than the part for events can be filled.
     */
    private static final long RING_INTERVAL_LINES = 500;

    private static final long SYNC_INTERVAL_MS = 1_000;
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_LIMIT_MS = 2_000;

    /** Something that happened; recorded in the order of the queue. */
    private sealed interface Happened {}

    /** An event, as a function of its time. */
    private record Event(long atNs, boolean isFrequent, LongFunction<String> line) implements Happened {}

    /** A frame was numbered here, or delivered. */
    private record Frame(long atNs, boolean isDelivery, RingId ringId, int seq, NodeId sender, boolean isSafe)
            implements Happened {

        boolean isFollowedBy(final Frame next, final int more) {
            return next.seq == seq + more + 1
                    && next.isDelivery == isDelivery
                    && next.isSafe == isSafe
                    && next.sender.equals(sender)
                    && next.ringId.equals(ringId);
        }
    }

    private final ManyToOneConcurrentArrayQueue<Happened> queue = new ManyToOneConcurrentArrayQueue<>(QUEUED_MAX);
    private final AtomicBoolean lost = new AtomicBoolean();
    private final Instant began = Instant.now();
    private final SteadyClock clock;
    private final long beganNs = System.nanoTime();
    private final Thread writer;
    private volatile boolean isClosing;
    private volatile boolean hasEnded;
    private volatile boolean isSyncDue;
    private volatile boolean isIdle;

    /** Used only by the thread that syncs. */
    private boolean isSyncFailing;

    /** Used only by the ring loop. */
    private long tokenRecordedNs = -TOKEN_INTERVAL_NS;

    // Used only by the thread of the recorder.
    private boolean hasNewEvents;
    private long lastNs;
    private Frame first;
    private int more;
    private long moreUntilNs;
    private RegularConfiguration ring;
    private long ringRepeatedAt;
    private long notedStepMs;
    private long stepNotedAt;

    private FlightRecorder(final Path directory, final NodeId node, final String clusterName, final SteadyClock clock) {
        this.clock = clock;
        writer = new DaemonThreads("totemic-recorder").newThread(() -> run(directory, node, clusterName));
    }

    /**
     * Starts to write to a new file in {@code directory}, and removes the oldest ones. Does not wait for the disk.
     *
     * @param directory state directory of the node; created if it does not exist
     */
    public static FlightRecorder start(final Path directory, final NodeId node, final String clusterName) {
        return start(directory, node, clusterName, new SteadyClock(System::currentTimeMillis, System::nanoTime));
    }

    /** For tests: a recorder that learns from this clock whether the time of day has been set. */
    static FlightRecorder start(
            final Path directory, final NodeId node, final String clusterName, final SteadyClock clock) {
        final FlightRecorder recorder = new FlightRecorder(directory, node, clusterName, clock);
        recorder.writer.start();
        return recorder;
    }

    /**
     * Records a log line.
     *
     * @param isFrequent whether it belongs to the frames, whose space is overwritten sooner
     * @param text priority, subsystem and text; called later, by another thread
     */
    public void logged(final boolean isFrequent, final Supplier<String> text) {
        put(new Event(nowNs(), isFrequent, atNs -> atNs + Recording.LOG + text.get()));
    }

    @Override
    public void stepped(final MembershipStep step) {
        final StateName entered = step.outcome().entered();
        if (entered != null) {
            put(new Event(nowNs(), false, atNs -> TraceLines.state(atNs, entered, step.ringId(), step.reason())));
        }
    }

    @Override
    public void configurationDelivered(final Configuration configuration) {
        put(new Event(nowNs(), false, atNs -> {
            ring = configuration instanceof RegularConfiguration regular ? regular : null;
            return TraceLines.configuration(atNs, configuration);
        }));
    }

    @Override
    public void tokenAccepted(final OrfToken token) {
        final long atNs = nowNs();
        if (atNs - tokenRecordedNs >= TOKEN_INTERVAL_NS) {
            tokenRecordedNs = atNs;
            put(new Event(
                    atNs,
                    true,
                    time -> TraceLines.token(time, token.ringId(), token.tokenSeq(), token.seq(), token.aru())));
        }
    }

    @Override
    public void originated(final RegularMessage frame) {
        put(frame, false);
    }

    @Override
    public void delivered(final RegularMessage frame) {
        put(frame, true);
    }

    private void put(final RegularMessage frame, final boolean isDelivery) {
        put(new Frame(nowNs(), isDelivery, frame.ringId(), frame.seq(), frame.sender(), frame.isSafe()));
    }

    /** Never blocks, because it is called on the ring loop. */
    private void put(final Happened happened) {
        if (hasEnded) {
            return;
        }
        if (!queue.offer(happened)) {
            lost.set(true);
        } else if (isIdle || (happened instanceof Event event && !event.isFrequent())) {
            LockSupport.unpark(writer);
        }
    }

    private long nowNs() {
        return System.nanoTime() - beganNs;
    }

    private void run(final Path directory, final NodeId node, final String clusterName) {
        try (RecorderFile file = awaitFile(directory, node, clusterName)) {
            new DaemonThreads("totemic-recorder-sync")
                    .newThread(() -> sync(file))
                    .start();
            write(file);
        } catch (final IOException | RuntimeException failure) {
            if (!isClosing) {
                MAIN.warn("The flight recorder in {} has stopped: {}", directory, failure.toString());
            }
        } finally {
            hasEnded = true;
            queue.clear();
        }
    }

    /** Tries to create the file until that works or the recorder is closed. */
    private RecorderFile awaitFile(final Path directory, final NodeId node, final String clusterName)
            throws IOException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                PrivateFiles.createDirectories(directory);
                KeptLives.makeSpace(directory, RecorderFile.PREFIX + node + "_");
                return RecorderFile.create(directory, node, began, clusterName);
            } catch (final IOException failure) {
                if (isFirst) {
                    MAIN.warn("The flight recorder waits until it can write in {}: {}", directory, failure.toString());
                }
                final long retryNs = nowNs() + RETRY_INTERVAL_NS;
                while (!isClosing && nowNs() < retryNs) {
                    LockSupport.parkNanos(retryNs - nowNs());
                }
                if (isClosing) {
                    throw failure;
                }
            }
        }
    }

    private void write(final RecorderFile file) {
        boolean isLast = false;
        while (!isLast) {
            // What was added before close() is still written.
            isLast = isClosing;
            final boolean isIncomplete = lost.getAndSet(false);
            // A limited number, so that events reach the file even while frames never stop.
            final int drained = queue.drain(next -> write(file, next), QUEUED_MAX);
            endRun(file);
            noteStep(file);
            if (isIncomplete) {
                append(file, nowNs(), false, atNs -> TraceLines.missing(atNs, true));
            }
            file.flush();
            if (hasNewEvents) {
                hasNewEvents = false;
                isSyncDue = true;
            }
            if (!isLast && drained < QUEUED_MAX) {
                isIdle = drained == 0;
                // Read after the flag is set: a thread that adds something either sees the flag, or is seen here.
                LockSupport.parkNanos(isIdle && queue.isEmpty() ? IDLE_INTERVAL_NS : INTERVAL_NS);
                isIdle = false;
            }
        }
        append(file, nowNs(), false, TraceLines::end);
        file.flush();
    }

    private void write(final RecorderFile file, final Happened next) {
        if (next instanceof Frame frame) {
            if (first != null && more < TraceLines.MORE_MAX && first.isFollowedBy(frame, more)) {
                more++;
            } else {
                endRun(file);
                first = frame;
                more = 0;
            }
            moreUntilNs = frame.atNs();
        } else if (next instanceof Event event) {
            endRun(file);
            append(file, event.atNs(), event.isFrequent(), event.line());
            if (ring != null && file.eventsWritten() - ringRepeatedAt >= RING_INTERVAL_LINES) {
                ringRepeatedAt = file.eventsWritten();
                append(file, lastNs, false, atNs -> TraceLines.ring(atNs, ring));
            }
        }
    }

    /** All times in the file count from its beginning, so a reader must know by how much the clock has been set. */
    private void noteStep(final RecorderFile file) {
        final long stepMs = clock.stepMs();
        if (stepMs != notedStepMs || (stepMs != 0 && file.eventsWritten() - stepNotedAt >= RING_INTERVAL_LINES)) {
            notedStepMs = stepMs;
            stepNotedAt = file.eventsWritten();
            append(file, lastNs, false, atNs -> atNs + Recording.LOG + Recording.STEP + stepMs + " ms");
        }
    }

    private void endRun(final RecorderFile file) {
        if (first != null) {
            final Frame run = first;
            first = null;
            append(
                    file,
                    moreUntilNs,
                    true,
                    atNs -> TraceLines.frames(
                            atNs, run.isDelivery(), run.ringId(), run.seq(), more, run.sender(), run.isSafe()));
        }
    }

    /** Times increase from line to line. */
    private void append(
            final RecorderFile file, final long atNs, final boolean isFrequent, final LongFunction<String> line) {
        lastNs = Math.max(atNs, lastNs + 1);
        file.append(isFrequent, line.apply(lastNs));
        hasNewEvents |= !isFrequent;
    }

    /** Brings events to the disk, so that they survive the end of the host. A slow disk delays only this thread. */
    private void sync(final RecorderFile file) {
        try {
            while (!hasEnded) {
                if (isSyncDue) {
                    isSyncDue = false;
                    syncOnce(file);
                }
                Thread.sleep(SYNC_INTERVAL_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void syncOnce(final RecorderFile file) {
        try {
            file.sync();
            isSyncFailing = false;
        } catch (final IOException failure) {
            if (!isSyncFailing && !isClosing) {
                MAIN.warn("The flight recorder cannot write to the disk: {}", failure.toString());
            }
            isSyncFailing = true;
            isSyncDue = true;
        }
    }

    /** Writes what is left, and that the life has ended in order. To be called when the node has terminated. */
    @Override
    public void close() {
        isClosing = true;
        LockSupport.unpark(writer);
        try {
            writer.join(CLOSE_LIMIT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
