/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;

/**
 * Why a service on this node will never serve again.
 *
 * @param kind what code decides by
 * @param explanation what people are told
 */
@InternalApi
public record ServiceEnd(Kind kind, String explanation) {

    public static final ServiceEnd NODE_ENDED = Kind.NODE_ENDED.because("the node has left the cluster or has ended");
    public static final ServiceEnd DESTROYED = Kind.DESTROYED.because("it was destroyed");

    /** The ways to end. */
    public enum Kind {
        NODE_ENDED,
        /** The application has closed the service, or has stopped its actor. */
        CLOSED,
        /** The service could not start, or could not go on. */
        FAILED,
        /** All nodes have erased the state. */
        DESTROYED,
        /** The state was destroyed, but its files may remain on some node. */
        PARTLY_DESTROYED;

        public ServiceEnd because(final String explanation) {
            return new ServiceEnd(this, explanation);
        }
    }

    /** Whether this node has given up the state itself, and not only stopped serving it. */
    public boolean isDestruction() {
        return kind == Kind.DESTROYED || kind == Kind.PARTLY_DESTROYED;
    }
}
