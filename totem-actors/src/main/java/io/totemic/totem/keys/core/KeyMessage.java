/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import io.totemic.protocol.KeyStatus.MemberKeys;

/** Ordered messages of nodes about their keys. */
sealed interface KeyMessage {

    /** The sender has these keys from now on. */
    record Told(MemberKeys keys) implements KeyMessage {}

    /**
     * The sender does not encrypt yet, and accepts frames that are sealed with this key.
     *
     * @param keyId 0 if it has no key
     * @param suite number of the cipher suite
     * @param isWanted whether it is ready to seal as soon as all members are
     */
    record Offered(int keyId, int suite, boolean isWanted) implements KeyMessage {

        static final Offered NOTHING = new Offered(0, 0, false);

        boolean hasKeyOf(final Offered other) {
            return keyId == other.keyId && suite == other.suite;
        }
    }

    /** All members are to seal with this key. */
    record Activate(int keyId, int ticket) implements KeyMessage {}

    /** All members are to drop this key. */
    record Retire(int keyId, int ticket) implements KeyMessage {}
}
