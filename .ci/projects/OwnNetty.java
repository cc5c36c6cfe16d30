/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.Version;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The Netty of the project asks the HTTP server of its node. */
public class OwnNetty {
    private static final int PORT = 7688;

    public static void main(String[] args) throws Exception {
        var loop = new NioEventLoopGroup(1);
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            ManagementServer.serve(node.totemic(), ManagementSettings.at("127.0.0.1", PORT));
            var status = new CompletableFuture<Integer>();
            var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/cluster/members");
            request.headers().set("Host", "localhost");
            new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            channel.pipeline().addLast(new HttpClientCodec(), new Status(status));
                        }
                    })
                    .connect("127.0.0.1", PORT)
                    .sync()
                    .channel()
                    .writeAndFlush(request);
            String versions = Version.identify().values().stream()
                    .map(Version::artifactVersion)
                    .distinct()
                    .toList()
                    .toString();
            System.out.println("Netty " + versions + " got " + status.get(1, TimeUnit.MINUTES));
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    private static final class Status extends SimpleChannelInboundHandler<HttpResponse> {
        private final CompletableFuture<Integer> status;

        Status(CompletableFuture<Integer> status) {
            this.status = status;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpResponse response) {
            status.complete(response.status().code());
        }
    }
}
