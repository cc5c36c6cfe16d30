/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.util.ByteString;

/** Creates HTTP responses with JSON bodies. */
final class JsonAnswers {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** The media type of problem details. Source: RFC 9457. */
    private static final ContentType.WithFixedCharset PROBLEM =
            ContentTypes.create(MediaTypes.applicationWithFixedCharset("problem+json", HttpCharsets.UTF_8));

    private JsonAnswers() {}

    /** A response with that status and the view as JSON. */
    static HttpResponse of(final StatusCode status, final Object view) {
        return HttpResponse.create().withStatus(status).withEntity(ContentTypes.APPLICATION_JSON, bytesOf(view));
    }

    /** Not by way of a string, which would take three times the memory. */
    private static ByteString bytesOf(final Object view) {
        try {
            return ByteString.fromArrayUnsafe(MAPPER.writeValueAsBytes(view));
        } catch (final JsonProcessingException notSerializable) {
            throw new IllegalStateException("a view cannot be written as JSON", notSerializable);
        }
    }

    /** The view as JSON, in one line. */
    static String text(final Object view) {
        try {
            return MAPPER.writeValueAsString(view);
        } catch (final JsonProcessingException notSerializable) {
            throw new IllegalStateException("a view cannot be written as JSON", notSerializable);
        }
    }

    /** A response with that status and an {@link ErrorView}. */
    static HttpResponse error(final StatusCode status, final String sentence) {
        return HttpResponse.create()
                .withStatus(status)
                .withEntity(PROBLEM, text(new ErrorView(status.intValue(), sentence, status.reason(), sentence)));
    }

    /** An error as programs know it that do not ask for problem details. */
    static HttpResponse asPlainJson(final HttpResponse response) {
        return response.entity().getContentType().equals(PROBLEM)
                ? response.withEntity((ResponseEntity) response.entity().withContentType(ContentTypes.APPLICATION_JSON))
                : response;
    }
}
