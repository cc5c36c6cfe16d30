/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EntryCodec;
import io.totemic.map.NotDoneException;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.WriteReply;
import io.totemic.map.Write;
import io.totemic.map.data.MapResult;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.Role;
import java.util.List;

/**
 * What became of a write, before anything is decoded.
 *
 * @param result that it was made, or which condition does not hold; null if it was not done
 * @param refusal null if it was done
 */
record WriteOutcome(MapResult result, NotDone<?, ?> refusal) {
    static WriteOutcome of(final NotDone<?, ?> refusal) {
        return new WriteOutcome(null, refusal);
    }

    /** For the answer of a replica in this role. */
    static WriteOutcome of(final Answer<MapResult> answer, final Role role, final MapLimit limit) {
        if (!(answer instanceof Done<MapResult> done)) {
            return of(Refusals.of(answer, role));
        }
        if (done.result() instanceof MapResult.Full full) {
            return of(limit.onFull(full.bytes()));
        }
        return new WriteOutcome(done.result(), null);
    }

    MapResult orThrow() {
        if (refusal != null) {
            throw Refusals.failure(refusal);
        }
        return result;
    }

    /** What a client is told that wants the entry for which a condition does not hold. Calls the codec. */
    <K, V> WriteReply<K, V> reply(final List<Write<K, V>> writes, final EntryCodec<K, V> codec) {
        if (refusal != null) {
            return new NotDone<>(refusal.reason(), refusal.explanation());
        }
        try {
            return codec.resultOf(writes, result);
        } catch (final NotDoneException unreadable) {
            return new NotDone<>(unreadable.reason(), unreadable.explanation());
        }
    }
}
