/**
 * What the JDK does not offer: sockets with abstract names, the process at their other end, waking processes that wait
 * on shared memory, adopting processes, and the system log. Only this package uses JNA.
 */
package io.totemic.ipc.linux;
