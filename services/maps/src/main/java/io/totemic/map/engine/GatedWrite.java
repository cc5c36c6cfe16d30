/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.PendingWrite;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.ReadReply;
import io.totemic.map.Snapshot;
import io.totemic.spi.GuestCall;
import java.util.Optional;
import java.util.function.Consumer;

/** A write on its way through the {@link WriteGate}, where it may get the unknown fields of its entries. */
final class GatedWrite<K, V> implements WriteGate.Passage {
    private final Sender sender;
    private final Optional<GuestCall> guest;
    private final PendingWrite write;
    private final Consumer<WriteOutcome> client;
    private EncodedWrites writes;

    /** Why the write could not be completed; null until that is known. */
    private NotDone<?, ?> refusal;

    GatedWrite(
            final EncodedWrites writes,
            final Sender sender,
            final Optional<GuestCall> guest,
            final PendingWrite write,
            final Consumer<WriteOutcome> client) {
        this.writes = writes;
        this.sender = sender;
        this.guest = guest;
        this.write = write;
        this.client = client;
    }

    void onView(final ReadReply<K, V> reply) {
        if (!(reply instanceof Snapshot<K, V> map)) {
            refusal = (NotDone<K, V>) reply;
            return;
        }
        try {
            writes = writes.completedBy(key -> key.in(map.state()));
        } catch (final RuntimeException e) {
            refusal = Refusals.of(e);
        } catch (final LinkageError | StackOverflowError ofApplication) {
            refusal = Refusals.of(new IllegalStateException(ofApplication));
        }
    }

    @Override
    public Runnable start(final Runnable onAnswered) {
        final Consumer<WriteOutcome> end = outcome -> {
            write.end();
            onAnswered.run();
            client.accept(outcome);
        };
        if (writes.isComplete()) {
            return sender.send(writes, null, true, guest, end);
        }
        end.accept(WriteOutcome.of(refusal == null ? sender.obstacle() : refusal));
        return () -> {};
    }
}
