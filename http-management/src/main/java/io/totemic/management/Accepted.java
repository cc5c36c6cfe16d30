/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.Accept;

/**
 * The media types that a request accepts, with their qualities. Their other parameters are disregarded, because
 * scrapers name versions and options that no answer has.
 */
record Accepted(Map<String, Float> qualities) {

    static Accepted by(final HttpRequest request) {
        final Map<String, Float> qualities = new HashMap<>();
        request.getHeaders().forEach(header -> {
            if (header instanceof Accept accept) {
                accept.getMediaRanges()
                        .forEach(range -> qualities.merge(
                                range.toString().split(";", 2)[0].toLowerCase(Locale.ROOT), range.qValue(), Math::max));
            }
        });
        return new Accepted(qualities);
    }

    /** Whether it names {@code special}, and likes that no less than {@code usual}, which others get. */
    boolean prefers(final String special, final String usual) {
        final float quality = qualities.getOrDefault(special, 0f);
        return quality > 0 && quality >= qualities.getOrDefault(usual, 0f);
    }
}
