/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.map.EncodedKey;
import io.totemic.map.Subscription;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Tells a listener on a client of the entry under one key, whenever its version is new. */
final class KeyWatch extends RemoteWatch<Optional<Stored>> {
    private final EncodedKey key;
    private final Consumer<Optional<Stored>> listener;
    private boolean wasTold;
    private Optional<Place> told = Optional.empty();

    KeyWatch(final ClientMap<?, ?> store, final EncodedKey key, final Consumer<Optional<Stored>> listener) {
        super(store);
        this.key = key;
        this.listener = listener;
    }

    Subscription start() {
        return start(key.known(), false);
    }

    @Override
    CompletionStage<Optional<Stored>> read(final Terms terms) {
        return store.get(key, terms);
    }

    @Override
    void tell(final Optional<Stored> stored) {
        final Optional<Place> version = stored.map(Stored::version);
        if (!wasTold || !version.equals(told)) {
            wasTold = true;
            told = version;
            listener.accept(stored);
        }
    }
}
