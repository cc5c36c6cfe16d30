/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Queue of multicasts for the group service of a node. Multicasts of one thread keep their order, also relative to its
 * earlier and later commands. The service is notified once that some are waiting, not of each one.
 *
 * <p>There is one queue for all members of a node, so what a thread sends for two of them stays in order. Any thread
 * may send; only the group service takes.
 */
public final class SendLine {

    /** While single multicasts of this size wait, further ones are refused. Senders of batches bound them. */
    static final long WAITING_BYTES_MAX = 32L * 1024 * 1024;

    /** About the memory that a multicast needs beside its payload. */
    private static final int MULTICAST_BYTES = 128;

    private final ActorRef<Cpg.Command> cpg;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Set<GroupMember> refused = new ConcurrentSkipListSet<>();
    private volatile boolean isClosed;
    private final Queue<Cpg.Sending> waiting = new ConcurrentLinkedQueue<>();
    private final Cpg.SendsWaiting sendsWaiting = new Cpg.SendsWaiting(this);
    private final AtomicBoolean isTold = new AtomicBoolean();

    /** The queue of the group service {@code cpg}. */
    public SendLine(final ActorRef<Cpg.Command> cpg) {
        this.cpg = cpg;
    }

    /** The group service itself. */
    public ActorRef<Cpg.Command> cpg() {
        return cpg;
    }

    /** Adds a multicast. */
    public void send(final Cpg.Sending sending) {
        final Cpg.Multicast multicast = singleOf(sending);
        if (multicast != null && !isClosed && waitingBytes.get() >= WAITING_BYTES_MAX) {
            refused.add(multicast.member());
            multicast.result().complete(SendResult.TryAgain.INSTANCE);
        } else {
            waiting.add(sending);
            waitingBytes.addAndGet(bytesOf(sending));
        }
        if (isClosed) {
            close(Runnable::run);
        } else {
            tell();
        }
    }

    /** The service has ended: refuses what waits, and all that is sent later. */
    public void close(final Executor callbacks) {
        isClosed = true;
        for (Cpg.Sending sending = poll(); sending != null; sending = poll()) {
            final Cpg.Multicast multicast = singleOf(sending);
            if (multicast != null) {
                callbacks.execute(() -> multicast.result().complete(SendResult.NotMember.INSTANCE));
            } else if (sending instanceof Cpg.MulticastInOrder batch) {
                batch.onSent().accept(new SentInOrder(0, SendResult.NotMember.INSTANCE));
            } else if (sending instanceof Cpg.MulticastOnCredit batch) {
                batch.receipt().run();
            }
        }
    }

    static long bytesOf(final Cpg.Sending sending) {
        final Cpg.Multicast multicast = singleOf(sending);
        return multicast == null ? 0 : (long) MULTICAST_BYTES + multicast.payload().length;
    }

    /** Null for a batch. */
    private static Cpg.Multicast singleOf(final Cpg.Sending sending) {
        if (sending instanceof Cpg.MulticastWhenOpen waiting) {
            return waiting.message();
        }
        return sending instanceof Cpg.Multicast multicast ? multicast : null;
    }

    /** Takes the members that were refused here, and wait to hear of capacity. */
    void takeRefused(final Consumer<GroupMember> action) {
        if (!refused.isEmpty()) {
            final List<GroupMember> taken = List.copyOf(refused);
            taken.forEach(refused::remove);
            taken.forEach(action);
        }
    }

    /** The service starts to take multicasts: it is notified again of those that are sent from here on. */
    void onTaking() {
        isTold.set(false);
    }

    /** The next multicast; null if none is waiting. */
    Cpg.Sending poll() {
        final Cpg.Sending next = waiting.poll();
        waitingBytes.addAndGet(-bytesOf(next));
        return next;
    }

    /** The service takes no more for now. */
    void onTaken() {
        if (!waiting.isEmpty()) {
            tell();
        }
    }

    private void tell() {
        if (!isTold.get() && isTold.compareAndSet(false, true)) {
            try {
                cpg.tell(sendsWaiting);
            } catch (final RuntimeException | Error unreported) {
                // The next sender must not assume that the service was notified.
                isTold.set(false);
                throw unreported;
            }
        }
    }
}
