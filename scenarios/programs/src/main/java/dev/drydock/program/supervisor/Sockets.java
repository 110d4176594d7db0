package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.util.List;

/** Keeps a program off the network, whose answers would come at real times. Pairs of sockets are controlled like pipes. */
final class Sockets {
    private static final int AF_UNIX = 1;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int NAME_SERVER_PORT = 53;

    /** The sockets of the system's services, such as its cache of users and its log. */
    private static final List<String> OF_THE_SYSTEM = List.of("/run/", "/var/run/", "/var/lib/sss/", "/dev/log");

    private Sockets() {}

    /** Lets a socket be made, as runtimes do to see whether there is IPv6. Using it is refused. */
    static void socket(Task task) {
        int family = task.intArgument(0);
        if (family != AF_UNIX && family != AF_INET && family != AF_INET6) {
            task.answer(-Errno.EAFNOSUPPORT);
        }
    }

    /**
     * Refuses a connection, but only fails those that the C library tries by itself: to the system's services, to a name
     * server when a logger asks for the host's name, and to port 0 when it sorts addresses.
     */
    static void connect(Task task) {
        long address = task.argument(1);
        ByteBuffer start = task.memory().read(address, 4);
        int port = Short.reverseBytes(start.getShort(2));
        if (start.getShort(0) != AF_UNIX && (port == 0 || port == NAME_SERVER_PORT)) {
            task.answer(-Errno.ENETUNREACH);
        } else if (start.getShort(0) == AF_UNIX
                && OF_THE_SYSTEM.stream().anyMatch(task.memory().readText(address + 2)::startsWith)) {
            task.answer(-Errno.ENOENT);
        } else {
            throw refusal(Call.CONNECT);
        }
    }

    /** Refuses a port, but pretends to bind to port 0, as Erlang does to learn the host's name. Nothing can reach that socket. */
    static void bind(Task task) {
        ByteBuffer start = task.memory().read(task.argument(1), 4);
        if (start.getShort(0) == AF_UNIX || start.getShort(2) != 0) {
            throw refusal(Call.BIND);
        }
        task.answer(0);
    }

    static Ending refusal(Call call) {
        return Ending.refused("a network socket (" + call.word() + ")");
    }
}
