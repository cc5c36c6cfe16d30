/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpProtocols;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.SslSessionInfo;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.http.scaladsl.model.Uri;
import org.apache.pekko.http.scaladsl.model.headers.Host;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.parboiled2.ParserInput;
import shaded.totemic.netty.handler.codec.http.HttpHeaderNames;
import shaded.totemic.netty.handler.codec.http.HttpHeaders;
import shaded.totemic.netty.handler.codec.http.HttpUtil;
import shaded.totemic.netty.handler.codec.http.HttpVersion;

/** Turns the heads that Netty has read on one connection into the requests that Pekko's routes take. */
final class PekkoRequests {
    /** A request that is HTTP, but that no route could be asked with. */
    static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        final transient StatusCode status;

        private RefusedException(final StatusCode status, final String sentence) {
            super(sentence, null, false, false);
            this.status = status;
        }
    }

    /** What a request without headers is made of. */
    private record Line(String method, String target, HttpVersion version, List<String> hosts) {}

    private final ServerSettings settings;
    private final InetSocketAddress client;

    /** The last request without its headers. Parsing its target is the dearest part, and that seldom changes. */
    private HttpRequest blank;

    private Line line;

    PekkoRequests(final ServerSettings settings, final InetSocketAddress client) {
        this.settings = settings;
        this.client = client;
    }

    /** The request without headers and body. Part of the loop. */
    HttpRequest blankOf(final shaded.totemic.netty.handler.codec.http.HttpRequest head, final Optional<SSLSession> tls)
            throws RefusedException {
        final HttpHeaders headers = head.headers();
        if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
                && !String.join(",", headers.getAll(HttpHeaderNames.TRANSFER_ENCODING))
                        .equalsIgnoreCase("chunked")) {
            throw new RefusedException(StatusCodes.NOT_IMPLEMENTED, "the only transfer encoding is chunked");
        }
        if (headers.contains(HttpHeaderNames.EXPECT)
                && !headers.contains(HttpHeaderNames.EXPECT, "100-continue", true)) {
            throw new RefusedException(StatusCodes.EXPECTATION_FAILED, "only 100-continue can be expected");
        }
        final Line next = new Line(
                head.method().name(), head.uri(), head.protocolVersion(), headers.getAll(HttpHeaderNames.HOST));
        if (!next.equals(line)) {
            final HttpRequest request = parse(next, tls.isPresent())
                    .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(client));
            blank = tls.map(session -> request.addAttribute(AttributeKeys.sslSession, SslSessionInfo.create(session)))
                    .orElse(request);
            line = next;
        }
        return blank;
    }

    private HttpRequest parse(final Line next, final boolean isSecure) throws RefusedException {
        final boolean isOld = next.version.equals(HttpVersion.HTTP_1_0);
        if (!isOld && !next.version.equals(HttpVersion.HTTP_1_1)) {
            throw new RefusedException(StatusCodes.get(505), "this server speaks HTTP/1.1");
        }
        final HttpMethod method = HttpMethods.lookup(next.method)
                .orElseThrow(() -> new RefusedException(StatusCodes.NOT_IMPLEMENTED, "there is no such method"));
        // The health check of haproxy speaks HTTP/1.0, which needs no Host.
        final List<String> hosts = isOld && next.hosts.isEmpty() ? List.of("localhost") : next.hosts;
        if (hosts.size() != 1 || !(headerOf("Host", hosts.getFirst()) instanceof Host host)) {
            throw new RefusedException(StatusCodes.BAD_REQUEST, "the request must have one valid header Host");
        }
        try {
            final Uri target = Uri.parseHttpRequestTarget(
                    ParserInput.apply(next.target),
                    StandardCharsets.UTF_8,
                    settings.parserSettings().uriParsingMode());
            final Host named = host.isEmpty() ? Host.apply("localhost") : host;
            final HttpRequest request = HttpRequest.create()
                    // Probes send HEAD, and get the head of the response to GET.
                    .withMethod(method.equals(HttpMethods.HEAD) ? HttpMethods.GET : method)
                    .withProtocol(isOld ? HttpProtocols.HTTP_1_0 : HttpProtocols.HTTP_1_1);
            return ((org.apache.pekko.http.scaladsl.model.HttpRequest) request)
                    .withUri(target)
                    .withEffectiveUri(isSecure, named);
        } catch (final IllegalUriException wrong) {
            throw new RefusedException(StatusCodes.BAD_REQUEST, wrong.info().summary());
        } catch (final IllegalArgumentException wrong) {
            throw new RefusedException(StatusCodes.BAD_REQUEST, "the target of the request is not valid");
        }
    }

    /** With only these headers, as text. That is all a call needs, and takes far less time. */
    static HttpRequest withRawHeaders(final HttpRequest blank, final HttpHeaders headers, final List<String> names) {
        HttpRequest request = blank;
        for (final String name : names) {
            final String value = headers.get(name);
            request = value == null ? request : request.addHeader(RawHeader.create(name, value));
        }
        return request;
    }

    /** With all headers and the body. Safe from any thread. */
    HttpRequest whole(
            final HttpRequest blank,
            final shaded.totemic.netty.handler.codec.http.HttpRequest head,
            final Source<ByteString, ?> body) {
        final List<HttpHeader> headers = new ArrayList<>();
        ContentType type = null;
        for (final Map.Entry<String, String> field : head.headers()) {
            final HttpHeader header = headerOf(field.getKey(), field.getValue());
            if (header instanceof org.apache.pekko.http.javadsl.model.headers.ContentType given) {
                type = given.contentType();
            } else if (header.isNot("content-length") && header.isNot("transfer-encoding")) {
                headers.add(header);
            }
        }
        final long length = lengthOf(head);
        if (length == 0) {
            return blank.addHeaders(headers)
                    .withEntity(type == null ? ContentTypes.NO_CONTENT_TYPE : type, ByteString.emptyByteString());
        }
        final ContentType known = type == null ? ContentTypes.APPLICATION_OCTET_STREAM : type;
        final RequestEntity entity =
                length < 0 ? HttpEntities.createChunked(known, body) : HttpEntities.create(known, length, body);
        return blank.addHeaders(headers).withEntity((RequestEntity)
                entity.withSizeLimit(settings.parserSettings().maxContentLength()));
    }

    /** Negative for a body in chunks. */
    static long lengthOf(final shaded.totemic.netty.handler.codec.http.HttpRequest head) {
        return HttpUtil.isTransferEncodingChunked(head) ? -1 : HttpUtil.getContentLength(head, 0L);
    }

    /** A value that Pekko does not understand stays text. */
    private static HttpHeader headerOf(final String name, final String value) {
        try {
            return HttpHeader.parse(name, value);
        } catch (final IllegalArgumentException illegal) {
            return RawHeader.create(name, value);
        }
    }
}
