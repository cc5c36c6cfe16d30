/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.annotation.InternalApi;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;

/** Answers what is not HTTP with problem details, and keeps it out of the log. Created by Pekko HTTP. */
@InternalApi
public final class MalformedRequests extends ParsingErrorHandler {

    @Override
    public HttpResponse handle(
            final StatusCode status, final ErrorInfo error, final LoggingAdapter log, final ServerSettings settings) {
        return JsonAnswers.error(status, error.summary());
    }
}
