/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /}: a page that shows the ring. It is made of files in the jar and needs nothing from elsewhere.
 * {@code GET /openapi.json} describes all routes.
 */
final class PageRoutes extends AllDirectives {

    private static final String FOLDER = "io/totemic/management/page";
    private static final Pattern FILE = Pattern.compile("[a-z]+[.][a-z]+");

    /** The page may load nothing from other hosts, run no script of a text, and be shown in no frame. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    Route routes() {
        return respondWithHeaders(
                List.of(
                        RawHeader.create("Content-Security-Policy", POLICY),
                        RawHeader.create("Referrer-Policy", "no-referrer"),
                        RawHeader.create("Cache-Control", "no-cache")),
                () -> get(() -> concat(
                        // Below a prefix, the relative links of the page need the slash.
                        pathEnd(() -> extractUri(uri -> redirect(Uri.create(uri.path() + "/"), StatusCodes.FOUND))),
                        pathSingleSlash(() -> resource(FOLDER + "/index.html")),
                        path("openapi.json", () -> resource("io/totemic/management/openapi.json")),
                        path(
                                PathMatchers.segment("page").slash(PathMatchers.segment(FILE)),
                                file -> resource(FOLDER + "/" + file)))));
    }

    /** Pekko's own directive looks for the entry in the outer jar, and fails inside a jar of Spring Boot. */
    private Route resource(final String name) {
        try (InputStream in = PageRoutes.class.getResourceAsStream("/" + name)) {
            return in == null
                    ? reject()
                    : complete(HttpEntities.create(defaultContentTypeResolver().resolve(name), in.readAllBytes()));
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
