/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.cmap.Cmap;
import io.totemic.ipc.ServedKeys;
import io.totemic.management.KeyMap;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The configuration map of the node's Corosync clients, for HTTP. */
record ServedKeyMap(ActorSystem<?> system) implements KeyMap {

    @Override
    public CompletionStage<SortedMap<String, String>> read(final boolean isStatistics, final String prefix) {
        return ServedKeys.get(system).read(isStatistics, prefix);
    }

    @Override
    public CompletionStage<Outcome> set(final String key, final String type, final String value) {
        return ServedKeys.get(system).set(key, type, value).thenApply(ServedKeyMap::outcomeOf);
    }

    @Override
    public CompletionStage<Outcome> delete(final String key) {
        return ServedKeys.get(system).delete(key).thenApply(ServedKeyMap::outcomeOf);
    }

    private static Outcome outcomeOf(final Cmap.Answer answer) {
        if (!(answer instanceof Cmap.Refused refused)) {
            return Outcome.DONE;
        }
        return switch (refused.why()) {
            case NOT_EXIST -> Outcome.NO_SUCH_KEY;
            case READ_ONLY, NOT_SUPPORTED -> Outcome.READ_ONLY;
            case NO_ROOM -> Outcome.NO_ROOM;
            case KEY_RULE -> Outcome.WRONG_KEY;
            case VALUE_RULE -> Outcome.WRONG_VALUE;
        };
    }
}
