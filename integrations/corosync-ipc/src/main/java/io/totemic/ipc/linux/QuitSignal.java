/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Callback;
import com.sun.jna.CallbackReference;
import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.IntByReference;
import com.sun.jna.ptr.PointerByReference;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * SIGQUIT, which the JVM keeps for itself: it prints its threads, and then sends its tools the event DataDumpRequest.
 * A handler of our own would also get the SIGQUIT with which {@code jcmd} attaches, whereas the event does not come
 * then. Sources: the specifications of JNI and JVMTI.
 */
public final class QuitSignal {
    private static final int JVMTI_VERSION = 0x30010000;
    private static final int ENABLE = 1;
    private static final int FIRST_EVENT = 50;
    private static final int DATA_DUMP_REQUEST = 71;

    // Places in the tables of functions.
    private static final int GET_ENV = 6;
    private static final int SET_EVENT_NOTIFICATION_MODE = 1;
    private static final int SET_EVENT_CALLBACKS = 121;

    /** JNA frees the native side of a callback that nothing refers to. */
    private static final List<Listener> LISTENERS = new CopyOnWriteArrayList<>();

    /** What the JVM calls. Public for JNA. */
    public interface Listener extends Callback {
        /** The event has come. */
        void invoke(Pointer environment);
    }

    private QuitSignal() {}

    /**
     * Makes the signal run {@code onSignal}. That must return at once, because other signals wait for its thread.
     *
     * @throws IOException if this JVM has no tool interface
     */
    public static void watch(final Runnable onSignal) throws IOException {
        final PointerByReference machine = new PointerByReference();
        check(NativeLibrary.getProcess()
                .getFunction("JNI_GetCreatedJavaVMs")
                .invokeInt(new Object[] {machine, 1, new IntByReference()}));
        final PointerByReference tools = new PointerByReference();
        call(GET_ENV, machine.getValue(), tools, JVMTI_VERSION);

        final Listener listener = environment -> onSignal.run();
        LISTENERS.add(listener);
        final int offset = (DATA_DUMP_REQUEST - FIRST_EVENT) * Native.POINTER_SIZE;
        final int bytes = offset + Native.POINTER_SIZE;
        try (Memory callbacks = new Memory(bytes)) {
            callbacks.clear();
            callbacks.setPointer(offset, CallbackReference.getFunctionPointer(listener));
            call(SET_EVENT_CALLBACKS, tools.getValue(), callbacks, bytes);
        }
        call(SET_EVENT_NOTIFICATION_MODE, tools.getValue(), ENABLE, DATA_DUMP_REQUEST, Pointer.NULL);
    }

    /** The first argument points to a table of functions. */
    private static void call(final int function, final Object... arguments) throws IOException {
        final Pointer table = ((Pointer) arguments[0]).getPointer(0);
        check(Function.getFunction(table.getPointer((long) function * Native.POINTER_SIZE))
                .invokeInt(arguments));
    }

    private static void check(final int result) throws IOException {
        if (result != 0) {
            throw new IOException("the tool interface of this JVM answers with error " + result);
        }
    }
}
