/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.junit.jupiter.api.Test;

final class SendBuffersTest {

    @Test
    void shouldShrinkOnlyTheBufferOfAListener() throws IOException {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, server.getLocalPort());
                Socket served = server.accept()) {
            final SendBuffers buffers = new SendBuffers();
            buffers.afterConnect(served);
            final int ofKernel = served.getSendBufferSize();
            final HttpRequest request = HttpRequest.GET("/")
                    .addAttribute(
                            AttributeKeys.remoteAddress,
                            RemoteAddress.create(new InetSocketAddress(loopback, client.getLocalPort())));

            buffers.adaptTo(request, HttpResponse.create().withEntity(new byte[1]));
            assertThat(served.getSendBufferSize()).isEqualTo(ofKernel);
            buffers.adaptTo(
                    request,
                    HttpResponse.create().withEntity(MediaTypes.TEXT_EVENT_STREAM.toContentType(), new byte[1]));
            assertThat(served.getSendBufferSize()).isEqualTo(16 * 1024);
        }
    }
}
