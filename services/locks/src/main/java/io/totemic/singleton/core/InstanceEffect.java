/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton.core;

/** What an {@link Instance} wants done. */
public sealed interface InstanceEffect<T> {

    /** Start the instance with this token. */
    record Start<T>(T token) implements InstanceEffect<T> {}

    /** Stop the instance, and call {@link Instance#onEnded} when it has ended. */
    record Stop<T>() implements InstanceEffect<T> {}

    /** Request the lock. */
    record Acquire<T>() implements InstanceEffect<T> {}

    /** Request the lock after a pause. */
    record AcquireLater<T>() implements InstanceEffect<T> {}

    /** Release the lock, or withdraw the request for it. */
    record Release<T>() implements InstanceEffect<T> {}

    /** Nothing is left to do on this node. */
    record End<T>() implements InstanceEffect<T> {}
}
