/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Reply;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * One call of a thread that waits. All its requests share one deadline, and all code of the application that it needs
 * runs on that thread. Its methods throw {@link NotDoneException}.
 */
@InternalApi
public interface BlockingCall<K, V> {
    /** For more entries than these, one read of the whole map is the quicker way. */
    int SINGLE_READS_MAX = 64;

    EntryCodec<K, V> codec();

    Optional<Stored> find(EncodedKey key);

    int size();

    /** A read on which a change depends. A leased one could overtake an earlier write of the caller. */
    Snapshot<K, V> readInOrder();

    /** The same, but the result may lack the entries whose keys do not begin with these bytes. */
    default Snapshot<K, V> readAtLeast(final Bytes prefix) {
        return readInOrder();
    }

    default int count(final Bytes prefix) {
        return readInOrder().state().countStartingWith(prefix);
    }

    MapResult write(EncodedWrites writes);

    /** Makes the writes side by side, and returns their results in the same order. */
    List<MapResult> writeEach(List<EncodedWrites> all);

    /** Changes an entry by a function of it, which receives null for no entry. Throws what the function throws. */
    <T> T update(EncodedKey key, Function<Stored, Decision<T>> function);

    /** Reads the entries that these writes wait for, if any. */
    default EncodedWrites completed(final EncodedWrites writes) {
        if (writes.isComplete() || writes.awaitedKeys().size() <= SINGLE_READS_MAX) {
            return writes.completedBy(this::find);
        }
        final MapContent all = readInOrder().state();
        return writes.completedBy(key -> key.in(all));
    }

    /** The entry that a write has replaced or removed; null if there was none, or if its condition did not hold. */
    static Stored formerOf(final MapResult result) {
        if (!(result instanceof MapResult.Written written)) {
            return null;
        }
        if (!written.isFormerKnown()) {
            throw new NotDoneException(
                    Reason.UNKNOWN,
                    "the change was made while the ring changed, but the replicas have not kept the former" + " value");
        }
        return written.former();
    }

    /** Waits for a call that ends at a deadline of its own. An interrupt withdraws the call. */
    static <T> T await(final CompletionStage<T> call) {
        final CompletableFuture<T> future = call.toCompletableFuture();
        try {
            return future.get();
        } catch (final InterruptedException e) {
            future.cancel(false);
            throw interrupted();
        } catch (final ExecutionException e) {
            throw rethrown(e.getCause());
        }
    }

    static NotDoneException interrupted() {
        Thread.currentThread().interrupt();
        return new NotDoneException(Reason.UNKNOWN, "the thread was interrupted");
    }

    /** Throws what a call has failed with. For a refusal, the stack of the caller says more than that of its cause. */
    static RuntimeException rethrown(final Throwable failure) {
        return Reply.rethrown(failure instanceof NotDoneException ? failure.fillInStackTrace() : failure);
    }
}
