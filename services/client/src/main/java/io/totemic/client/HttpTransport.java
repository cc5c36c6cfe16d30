/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.calls.DaemonThreads;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Limits;
import io.totemic.client.wire.RealTimeTransport;
import io.totemic.client.wire.WireJson;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The real network of a client: the HTTP client of the JDK.  */
final class HttpTransport extends RealTimeTransport {
    private static final int TOO_MANY_REQUESTS = 429;

    /** A body that is sent at most once, whatever the JDK is told to repeat. */
    private record Body(HttpRequest.BodyPublisher bytes, AtomicBoolean isTaken) implements HttpRequest.BodyPublisher {
        @Override
        public long contentLength() {
            return bytes.contentLength();
        }

        @Override
        public void subscribe(final Flow.Subscriber<? super ByteBuffer> subscriber) {
            (isTaken.getAndSet(true) ? HttpRequest.BodyPublishers.noBody() : bytes).subscribe(subscriber);
        }
    }

    private final List<String> servers;
    private final List<URI> batches;
    private final Supplier<String> token;

    /** One thread for each batch under way. With two cores, {@code sendAsync} would start one for each response. */
    private final ExecutorService senders = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_S,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DaemonThreads("totemic-client-sender"));

    /** Null once this is closed: Java 17 closes the connections of a client only when it collects that. */
    private volatile HttpClient http;

    HttpTransport(final List<URI> urls, final Supplier<String> token, final Optional<SSLContext> tls) {
        this.token = token;
        servers = urls.stream().map(URI::toString).toList();
        batches = urls.stream()
                .map(url -> URI.create(url + "/client/batch?raw=true"))
                .toList();

        final HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run);
        tls.ifPresent(builder::sslContext);
        http = builder.build();
        // Jackson takes long to start, which must not count against the first server.
        WireJson.encodeCalls(List.of(new Call.OpenSession()));
    }

    @Override
    public List<String> servers() {
        return servers;
    }

    @Override
    public Runnable send(final int server, final List<Call> calls, final Consumer<Response> onResponse) {
        final Future<?> sending = senders.submit(() -> onResponse.accept(exchange(server, calls)));
        return () -> sending.cancel(true);
    }

    private Response exchange(final int server, final List<Call> calls) {
        final HttpClient client = http;
        if (client == null) {
            return new Failed(Failure.DENIED, TotemicClient.CLOSED);
        }
        final byte[] json = WireJson.encodeCalls(calls);
        if (json.length > Limits.BODY_BYTES_MAX) {
            return new Failed(
                    Failure.DENIED,
                    "the call has " + json.length + " bytes as JSON, must have at most " + Limits.BODY_BYTES_MAX);
        }
        final Body body = new Body(HttpRequest.BodyPublishers.ofByteArray(json), new AtomicBoolean());
        try {
            final HttpRequest request = HttpRequest.newBuilder(batches.get(server))
                    .header("Authorization", "Bearer " + token.get())
                    .header("Content-Type", "application/json")
                    .POST(body)
                    .build();
            final HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return response.statusCode() == HttpURLConnection.HTTP_OK
                    ? new Answered(WireJson.decodeAnswers(response.body(), calls.size()))
                    : refusalOf(response);
        } catch (final IOException | InterruptedException | RuntimeException e) {
            return body.isTaken.getAndSet(true)
                    ? new Failed(Failure.UNKNOWN, "the connection has failed: " + e)
                    : unsent(e);
        }
    }

    private static Failed unsent(final Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return new Failed(
                        Failure.DENIED,
                        "its certificate must have its name, and come from an authority in the CA file of the client: "
                                + cause.getMessage());
            }
            if (cause instanceof UnresolvedAddressException) {
                return new Failed(Failure.UNREACHABLE, "its name cannot be resolved");
            }
        }
        return failure instanceof ConnectException
                ? new Failed(Failure.UNREACHABLE, "it accepts no connection")
                : new Failed(Failure.BUSY, "the connection has failed: " + failure);
    }

    private static Failed refusalOf(final HttpResponse<byte[]> response) {
        final int status = response.statusCode();
        final Optional<String> detail = WireJson.detailOf(response.body());
        final String explanation =
                "HTTP " + status + detail.map(text -> ": " + text).orElse("");
        if (status == HttpURLConnection.HTTP_NOT_FOUND) {
            return new Failed(Failure.DENIED, "HTTP 404: this is no node of Totemic, or its build knows no clients");
        }
        // A proxy may answer with 5xx after it has passed the request on.
        if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            return new Failed(Failure.UNKNOWN, explanation);
        }
        return new Failed(
                status == TOO_MANY_REQUESTS || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT
                        ? Failure.BUSY
                        : Failure.DENIED,
                explanation);
    }

    @Override
    public void close() {
        if (http instanceof AutoCloseable sinceJava21) {
            final var unused = senders.submit(() -> {
                sinceJava21.close();
                return null;
            });
        }
        http = null;
    }
}
