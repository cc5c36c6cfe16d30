/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * A DNS server for one service on loopback: SRV records for its name, and A or AAAA records for that and its hosts.
 * Answers over UDP, with some ten hosts at most.
 *
 * <p>Source: RFC 1035, 4; RFC 2782.
 */
public final class NameServer implements AutoCloseable {

    private static final int LONGEST_BYTES = 512;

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
                final byte[] answer = answer(new Message(Arrays.copyOf(received, packet.getLength())))
                        .toWire();
                socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
            } catch (final SocketException closed) {
                return;
            } catch (final IOException notAQuestion) {
                // Whoever asked will ask again.
            }
        }
    }

    private Message answer(final Message query) throws IOException {
        final Name name = query.getQuestion().getName();
        final int type = query.getQuestion().getType();
        final boolean isService = name.equals(Name.fromString(service, Name.root));
        final Message answer = new Message(query.getHeader().getID());
        List.of(Flags.QR, Flags.AA, Flags.RD, Flags.RA).forEach(answer.getHeader()::setFlag);
        answer.addRecord(query.getQuestion(), Section.QUESTION);
        for (final Map.Entry<String, String> listed : addresses.entrySet()) {
            final Name host = Name.fromString(listed.getKey(), Name.root);
            final InetAddress address = InetAddress.getByName(listed.getValue());
            if (isService && type == Type.SRV) {
                answer.addRecord(new SRVRecord(name, DClass.IN, 0, 0, 0, 0, host), Section.ANSWER);
            } else if ((isService || name.equals(host))
                    && type == (address instanceof Inet6Address ? Type.AAAA : Type.A)) {
                answer.addRecord(
                        type == Type.A
                                ? new ARecord(name, DClass.IN, 0, address)
                                : new AAAARecord(name, DClass.IN, 0, address),
                        Section.ANSWER);
            }
        }
        answer.getHeader().setRcode(answer.getSection(Section.ANSWER).isEmpty() ? Rcode.NXDOMAIN : Rcode.NOERROR);
        return answer;
    }
}
