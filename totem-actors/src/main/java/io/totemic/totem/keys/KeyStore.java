/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys;

import io.totemic.config.KeySource;
import io.totemic.protocol.message.KeyState;

/** What a node keeps of its keys when it ends: its key state, and the files with the keys. No method blocks. */
public interface KeyStore {

    /** Keeps nothing. */
    KeyStore NONE = new KeyStore() {
        @Override
        public void store(final KeyState state) {}

        @Override
        public void retired(final int keyId) {}
    };

    /** Stores the current key state. */
    void store(KeyState state);

    /** A key is no longer used: if it is in the key file, the one next to it takes its place. May be called again. */
    void retired(int keyId);

    /** Encryption may be turned on with the key from this source, which replaces the one of the start. */
    default void use(final KeySource source) {}
}
