/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import io.totemic.daemon.keys.KeyFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.IoUtil;

/**
 * The child processes and their temporary directory. Closing it stops and removes everything, whatever happened before.
 */
final class DemoCluster implements AutoCloseable {

    /** How often the child processes are checked while they report nothing. */
    private static final long POLL_MS = 100;

    /** After this time, the demonstration prints what it is waiting for. */
    private static final long SILENCE_S = 5;

    /** The length that totemic keygen uses. */
    private static final int KEY_BYTES = 256;

    private final DemoPlan plan;
    private final Narrator narrator;
    private final Path directory;
    private final SortedMap<Integer, DemoChild> children = new TreeMap<>();
    private boolean isClosing;

    DemoCluster(final DemoPlan plan, final Narrator narrator) throws IOException {
        this.plan = Objects.requireNonNull(plan, "plan");
        this.narrator = Objects.requireNonNull(narrator, "narrator");
        directory = Files.createTempDirectory("totemic-demo-");
        final byte[] secret = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        final Path keyFile = directory.resolve("authkey");
        KeyFile.create(keyFile, secret);
        Files.writeString(directory.resolve("corosync.conf"), plan.corosyncConf(keyFile));
    }

    /** Creates a file with a random token, in the working directory of the nodes. */
    Path createToken(final String name) throws IOException {
        final Path file = directory.resolve(name);
        KeyFile.create(file, UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));
        return file;
    }

    /** Starts a node, for the first time or again. */
    synchronized DemoChild start(final int node) throws IOException {
        if (isClosing) {
            throw new DemoFailure("the demonstration is being ended");
        }
        final DemoChild child = new DemoChild(plan, node, directory, this);
        children.put(node, child);
        return child;
    }

    /** Kills a node. Its end is no longer treated as an error. */
    long kill(final int node) throws InterruptedException {
        final DemoChild child;
        synchronized (this) {
            child = children.remove(node);
        }
        final long killedNs = System.nanoTime();
        child.kill();
        return killedNs;
    }

    /** The nodes that should be running. */
    synchronized List<DemoChild> children() {
        return new ArrayList<>(children.values());
    }

    synchronized DemoChild child(final int node) {
        return children.get(node);
    }

    /**
     * Waits until {@code isTrue} for each of these children, and prints a line if that takes long.
     *
     * @param what the end of the sentence "waiting until ..."
     * @throws DemoFailure if that does not happen in time although the children had cores to run on, or if a child that
     *     should be running has ended
     */
    synchronized void await(
            final String what,
            final long limitS,
            final Collection<DemoChild> awaited,
            final Predicate<DemoChild> isTrue)
            throws InterruptedException {
        final Patience patience = new Patience(limitS);
        final long reportedNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SILENCE_S);
        boolean hasReported = false;
        while (true) {
            requireAlive();
            final List<DemoChild> missing =
                    awaited.stream().filter(isTrue.negate()).toList();
            if (missing.isEmpty()) {
                return;
            }
            if (patience.isOverWith(missing.stream().map(DemoChild::pid).toList())) {
                throw new DemoFailure(
                        "not within " + limitS + " s: " + what,
                        missing.stream().map(DemoChild::lastOutput).toList());
            }
            if (!hasReported && System.nanoTime() - reportedNs > 0) {
                narrator.say("waiting until %s; this machine has %s", what, CoreShortage.load());
                hasReported = true;
            }
            wait(POLL_MS);
        }
    }

    /**
     * Lets the user kill nodes, and starts them again after a line of {@code keyboard}. Ends only with a
     * {@link DemoFailure}, when the demonstration is stopped.
     */
    synchronized void watch(final InputStream keyboard) throws IOException, InterruptedException {
        while (!isClosing) {
            for (final DemoChild child : children()) {
                if (!child.isAlive()) {
                    children.remove(child.node());
                    narrator.say("%s has ended; Enter starts it again", child.name());
                }
            }
            // A read without input would stop a demonstration that runs in the background of a shell.
            if (keyboard.available() > 0 && keyboard.read() == '\n') {
                for (final int node : plan.nodes()) {
                    if (!children.containsKey(node)) {
                        final DemoChild again = start(node);
                        narrator.say("%s is started again, as process %d", again.name(), again.pid());
                    }
                }
            }
            wait(POLL_MS);
        }
        requireAlive();
    }

    private void requireAlive() {
        if (isClosing) {
            throw new DemoFailure("the demonstration is being ended");
        }
        for (final DemoChild child : children.values()) {
            if (!child.isAlive()) {
                throw new DemoFailure(child.name() + " ended unexpectedly", List.of(child.lastOutput()));
            }
        }
    }

    /**
     * Makes all children leave the ring and end, then removes the directory.
     *
     * @return whether all of them ended by themselves with status 0
     */
    boolean end() throws InterruptedException {
        final List<DemoChild> ending;
        synchronized (this) {
            isClosing = true;
            ending = new ArrayList<>(children.values());
            children.clear();
            notifyAll();
        }
        ending.forEach(DemoChild::askToEnd);
        boolean isClean = true;
        for (final DemoChild child : ending) {
            isClean &= child.awaitEnd();
        }
        // Failures are ignored, because another thread may remove the files first.
        IoUtil.delete(directory.toFile(), true);
        return isClean;
    }

    @Override
    public void close() {
        try {
            end();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
