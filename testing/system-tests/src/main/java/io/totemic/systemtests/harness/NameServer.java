/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A DNS server for one service on loopback: SRV records for its name, and A or AAAA records for that and its hosts.
 * Answers over UDP, with some ten hosts at most.
 *
 * <p>Source: RFC 1035, 4; RFC 2782.
 */
public final class NameServer implements AutoCloseable {

    private static final int A = 1;
    private static final int AAAA = 28;
    private static final int SRV = 33;
    private static final int LONGEST_BYTES = 512;
    private static final int HEADER_BYTES = 12;
    private static final short ANSWER = (short) 0x8580;
    private static final short NO_SUCH_NAME = (short) 0x8583;

    /** The name of the question, which begins after the header. */
    private static final short SAME_NAME = (short) 0xC00C;

    private final String service;
    private final Map<String, String> addresses = new ConcurrentSkipListMap<>();
    private final DatagramSocket socket;

    /** Starts the server on a free port of {@code host}. */
    public NameServer(final String host, final String service) throws IOException {
        this.service = service;
        socket = new DatagramSocket(0, InetAddress.getByName(host));
        final Thread thread = new Thread(this::serve, "name-server");
        thread.setDaemon(true);
        thread.start();
    }

    /** Its address and port. */
    public String address() {
        return socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort();
    }

    /** Lists a host, such as {@code node-0}, with an IPv4 or IPv6 address. */
    public void add(final String host, final String address) {
        addresses.put(host + "." + service, address);
    }

    /** No longer lists a host. */
    public void remove(final String host) {
        addresses.remove(host + "." + service);
    }

    @Override
    public void close() {
        socket.close();
    }

    private void serve() {
        final byte[] received = new byte[LONGEST_BYTES];
        while (!socket.isClosed()) {
            try {
                final DatagramPacket packet = new DatagramPacket(received, received.length);
                socket.receive(packet);
                final byte[] answer = answer(ByteBuffer.wrap(received, 0, packet.getLength()));
                socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
            } catch (final SocketException closed) {
                return;
            } catch (final BufferUnderflowException | IOException notAQuestion) {
                // Whoever asked will ask again.
            }
        }
    }

    private byte[] answer(final ByteBuffer question) throws IOException {
        final short id = question.getShort();
        question.position(HEADER_BYTES);
        final List<String> labels = new ArrayList<>();
        for (int length = question.get(); length > 0; length = question.get()) {
            final byte[] label = new byte[length];
            question.get(label);
            labels.add(new String(label, StandardCharsets.US_ASCII));
        }
        final String name = String.join(".", labels).toLowerCase(Locale.ROOT);
        final int type = question.getShort();
        final byte[] asked = new byte[question.position() + Short.BYTES - HEADER_BYTES];
        question.position(HEADER_BYTES).get(asked);

        final List<byte[]> records = new ArrayList<>();
        if (type == SRV && name.equals(service)) {
            addresses.keySet().forEach(host -> records.add(service(host)));
        } else if (type == A || type == AAAA) {
            for (final Map.Entry<String, String> host : addresses.entrySet()) {
                if ((name.equals(service) || name.equals(host.getKey()))
                        && host.getValue().contains(":") == (type == AAAA)) {
                    records.add(InetAddress.getByName(host.getValue()).getAddress());
                }
            }
        }
        final ByteBuffer answer = ByteBuffer.allocate(LONGEST_BYTES);
        answer.putShort(id)
                .putShort(records.isEmpty() ? NO_SUCH_NAME : ANSWER)
                .putShort((short) 1)
                .putShort((short) records.size())
                .putInt(0)
                .put(asked);
        for (final byte[] data : records) {
            // Class IN, not to be kept.
            answer.putShort(SAME_NAME)
                    .putShort((short) type)
                    .putShort((short) 1)
                    .putInt(0);
            answer.putShort((short) data.length).put(data);
        }
        final byte[] bytes = new byte[answer.position()];
        answer.flip().get(bytes);
        return bytes;
    }

    /** Priority, weight and port, which are 0, and the host. */
    private static byte[] service(final String host) {
        final ByteBuffer data = ByteBuffer.allocate(LONGEST_BYTES);
        data.putShort((short) 0).putShort((short) 0).putShort((short) 0);
        for (final String label : host.split("\\.", -1)) {
            data.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        data.put((byte) 0);
        final byte[] bytes = new byte[data.position()];
        data.flip().get(bytes);
        return bytes;
    }
}
