/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Waits until a descriptor is readable, or another thread wakes it. Only {@link #wake} may be called by other threads.
 */
public final class Poller implements AutoCloseable {

    private static final int ENTRY_BYTES = 8;
    private static final int EVENTS_OFFSET = 4;
    private static final int RETURNED_OFFSET = 6;
    private static final short READABLE = 1;
    private static final int INITIAL_ENTRIES = 64;

    private record Watched(Descriptor descriptor, Runnable onReadable) {}

    private final Descriptor bell = new Descriptor(LibC.eventfd(0, LibC.SOCK_NONBLOCK | LibC.SOCK_CLOEXEC));
    private final NativeMemory ring = new NativeMemory(Long.BYTES);
    private final NativeMemory heard = new NativeMemory(Long.BYTES);
    private final List<Watched> watched = new ArrayList<>();
    private NativeMemory entries = new NativeMemory(INITIAL_ENTRIES * ENTRY_BYTES);

    /** A poller without descriptors. */
    public Poller() {
        ring.buffer().putLong(0, 1);
        watch(bell, () -> LibC.read(bell.number(), heard.address(), Long.BYTES));
    }

    /**
     * Makes {@link #poll} call {@code onReadable} for as long as the descriptor is readable, or closed at its other
     * end.
     */
    public void watch(final Descriptor descriptor, final Runnable onReadable) {
        watched.add(new Watched(descriptor, onReadable));
        if (watched.size() * ENTRY_BYTES > entries.buffer().capacity()) {
            entries = new NativeMemory(2 * entries.buffer().capacity());
        }
        writeEntries();
    }

    /** Stops watching the descriptor. Must be called before it is closed. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public void forget(final Descriptor descriptor) {
        watched.removeIf(each -> each.descriptor == descriptor);
        writeEntries();
    }

    private void writeEntries() {
        final UnsafeBuffer buffer = entries.buffer();
        for (int i = 0; i < watched.size(); i++) {
            buffer.putInt(i * ENTRY_BYTES, watched.get(i).descriptor.number());
            buffer.putShort(i * ENTRY_BYTES + EVENTS_OFFSET, READABLE);
        }
    }

    /**
     * Waits for readable descriptors, and calls what was registered for them.
     *
     * @param timeoutMs maximum time to wait; -1 for no limit
     */
    public void poll(final int timeoutMs) {
        if (LibC.poll(entries.address(), watched.size(), timeoutMs) <= 0) {
            return;
        }
        final List<Runnable> due = new ArrayList<>();
        for (int i = 0; i < watched.size(); i++) {
            if (entries.buffer().getShort(i * ENTRY_BYTES + RETURNED_OFFSET) != 0) {
                due.add(watched.get(i).onReadable);
            }
        }
        due.forEach(Runnable::run);
    }

    /** Ends the current wait, or the next one. Called by any thread. */
    public void wake() {
        LibC.write(bell.number(), ring.address(), Long.BYTES);
    }

    @Override
    public void close() {
        bell.close();
    }
}
