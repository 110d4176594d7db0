package dev.drydock.live.transport;

import dev.drydock.live.process.Timings;
import dev.drydock.live.wire.FrameReader;
import dev.drydock.live.wire.FrameWriter;
import dev.drydock.live.wire.Frames;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.Session;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;

/** An authenticated connection to a peer. One thread writes, another reads signs of life. */
final class OutgoingConnection {
    private final Socket socket;
    private final FrameWriter writer;
    private final FrameReader reader;
    private final InputStream in;

    OutgoingConnection(Socket socket, Session session) throws IOException {
        this.socket = socket;
        this.writer = new FrameWriter(socket.getOutputStream(), session.outgoing());
        this.in = socket.getInputStream();
        this.reader = new FrameReader(in, session.incoming());
    }

    /**
     * Sends messages in as few frames as possible, or an empty frame if there are none. Records the actual delay of
     * each message that is due, and marks the others as early.
     */
    void write(List<DelayedMessage> messages, Timings added, MessageCounts traffic) throws IOException {
        long now = System.nanoTime();
        int begun = 0;
        for (int place = 0; place < messages.size(); place++) {
            DelayedMessage message = messages.get(place);
            if (!writer.hasRoom(message.bytes().length)) {
                send(messages.subList(begun, place), now, added, traffic);
                begun = place;
            }
            if (message.isDue(now)) {
                writer.add(message.handedOverNanos(), message.bytes());
            } else {
                writer.addEarly(message.dueNanos(), message.bytes());
            }
        }
        send(messages.subList(begun, messages.size()), now, added, traffic);
    }

    private void send(List<DelayedMessage> messages, long takenNanos, Timings added, MessageCounts traffic)
            throws IOException {
        int frame = writer.seal();
        long now = System.nanoTime();
        writer.send();
        for (DelayedMessage message : messages) {
            if (message.isDue(takenNanos)) {
                added.add(now - message.handedOverNanos());
            }
            frame -= Frames.MESSAGE_HEADER + message.bytes().length;
        }
        if (!messages.isEmpty()) {
            traffic.framed(messages.getFirst().type(), frame);
        }
    }

    /** Waits for the next sign of life of the peer. Returns false when the peer has closed the connection. */
    boolean listen() throws IOException, MalformedException {
        return reader.read((handedOverNanos, bytes) -> {
            throw new MalformedException("the peer sent a message on a connection that carries only signs of life");
        });
    }

    /** Returns true if {@link #listen} would not block. */
    boolean hasInput() throws IOException {
        return in.available() > 0;
    }

    /** Closes the connection; unsent data is lost. */
    void abort() {
        Sockets.abort(socket);
    }
}
