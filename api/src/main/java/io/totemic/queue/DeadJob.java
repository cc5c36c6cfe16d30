/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.DoNotImplement;

/** A job that has failed too often, or could not be decoded. It stays until it is retried or cancelled. */
@DoNotImplement
public interface DeadJob<T> {

    String id();

    /** Decodes the value, and throws if that fails. */
    T value();

    int attempts();

    /** Why the last attempt has failed, in at most 200 characters; empty if the queue was full. */
    String error();
}
