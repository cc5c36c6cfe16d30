/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.totemic.UnsendableMessageException;
import java.io.IOException;

/**
 * Limits how deeply a message is nested. Jackson reads by recursion, so whether a deeper message can be read would
 * depend on the stack of the reading thread and on what the JVM has compiled.
 */
final class Nesting {
    /** Objects and arrays within each other. */
    static final int DEPTH_MAX = 200;

    private Nesting() {}

    /** Whether the document that begins at this offset is nested too deeply. Does not recurse. */
    static boolean isTooDeep(final JsonFactory format, final byte[] bytes, final int offset) {
        if (bytes.length - offset <= DEPTH_MAX) {
            return false;
        }
        try (JsonParser parser = format.createParser(bytes, offset, bytes.length - offset)) {
            int depth = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                if (depth > DEPTH_MAX) {
                    return true;
                }
            }
            return false;
        } catch (final IOException reportedWhenItIsDecoded) {
            return false;
        }
    }

    /** Whether Jackson has given up writing a message because of its depth. */
    static boolean isCauseOf(final Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof StreamConstraintsException || each instanceof StackOverflowError) {
                return true;
            }
        }
        return false;
    }

    static UnsendableMessageException refusal(final Object message) {
        return new UnsendableMessageException(
                message.getClass().getName() + " cannot be sent: it is nested too deeply. At most " + DEPTH_MAX
                        + " objects and collections may lie within each other: store a long chain as a list",
                null);
    }
}
