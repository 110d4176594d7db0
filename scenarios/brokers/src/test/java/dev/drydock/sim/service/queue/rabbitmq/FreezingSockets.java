package dev.drydock.sim.service.queue.rabbitmq;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/** Creates sockets that can stop sending, as those of a frozen process do. The client of RabbitMQ connects them itself. */
final class FreezingSockets extends SocketFactory {
    private volatile boolean frozen;
    private volatile long lastWrite;

    void freeze() {
        frozen = true;
    }

    /** Returns when the last bytes were sent, by {@link System#nanoTime}. */
    long lastWrite() {
        return lastWrite;
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int from, int count) throws IOException {
                        if (!frozen) {
                            lastWrite = System.nanoTime();
                            out.write(bytes, from, count);
                        }
                    }
                };
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
    }
}
