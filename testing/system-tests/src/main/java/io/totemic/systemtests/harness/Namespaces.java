/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Network namespaces, one for each node, and one with the switches that join them; no packet leaves them. Needs root
 * and {@code ip} of iproute2. Closing it removes them.
 */
public final class Namespaces implements Hosts {

    private static final int SWITCHES = 2;
    private static final int ETHERNET_MTU_BYTES = 1500;

    /** A way in which the cable of a node fails. */
    public enum Cut {
        /** The switch drops everything, and nobody is told. */
        SILENT,
        /** The switch drops what goes to the node. */
        ONE_WAY,
        /** The cable is pulled. */
        CARRIER,
        /** The interface is set down, so that sends fail. */
        INTERFACE
    }

    private final String name;
    private final int nodes;
    private final FileChannel lock;
    private final Thread atExit = new Thread(this::remove, "remove-namespaces");
    private int links = 1;
    private NodeProcess ownSwitch;
    private Path delayProgram;

    /** With so many nodes, all connected, over links of Ethernet's usual MTU. */
    public Namespaces(final String name, final int nodes) {
        this(name, nodes, ETHERNET_MTU_BYTES);
    }

    /** With so many nodes, all connected, over links of this MTU in bytes. */
    public Namespaces(final String name, final int nodes, final int mtuBytes) {
        this.name = name;
        this.nodes = nodes;
        lock = lock(Path.of(System.getProperty("java.io.tmpdir"), name + ".lock"));
        remove();
        Runtime.getRuntime().addShutdownHook(atExit);
        require("ip netns add " + name + "-sw");
        // A switch looks at no IP header; that of Linux would join fragments and cut them again.
        for (final String table : List.of("iptables", "ip6tables")) {
            status("ip netns exec %s-sw sysctl -qw net.bridge.bridge-nf-call-%s=0", name, table);
        }
        for (int each = 0; each < SWITCHES; each++) {
            // Without snooping multicast reaches all, as there is no querier here.
            inSwitch("link add br%d mtu %d type bridge stp_state 0 forward_delay 0 mcast_snooping 0", each, mtuBytes);
            inSwitch("link set br%d up", each);
        }
        for (int node = 1; node <= nodes; node++) {
            final String space = space(node);
            require("ip netns add " + space);
            inSwitch("link add p%d mtu %d type veth peer name eth0 mtu %d netns %s", node, mtuBytes, mtuBytes, space);
            run(node, "ip addr add " + address(node) + "/24 dev eth0");
            run(node, "ip link set lo up");
            run(node, "ip link set eth0 up");
            inSwitch("link set p%d up", node);
        }
        heal();
    }

    /** Two processes with namespaces of the same names would remove each other's. */
    private static FileChannel lock(final Path file) {
        try {
            final FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            ScenarioFailure.unless(channel.tryLock() != null, "another process holds " + file);
            return channel;
        } catch (final IOException failure) {
            throw new UncheckedIOException(file + " cannot be locked", failure);
        }
    }

    /** Whether there can be any here. */
    public static boolean arePossible() {
        return "root".equals(System.getProperty("user.name")) && status("ip netns list") == 0;
    }

    /** Refuses to go on where there can be none. */
    public static void requirePossible() {
        ScenarioFailure.unless(arePossible(), "network namespaces need root, and the command ip of iproute2");
    }

    /** Namespaces if there can be any, else the loopback interface. */
    public static Hosts orLoopback(final String name, final int nodes) {
        return arePossible() ? new Namespaces(name, nodes) : LOOPBACK;
    }

    @Override
    public String address(final int node) {
        return addressOn(0, node);
    }

    @Override
    public int links() {
        return links;
    }

    @Override
    public String addressOn(final int link, final int node) {
        return "10.97." + link + "." + node;
    }

    /** Joins all nodes by another network, of Ethernet's usual MTU. */
    public Namespaces withNetwork() {
        return withNetwork(ETHERNET_MTU_BYTES);
    }

    /** The same with this MTU. */
    public Namespaces withNetwork(final int mtuBytes) {
        final int link = links++;
        inSwitch(
                "link add %s mtu %d up type bridge stp_state 0 forward_delay 0 mcast_snooping 0",
                bridge(link), mtuBytes);
        for (int node = 1; node <= nodes; node++) {
            addInterface(link, node, mtuBytes);
        }
        return this;
    }

    private void addInterface(final int link, final int node, final int mtuBytes) {
        inSwitch(
                "link add %s mtu %d type veth peer name eth%d mtu %d netns %s",
                port(link, node), mtuBytes, link, mtuBytes, space(node));
        run(node, "ip addr add " + addressOn(link, node) + "/24 dev eth" + link);
        run(node, "ip link set eth" + link + " up");
        inSwitch("link set %s master %s up", port(link, node), bridge(link));
    }

    /** Deletes an interface of a node, and after a pause creates one with the same name and IPv4 address. */
    public void createAgain(final int link, final int node, final Duration pause) throws InterruptedException {
        run(node, "ip link delete eth" + link);
        Thread.sleep(pause.toMillis());
        addInterface(link, node, ETHERNET_MTU_BYTES);
    }

    /** Cuts a node off one network, or ends that. */
    public void setCut(final int link, final int node, final Cut cut, final boolean isCut) {
        final String port = port(link, node);
        switch (cut) {
            case SILENT -> inSwitch("link set %s %s", port, isCut ? "nomaster" : "master " + bridge(link));
            case ONE_WAY -> setQueue(port, "pfifo limit " + (isCut ? 0 : 10_000));
            case CARRIER -> inSwitch("link set %s %s", port, isCut ? "down" : "up");
            case INTERFACE -> run(node, "ip link set eth" + link + (isCut ? " down" : " up"));
        }
    }

    /** Gives the switch port of a node this queueing discipline of tc. */
    public void setQueue(final int node, final String discipline) {
        setQueue(port(0, node), discipline);
    }

    /** The share of its packets that the present queue of a node's switch port has dropped, in percent. */
    public double droppedPercent(final int node) throws InterruptedException {
        final String text = Commands.run(
                        List.of("tc", "-s", "-n", name + "-sw", "qdisc", "show", "dev", port(0, node)), Path.of("."))
                .text();
        final Matcher counts = Pattern.compile("(\\d+) pkt \\(dropped (\\d+)").matcher(text);
        ScenarioFailure.unless(counts.find(), "tc shows no counts: " + text);
        final double dropped = Long.parseLong(counts.group(2));
        return 100 * dropped / Math.max(1, dropped + Long.parseLong(counts.group(1)));
    }

    private void setQueue(final String port, final String discipline) {
        require("tc -n " + name + "-sw qdisc replace dev " + port + " root " + discipline);
    }

    /** Lets the switch drop all that two nodes send to each other, or ends that. */
    public void setApart(final int node, final int other, final boolean isApart) {
        for (final int each : List.of(node, other)) {
            inSwitch("link set p%d type bridge_slave isolated %s", each, isApart ? "on" : "off");
        }
    }

    private static String bridge(final int link) {
        return link == 0 ? "br0" : "net" + link;
    }

    private static String port(final int link, final int node) {
        return (link == 0 ? "" : bridge(link)) + "p" + node;
    }

    @Override
    public List<String> in(final int node) {
        return List.of("ip", "netns", "exec", space(node));
    }

    /** Runs a command where the node is; it must succeed. */
    public void run(final int node, final String command) {
        require("ip netns exec " + space(node) + " " + command);
    }

    /**
     * Lets the switch drop what is longer than this on its way to the node and from it. Nobody is notified: interfaces
     * keep their MTU. Nodes hand single packets to their links from here on, since segments that travel together would
     * pass whatever their length.
     */
    public void narrowPath(final int node, final int mtuBytes) {
        for (int each = 1; each <= nodes; each++) {
            run(each, "ip link set eth0 gso_max_segs 1");
        }
        inSwitch("link set p%d mtu %d", node, mtuBytes);
    }

    /**
     * Leaves the forwarding to a program, which gets the names of the ports as further arguments, and reports READY.
     * Nodes hand single packets to their links from here on.
     */
    public void replaceSwitch(final List<String> program, final Path directory) throws InterruptedException {
        final List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", name + "-sw"));
        command.addAll(program);
        for (int node = 1; node <= nodes; node++) {
            run(node, "ip link set eth0 gso_max_segs 1");
            setCut(0, node, Cut.SILENT, true);
            command.add(port(0, node));
        }
        ownSwitch = new NodeProcess(0, command, directory);
        ownSwitch.await("READY", 0);
    }

    /**
     * Delays each packet to and from a node on the first network, until {@link #endDelay}. Needs gcc. Nodes hand single
     * packets to their links from here on.
     */
    public void beginDelay(final int node, final Duration oneWay, final Path directory)
            throws IOException, InterruptedException {
        if (delayProgram == null) {
            delayProgram = CProgram.compile(Namespaces.class, "delay-switch", directory);
            for (int each = 1; each <= nodes; each++) {
                run(each, "ip link set eth0 gso_max_segs 1");
            }
            inSwitch("link add late-in type veth peer name late-out");
            inSwitch("link set late-in up");
            inSwitch("link set late-out master br0 up");
        }
        ownSwitch = new NodeProcess(
                0,
                List.of(
                        "ip",
                        "netns",
                        "exec",
                        name + "-sw",
                        delayProgram.toString(),
                        String.valueOf(oneWay.toNanos() / 1000),
                        port(0, node),
                        "late-in"),
                directory);
        setCut(0, node, Cut.SILENT, true);
        ownSwitch.await("READY", 0);
    }

    /** Connects the node directly again. Packets that are under way are lost. */
    public void endDelay(final int node) throws InterruptedException {
        ScenarioFailure.unless(ownSwitch.isAlive(), "the delay has ended too early" + ownSwitch.lastOutput());
        ownSwitch.kill();
        ownSwitch = null;
        // The bridge would go on sending to the port at which it has last seen the node.
        inSwitch("link set late-out nomaster");
        inSwitch("link set late-out master br0");
        setCut(0, node, Cut.SILENT, false);
    }

    /** Lets a node drop the packets that reach it and fit this match of iptables, or ends that. */
    public void setDropping(final int node, final String match, final boolean isDropping) {
        run(node, "iptables " + (isDropping ? "-A" : "-D") + " INPUT " + match + " -j DROP");
    }

    /** Connects these to the second switch, where they reach only each other. */
    public void cutOff(final List<Integer> others) {
        others.forEach(node -> connect(node, 1));
    }

    /** Connects all to the first switch. */
    public void heal() {
        for (int node = 1; node <= nodes; node++) {
            connect(node, 0);
        }
    }

    private void connect(final int node, final int to) {
        inSwitch("link set p%d master br%d", node, to);
    }

    private void inSwitch(final String format, final Object... arguments) {
        require("ip -n " + name + "-sw " + String.format(Locale.ROOT, format, arguments));
    }

    private String space(final int node) {
        return name + "-n" + node;
    }

    private void remove() {
        final List<String> spaces = new ArrayList<>(List.of(name + "-sw"));
        for (int node = 1; node <= nodes; node++) {
            spaces.add(space(node));
        }
        spaces.forEach(space -> status("ip netns del " + space));
    }

    private static void require(final String command) {
        ScenarioFailure.unless(status("%s", command) == 0, command + " failed");
    }

    private static int status(final String format, final Object... arguments) {
        try {
            return Commands.status(
                    List.of(String.format(Locale.ROOT, format, arguments).split(" ")));
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    @Override
    public void close() {
        if (ownSwitch != null) {
            ownSwitch.beginToKill();
        }
        remove();
        try {
            lock.close();
        } catch (final IOException failure) {
            throw new UncheckedIOException("the lock of " + name + " cannot be released", failure);
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
