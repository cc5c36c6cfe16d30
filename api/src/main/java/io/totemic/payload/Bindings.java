/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The classes that are written into an {@link Envelope} instead of as CBOR. Called by any thread. */
interface Bindings {
    /** The mapper for all other classes. */
    ObjectMapper mapper();

    /** Empty if the class of the message is not bound. */
    Optional<Envelope> write(Object message);

    /** The ways to write a key that no setting changes; empty if the key is written as CBOR. */
    Optional<List<Function<Object, byte[]>>> keyFormsOf(Class<?> keyClass);

    boolean isTooDeep(Object message, byte[] payload);

    /** Reads an envelope that should contain an instance of the declared class. */
    Object read(Envelope envelope, Class<?> declared) throws IOException;

    /** Empty unless Jackson has written the envelope, for a class that is bound here too. */
    default Optional<Document> documentOf(final Envelope envelope, final Class<?> declared) {
        return Optional.empty();
    }

    /** Like {@link #read}, but fails unless what is read provably has all that the envelope has. */
    Object readWhole(Envelope envelope, Class<?> declared) throws IOException;
}
