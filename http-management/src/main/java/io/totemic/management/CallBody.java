/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.clientprotocol.Limits;
import io.totemic.management.server.CallHandler;
import io.totemic.memory.ClientBudget;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.util.ByteString;

/** The body of a call. It takes room as its bytes arrive, whatever its framing has announced. */
final class CallBody {
    /** A body takes up to so many times its length while it is converted. */
    static final int COPIES = 4;

    /** Before that, it is in one buffer that doubles when it is full. */
    private static final int COPIES_WHILE_ARRIVING = 2;

    /** What became of a body. */
    sealed interface Outcome {}

    /** The account has {@link #COPIES} times its length. */
    @SuppressWarnings("ArrayRecordComponent") // it is read once, and never compared
    record Whole(byte[] bytes) implements Outcome {}

    record Refused(HttpResponse response) implements Outcome {}

    private final ClientBudget budget;
    private final ClientBudget.Account account;
    private final long mostBytes;
    private long length;

    /** Null once the body is refused. The rest is still read, because many clients listen only when they have sent. */
    private ByteArrayOutputStream kept = new ByteArrayOutputStream();

    CallBody(final ClientBudget budget, final ClientBudget.Account account) {
        this.budget = budget;
        this.account = account;
        mostBytes = Math.min(Limits.BODY_BYTES_MAX, budget.mostBytes(ClientBudget.Use.HTTP) / COPIES);
    }

    /** The refusal of a body that announces too many bytes. */
    Optional<HttpResponse> refusalOf(final long announcedBytes) {
        return announcedBytes > mostBytes ? Optional.of(tooLarge()) : Optional.empty();
    }

    void add(final ByteString more) {
        length += more.size();
        if (kept != null && length <= mostBytes && account.tryTake((long) COPIES_WHILE_ARRIVING * more.size())) {
            kept.writeBytes(more.toArrayUnsafe());
        } else {
            kept = null;
            account.close();
        }
    }

    /** {@code failure} is null if the body has come to its end. */
    Outcome outcome(final Throwable failure) {
        final ByteArrayOutputStream whole = kept;
        kept = null;
        if (failure != null) {
            return new Refused(refusalAfter(failure).addHeader(Connection.create("close")));
        }
        if (length > mostBytes) {
            return new Refused(tooLarge());
        }
        if (whole == null || !account.tryTake((COPIES - COPIES_WHILE_ARRIVING) * length)) {
            return new Refused(noRoom());
        }
        return new Whole(whole.toByteArray());
    }

    private HttpResponse refusalAfter(final Throwable failure) {
        if (length > mostBytes) {
            return tooLarge();
        }
        return failure instanceof TimeoutException
                ? JsonAnswers.error(
                        StatusCodes.REQUEST_TIMEOUT,
                        "the body must arrive within " + CallHandler.BODY_WITHIN.toSeconds() + " s")
                : JsonAnswers.error(StatusCodes.BAD_REQUEST, "the body is incomplete or damaged");
    }

    private HttpResponse tooLarge() {
        return JsonAnswers.error(StatusCodes.CONTENT_TOO_LARGE, "the body must have at most " + mostBytes + " bytes");
    }

    private HttpResponse noRoom() {
        budget.onRefused("the call of a client");
        return JsonAnswers.error(StatusCodes.TOO_MANY_REQUESTS, ClientBudget.refusalOf("this call"));
    }
}
