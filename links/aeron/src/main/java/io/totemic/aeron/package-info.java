/** The transport over UDP: sockets, Aeron's embedded media driver, and the shell that sends the last will. */
package io.totemic.aeron;
