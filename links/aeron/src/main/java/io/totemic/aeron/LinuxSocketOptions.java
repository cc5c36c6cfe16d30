/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.DatagramChannel;

/**
 * Linux options of UDP sockets for which Java has no constants; see socket(7), ip(7), ipv6(7) and udp(7).
 *
 * <p>The JDK has an internal method for numeric options. It is called by reflection, which needs
 * {@code --add-opens java.base/sun.nio.ch=ALL-UNNAMED}. Each method returns whether the option was set; it is not
 * without that flag, on another system, or if the kernel refuses.
 */
final class LinuxSocketOptions {

    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int IPPROTO_IP = 0;
    private static final int IP_MTU_DISCOVER = 10;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_MTU_DISCOVER = 23;
    private static final int PMTUDISC_PROBE = 3;
    private static final int LEVEL_UDP = 17;
    private static final int UDP_SEGMENT = 103;
    private static final int UDP_GRO = 104;

    private static final Method DESCRIPTOR = method("sun.nio.ch.SelChImpl", "getFD");
    private static final Method SET_OPTION = method(
            "sun.nio.ch.Net",
            "setIntOption0",
            FileDescriptor.class,
            boolean.class,
            int.class,
            int.class,
            int.class,
            boolean.class);

    private LinuxSocketOptions() {}

    /** Makes the kernel split longer data into datagrams of {@code bytes}; 0 leaves everything whole. */
    static boolean segmentBytes(final DatagramChannel socket, final int bytes) {
        return set(socket, LEVEL_UDP, UDP_SEGMENT, bytes, false);
    }

    /** Lets consecutive datagrams be received joined. */
    static boolean joinSegments(final DatagramChannel socket) {
        return set(socket, LEVEL_UDP, UDP_GRO, 1, false);
    }

    /**
     * Forbids fragmentation and ignores the path MTU that the kernel has learned: datagrams that are too long get lost.
     */
    static boolean neverFragment(final DatagramChannel socket, final boolean isIpv6) {
        return isIpv6
                ? set(socket, IPPROTO_IPV6, IPV6_MTU_DISCOVER, PMTUDISC_PROBE, true)
                : set(socket, IPPROTO_IP, IP_MTU_DISCOVER, PMTUDISC_PROBE, false);
    }

    /** Sets the receive buffer even above {@code net.core.rmem_max}, which requires {@code CAP_NET_ADMIN}. */
    static boolean forceReceiveBufferBytes(final DatagramChannel socket, final int bytes) {
        return set(socket, SOL_SOCKET, SO_RCVBUFFORCE, bytes, false);
    }

    /** Sets any option by its numbers. */
    static boolean set(
            final DatagramChannel socket, final int level, final int option, final int value, final boolean isIpv6) {
        if (DESCRIPTOR == null || SET_OPTION == null) {
            return false;
        }
        try {
            SET_OPTION.invoke(null, DESCRIPTOR.invoke(socket), false, level, option, value, isIpv6);
            return true;
        } catch (final InvocationTargetException refused) {
            if (refused.getCause() instanceof IOException) {
                return false;
            }
            throw new IllegalStateException("option " + option + " of a UDP socket", refused.getCause());
        } catch (final IllegalAccessException notOpen) {
            return false;
        }
    }

    /** Null if the method does not exist or is not accessible. */
    private static Method method(final String type, final String name, final Class<?>... parameters) {
        if (!System.getProperty("os.name", "").startsWith("Linux")) {
            return null;
        }
        try {
            final Method method = Class.forName(type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (final ReflectiveOperationException | RuntimeException notOpen) {
            return null;
        }
    }
}
