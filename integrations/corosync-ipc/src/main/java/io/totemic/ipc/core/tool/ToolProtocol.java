/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * What a tool and its node say to each other. Numbers are big-endian, texts UTF-8.
 *
 * <pre>
 * request   length u32, then the name of the tool and its arguments, each followed by a NUL
 * answer    exit status u32, length of the output u32, length of the errors u32, output, errors
 * </pre>
 *
 * <p>A tool may be newer or older than the node, so neither structure may change.
 *
 * <p>There is one answer, after which the node closes the connection. It closes it without an answer if the call needs
 * more than that: {@code quorumtool -m}, {@code cmapctl -t}, {@code -T} and {@code -p}, and {@code cmapctl -s KEY bin
 * FILE}. A client that only prints answers must then leave the call to {@code ToolClient}, which also explains that
 * there is no node.
 *
 * <p>After {@link #WATCH} there is any number of answers, until one side closes the connection. The first means that
 * nothing is missed from now on. For example, {@code watch cmapctl -T runtime.members. --json} prints a line of JSON
 * for each change of a member.
 */
public final class ToolProtocol {

    /** The tool that is {@code corosync-quorumtool}. */
    public static final String QUORUMTOOL = "quorumtool";

    /** The tool that is {@code corosync-cfgtool}. */
    public static final String CFGTOOL = "cfgtool";

    /** The tool that is {@code corosync-cmapctl}. */
    public static final String CMAPCTL = "cmapctl";

    /** The tool that is {@code corosync-cpgtool}. */
    public static final String CPGTOOL = "cpgtool";

    /** Before the name of a tool: requests a stream of answers, each as soon as there is something to print. */
    public static final String WATCH = "watch";

    /** Type of a key that {@code cmapctl -s} sets to bytes, given as hexadecimal digits. */
    public static final String HEXADECIMAL = "hex";

    /** Length of the header of a request. */
    public static final int REQUEST_HEADER_BYTES = Integer.BYTES;

    /** Maximum length of a request without its header. */
    public static final int REQUEST_MAX_BYTES = 64 * 1024;

    /** Length of the header of an answer. */
    public static final int ANSWER_HEADER_BYTES = 3 * Integer.BYTES;

    /** Only root can create this directory, or give it to another user. */
    public static final String RUN_DIRECTORY = "/run/totemic";

    private ToolProtocol() {}

    /** Like {@link #socket}, for a node that may write to {@link #RUN_DIRECTORY}. Tools look here first. */
    public static String runSocket(final String prefix, final String namespace) {
        return RUN_DIRECTORY + "/tools-" + prefix + numberOf(namespace);
    }

    private static String numberOf(final String namespace) {
        return namespace.substring(namespace.indexOf('[') + 1, namespace.length() - 1);
    }

    /**
     * Path of the socket of an unprivileged node. Any user can take this name, so a tool must check its owner. As with
     * Corosync's sockets, there is one for each network namespace.
     *
     * @param prefix part of the name that tests change; otherwise empty
     * @param namespace the namespace of the process, as the link {@code /proc/self/ns/net} names it
     */
    public static String socket(final String prefix, final String namespace) {
        return "/dev/shm/totemic.tools-" + prefix + numberOf(namespace);
    }

    /** The request of a tool. */
    public static byte[] request(final String tool, final List<String> arguments) {
        final StringBuilder text = new StringBuilder(tool).append('\0');
        arguments.forEach(argument -> text.append(argument).append('\0'));
        final byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(REQUEST_HEADER_BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /** Name and arguments in a request without its header; empty if the last one is not complete. */
    public static List<String> arguments(final byte[] request) {
        final List<String> arguments = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < request.length; at++) {
            if (request[at] == 0) {
                arguments.add(new String(request, from, at - from, StandardCharsets.UTF_8));
                from = at + 1;
            }
        }
        return from == request.length ? arguments : List.of();
    }

    /** An answer in bytes. */
    public static byte[] toBytes(final ToolAnswer answer) {
        final byte[] output = answer.output().getBytes(StandardCharsets.UTF_8);
        final byte[] errors = answer.errors().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(ANSWER_HEADER_BYTES + output.length + errors.length)
                .putInt(answer.status())
                .putInt(output.length)
                .putInt(errors.length)
                .put(output)
                .put(errors)
                .array();
    }

    /** Length of the whole answer with this header; 0 if it is not one. */
    public static int answerBytes(final byte[] header) {
        if (header.length < ANSWER_HEADER_BYTES) {
            return 0;
        }
        final ByteBuffer lengths = ByteBuffer.wrap(header, Integer.BYTES, 2 * Integer.BYTES);
        final int outputBytes = lengths.getInt();
        final int errorBytes = lengths.getInt();
        final long bytes = (long) ANSWER_HEADER_BYTES + outputBytes + errorBytes;
        return outputBytes < 0 || errorBytes < 0 || bytes > Integer.MAX_VALUE ? 0 : (int) bytes;
    }

    /** The answer in these bytes; null if they are not one complete answer. */
    public static ToolAnswer answer(final byte[] bytes) {
        if (bytes.length == 0 || answerBytes(bytes) != bytes.length) {
            return null;
        }
        final ByteBuffer header = ByteBuffer.wrap(bytes);
        final int status = header.getInt();
        final int outputBytes = header.getInt();
        final int errorBytes = header.getInt();
        return new ToolAnswer(
                new String(bytes, ANSWER_HEADER_BYTES, outputBytes, StandardCharsets.UTF_8),
                new String(bytes, ANSWER_HEADER_BYTES + outputBytes, errorBytes, StandardCharsets.UTF_8),
                status);
    }
}
