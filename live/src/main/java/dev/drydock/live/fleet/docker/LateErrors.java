package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.transport.DockerHttpClient;
import dev.drydock.live.plan.Plans;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;

/**
 * Turns errors in the body of a successful answer into a {@link DockerException}, like any other refusal. An engine
 * sends the status 200 before long work begins, so it can report a failure only in the body, where the client library
 * ignores it or takes it for output.
 */
final class LateErrors implements DockerHttpClient {
    /** Requests whose answer is a sequence of JSON messages that ends when the work does. */
    private static final Pattern MESSAGES =
            Pattern.compile("[^?]*/(images/(load|create|[^?]+/push)|build|commit|containers/[^/?]+/wait)(\\?.*)?");

    /** Requests whose answer is output in frames. */
    private static final Pattern FRAMES = Pattern.compile("[^?]*/logs(\\?.*)?");

    private final DockerHttpClient client;

    LateErrors(DockerHttpClient client) {
        this.client = client;
    }

    @Override
    public Response execute(Request request) {
        Response response = client.execute(request);
        if (response.getStatusCode() / 100 != 2) {
            return response;
        }
        if (MESSAGES.matcher(request.path()).matches()) {
            return checked(response);
        }
        return FRAMES.matcher(request.path()).matches()
                ? new WithBody(response, new Frames(response.getBody()))
                : response;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }

    /** Reads all messages of an answer, and returns it if none is an error. */
    private static Response checked(Response response) {
        try (response) {
            byte[] body = response.getBody().readAllBytes();
            Optional<String> error = firstError(body);
            if (error.isPresent()) {
                throw new Failure(error.get());
            }
            return new WithBody(response, new ByteArrayInputStream(body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> firstError(byte[] body) {
        try (MappingIterator<JsonNode> messages =
                Plans.json().readerFor(JsonNode.class).readValues(body)) {
            while (messages.hasNextValue()) {
                Optional<String> error =
                        Optional.ofNullable(messages.nextValue()).flatMap(LateErrors::error);
                if (error.isPresent()) {
                    return error;
                }
            }
        } catch (JacksonException e) {
            // Some engines report progress as plain text, which has no errors to find.
        }
        return Optional.empty();
    }

    /** Returns the error of a progress message, in its newer or older form, or of the answer to a wait. */
    private static Optional<String> error(JsonNode message) {
        return Stream.of("/errorDetail/message", "/error", "/Error/Message")
                .map(message::at)
                .filter(JsonNode::isString)
                .map(text -> text.asString().strip())
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** An error that the engine reported after the status. */
    private static final class Failure extends DockerException {
        private static final long serialVersionUID = 1;

        private final String reason;

        Failure(String reason) {
            super(reason, 500);
            this.reason = reason;
        }

        /** Returns the engine's words, without a status that it never sent. */
        @Override
        public String getMessage() {
            return reason;
        }
    }

    /**
     * Passes on frames of output, and fails at a frame with an error of the engine. A frame has a header with its
     * stream in the first byte and its length in the last four.
     */
    private static final class Frames extends InputStream {
        private static final int HEADER_BYTES = 8;
        private static final int ENGINE_ERRORS = 3;

        private final InputStream in;
        private InputStream header = InputStream.nullInputStream();
        /** Bytes of the current frame that follow its header and have not been read. */
        private long left;

        Frames(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (header.available() == 0 && left == 0) {
                beginFrame();
            }
            if (header.available() > 0) {
                return header.read(to, offset, length);
            }
            int count = in.read(to, offset, (int) Math.min(length, left));
            left -= Math.max(0, count);
            return count;
        }

        private void beginFrame() throws IOException {
            byte[] bytes = in.readNBytes(HEADER_BYTES);
            header = new ByteArrayInputStream(bytes);
            if (bytes.length < HEADER_BYTES || (bytes[0] & 0xff) > ENGINE_ERRORS) {
                // The end, or the output of a terminal, which has no frames.
                left = Long.MAX_VALUE;
                return;
            }
            int length = ByteBuffer.wrap(bytes).getInt(4) & Integer.MAX_VALUE;
            if (bytes[0] == ENGINE_ERRORS) {
                throw new Failure(new String(in.readNBytes(length), StandardCharsets.UTF_8).strip());
            }
            left = length;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /** An answer whose body is read from another stream. */
    private record WithBody(Response original, InputStream body) implements Response {
        @Override
        public int getStatusCode() {
            return original.getStatusCode();
        }

        @Override
        public Map<String, List<String>> getHeaders() {
            return original.getHeaders();
        }

        @Override
        public InputStream getBody() {
            return body;
        }

        @Override
        public void close() {
            original.close();
        }
    }
}
