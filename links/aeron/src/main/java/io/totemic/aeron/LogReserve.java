/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.LogBuffers;
import io.aeron.driver.buffer.LogFactory;
import io.aeron.driver.buffer.RawLog;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The logs of all streams that the nodelist calls for, taken in advance and used again and again. Aeron by itself
 * creates a file whenever a peer returns, and so needs free space and a descriptor just then.
 *
 * <p>A peer that restarts at once needs a second log until its old one has timed out. It gets one if the host has the
 * means, and otherwise waits for the old one. Called only by the loop.
 */
final class LogReserve implements LogFactory {
    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long WARNINGS_APART_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SURPLUS_KEPT_NS = TimeUnit.SECONDS.toNanos(10);

    private final Path directory;
    private final List<LogFile> free = new ArrayList<>();
    private final Map<String, LogFile> lent = new HashMap<>();

    /** The number of logs by the length of their terms. */
    private Map<Integer, Integer> wanted;

    private LongConsumer onReturn = registration -> {};
    private long created;
    private long retryNs = System.nanoTime();
    private long surplusUntilNs = retryNs;
    private long nextWarningNs = retryNs;
    private IntPredicate hasShare = peer -> true;

    /**
     * Takes all that these settings need.
     *
     * @throws IOException if there is no room for it
     */
    LogReserve(final Path directory, final AeronLinkSettings settings) throws IOException {
        this.directory = Files.createDirectory(directory);
        wanted = settings.logsByTermBytes();
        try {
            complete();
        } catch (final IOException refused) {
            close();
            throw refused;
        }
    }

    Path directory() {
        return directory;
    }

    /** Tells {@code listener} the registration id of each stream whose log has come back. */
    void onReturn(final LongConsumer listener) {
        onReturn = listener;
    }

    /** Takes what another nodelist needs; returns false if the host does not have it now. */
    boolean growFor(final AeronLinkSettings settings) {
        wanted = settings.logsByTermBytes();
        return attempt(this::complete);
    }

    /** Says for which peers, by their numbers, the reserve has been taken. */
    void keepFor(final IntPredicate peers) {
        hasShare = peers;
    }

    /**
     * Whether a stream of this peer can have a log. A peer for which the reserve has not grown yet gets none, as it
     * would take the log of a member that is down, and so keep that member out.
     */
    boolean provideFor(final int peer, final int termBytes) {
        return hasShare.test(peer) && provide(termBytes);
    }

    /** Whether a log with terms of this length is free, or could be added. */
    boolean provide(final int termBytes) {
        return firstFree(termBytes).isPresent() || attempt(() -> addSurplus(termBytes));
    }

    private interface Taking {
        void run() throws IOException;
    }

    private boolean attempt(final Taking taking) {
        if (System.nanoTime() - retryNs < 0) {
            return false;
        }
        try {
            taking.run();
            return true;
        } catch (final IOException refused) {
            retryNs = System.nanoTime() + RETRY_NS;
            if (retryNs - nextWarningNs >= 0) {
                nextWarningNs = retryNs + WARNINGS_APART_NS;
                LOG.warn(
                        "No further network buffer can be created in {} ({}). The ring goes on, but this node cannot"
                                + " hear a node that was added, and one that has just restarted may have to wait",
                        directory,
                        refused.getMessage());
            }
            return false;
        }
    }

    private void complete() throws IOException {
        for (final Map.Entry<Integer, Integer> each : wanted.entrySet()) {
            while (count(each.getKey()) < each.getValue()) {
                add(each.getKey(), false);
            }
        }
    }

    /** Anyone can announce a stream, so only twice the reserve is taken in full, and no terms longer than our own. */
    private void addSurplus(final int termBytes) throws IOException {
        final int reserve = wanted.values().stream().mapToInt(Integer::intValue).sum();
        final boolean isSparse = free.size() + lent.size() >= 2 * reserve
                || wanted.keySet().stream().allMatch(own -> own < termBytes);
        if (surplus().isEmpty()) {
            surplusUntilNs = System.nanoTime() + SURPLUS_KEPT_NS;
        }
        add(termBytes, isSparse);
    }

    private void add(final int termBytes, final boolean isSparse) throws IOException {
        free.add(new LogFile(directory.resolve(created++ + ".logbuffer"), termBytes, isSparse));
    }

    private long count(final int termBytes) {
        return Stream.concat(free.stream(), lent.values().stream())
                .filter(log -> log.termBytes() == termBytes && !log.isSparse())
                .count();
    }

    private Optional<LogFile> firstFree(final int termBytes) {
        return free.stream().filter(log -> log.termBytes() == termBytes).findFirst();
    }

    private Optional<LogFile> surplus() {
        return free.stream()
                .filter(log -> log.isSparse() || count(log.termBytes()) > wanted.getOrDefault(log.termBytes(), 0))
                .findFirst();
    }

    /** Gives back one log that the nodelist does not call for. Not at once, because peers repeat their requests. */
    void trim(final long nowNs) {
        if (nowNs - surplusUntilNs >= 0) {
            surplus().ifPresent(log -> {
                free.remove(log);
                log.delete();
            });
        }
    }

    /** For the client: the log that the driver knows by this name. */
    LogBuffers named(final String name) {
        final LogFile log = lent.get(name);
        if (log == null) {
            throw new IllegalStateException("the stream of " + name + " has ended");
        }
        return log.forClient();
    }

    @Override
    public RawLog newPublication(final long registration, final int termBytes, final boolean isSparse) {
        return lend(registration, termBytes);
    }

    @Override
    public RawLog newImage(final long registration, final int termBytes, final boolean isSparse) {
        return lend(registration, termBytes);
    }

    private RawLog lend(final long registration, final int termBytes) {
        if (!provide(termBytes)) {
            throw new UncheckedIOException(new IOException("there is no room for another log in " + directory));
        }
        final LogFile log = firstFree(termBytes).orElseThrow();
        free.remove(log);
        lent.put(log.nameFor(registration), log);
        return log.forDriver(registration, () -> takeBack(registration, log));
    }

    private void takeBack(final long registration, final LogFile log) {
        if (lent.remove(log.nameFor(registration)) == null) {
            return;
        }
        onReturn.accept(registration);
        if (log.isSparse()) {
            log.delete();
        } else {
            log.clear();
            free.add(log);
        }
    }

    /** Only after driver and client have ended. May be called again. */
    @Override
    public void close() {
        free.forEach(LogFile::delete);
        lent.values().forEach(LogFile::delete);
        free.clear();
        lent.clear();
    }
}
