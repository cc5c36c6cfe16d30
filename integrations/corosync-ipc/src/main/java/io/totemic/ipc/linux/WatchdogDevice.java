/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.io.IOException;
import java.nio.ByteOrder;

/**
 * A watchdog device of Linux, which resets the host unless it is fed in time. Opening the device arms it.
 * Not thread-safe. Source: the kernel's watchdog API.
 */
public final class WatchdogDevice {
    private static final long GET_SUPPORT = 0x80285700L;
    private static final int SUPPORT_BYTES = 40;
    private static final long SET_TIMEOUT = 0xC0045706L;
    private static final long GET_TIMEOUT = 0x80045707L;
    private static final byte MAGIC_CLOSE = 'V';

    /** WDIOF_MAGICCLOSE, among the options with which the answer to {@link #GET_SUPPORT} begins. */
    private static final int HAS_MAGIC_CLOSE = 0x100;

    /** The requests to a driver, which tests answer themselves. */
    interface Driver {
        boolean control(int descriptor, long request, NativeMemory argument);
    }

    private final Descriptor descriptor;
    private final Driver driver;
    private final NativeMemory argument = new NativeMemory(SUPPORT_BYTES);
    private int options;

    private WatchdogDevice(final Descriptor descriptor, final Driver driver) {
        this.driver = driver;
        this.descriptor = descriptor;
    }

    /**
     * Opens and arms a device.
     *
     * @throws IOException if the device cannot be opened or is no watchdog; nothing is written to it then
     */
    public static WatchdogDevice arm(final String path) throws IOException {
        return arm(path, (number, request, argument) -> LibC.ioctl(number, request, argument.address()) == 0);
    }

    static WatchdogDevice arm(final String path, final Driver driver) throws IOException {
        final int number = LibC.open(path, LibC.O_WRONLY | LibC.O_NONBLOCK | LibC.O_CLOEXEC, 0);
        if (number < 0) {
            throw lastError();
        }
        final WatchdogDevice device = new WatchdogDevice(new Descriptor(number), driver);
        if (!device.control(GET_SUPPORT)) {
            device.descriptor.close();
            throw new IOException("it does not answer as a watchdog does");
        }
        device.options = device.argument.buffer().getInt(0, ByteOrder.nativeOrder());
        return device;
    }

    /**
     * Whether the device stays armed if this process ends without {@link #disarm}. The kernel stops any other device
     * when it is closed, unless its driver was loaded with {@code nowayout}.
     */
    public boolean staysArmedAfterCrash() {
        return (options & HAS_MAGIC_CLOSE) != 0;
    }

    /** Asks for a timeout, and returns the one that the device has; not every device can be set. 0 if unknown. */
    public int setTimeoutSeconds(final int wanted) {
        argument.buffer().putInt(0, wanted, ByteOrder.nativeOrder());
        final boolean isKnown = control(SET_TIMEOUT) || control(GET_TIMEOUT);
        return isKnown ? argument.buffer().getInt(0, ByteOrder.nativeOrder()) : 0;
    }

    /**
     * Starts the timeout anew.
     *
     * @throws IOException if the device refuses it
     */
    public void feed() throws IOException {
        // Every driver takes a write for that, but not every one takes the ioctl.
        if (!write((byte) 0)) {
            throw lastError();
        }
    }

    /** Stops and closes the device. A driver that was loaded with {@code nowayout} ignores this. */
    public void disarm() {
        write(MAGIC_CLOSE);
        descriptor.close();
    }

    private boolean write(final byte value) {
        argument.buffer().putByte(0, value);
        return LibC.write(descriptor.number(), argument.address(), 1) == 1;
    }

    private boolean control(final long request) {
        return driver.control(descriptor.number(), request, argument);
    }

    private static IOException lastError() {
        return new IOException(LibC.strerror(LibC.errno()));
    }
}
