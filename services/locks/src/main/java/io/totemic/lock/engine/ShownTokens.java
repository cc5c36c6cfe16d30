/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.replicated.Place;
import io.totemic.spi.FencingTokens;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Tells the maps of a node which tokens of one lock or table are current. Part of their actor. */
final class ShownTokens {

    private static final class Shown {

        /** Maps read this on their own threads. */
        private volatile BooleanSupplier isHeld;

        private Runnable hide;
    }

    private final FencingTokens tokens;
    private final Map<Long, Shown> byRequest = new HashMap<>();

    ShownTokens(final FencingTokens tokens) {
        this.tokens = tokens;
    }

    void show(final long request, final String key, final Place token, final BooleanSupplier isHeld) {
        hide(request);
        final Shown shown = new Shown();
        shown.isHeld = isHeld;
        shown.hide = tokens.onGranted(key, token, () -> shown.isHeld.getAsBoolean());
        byRequest.put(request, shown);
    }

    /** All locks that are still granted are held for as long as this condition holds. */
    void confirm(final BooleanSupplier isHeld) {
        byRequest.values().forEach(shown -> shown.isHeld = isHeld);
    }

    /** The lock is lost, or is about to pass on. */
    void hide(final long request) {
        final Shown shown = byRequest.remove(request);
        if (shown != null) {
            shown.hide.run();
        }
    }

    void hideAll() {
        byRequest.values().forEach(shown -> shown.hide.run());
        byRequest.clear();
    }
}
