package dev.drydock.report.browser;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A headless Chromium with one tab, led through the DevTools protocol over a loopback web socket. It remembers every
 * console message, uncaught exception and request of the pages it opens, with those of their frames and workers.
 */
public final class Browser implements AutoCloseable {
    private static final List<String> NAMES =
            List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");
    private static final JsonMapper JSON = new JsonMapper();

    /** Only ends a test that hangs; far longer than a busy machine needs. */
    private static final long PATIENCE_SECONDS = 300;

    private final Process process;
    private final Path profile;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> replies = new ConcurrentHashMap<>();
    private final BlockingQueue<String> loaded = new LinkedBlockingQueue<>();
    private final BlockingDeque<String> frames = new LinkedBlockingDeque<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private WebSocket socket;
    private String session;

    private Browser(Process process, Path profile) {
        this.process = process;
        this.profile = profile;
    }

    /** Starts the first browser on the path; without one, the tests of the class that asks are skipped. */
    public static Browser startInstalled() throws Exception {
        Optional<Path> executable = installed();
        Assumptions.assumeTrue(
                executable.isPresent(), "skipped: no browser on the path (apt-get install chromium brings one)");
        return start(executable.orElseThrow());
    }

    private static Optional<Path> installed() {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return NAMES.stream()
                .flatMap(name -> Stream.of(path.split(File.pathSeparator, -1))
                        .filter(folder -> !folder.isEmpty())
                        .map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static Browser start(Path executable) throws Exception {
        Path profile = Files.createTempDirectory("drydock-browser");
        List<String> command = new ArrayList<>(List.of(
                executable.toString(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                // The browser's own pages, such as that of the address bar, take more than half of its start.
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,InitialWebUI,WebUIReloadButton,PreloadTopChromeWebUI",
                // Gives every sandboxed frame a session of its own.
                "--enable-features=IsolateSandboxedIframes",
                "--window-size=1200,900",
                "--user-data-dir=" + profile,
                "--remote-debugging-port=0",
                "about:blank"));
        // Chromium does not start as root with its sandbox.
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox");
        }
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Browser browser = new Browser(process, profile);
        browser.connect();
        return browser;
    }

    private void connect() throws Exception {
        URI address = CompletableFuture.supplyAsync(this::address).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(address, new Listener())
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        JsonNode target = call("Target.createTarget", Map.of("url", "about:blank"));
        Map<String, Object> attach = Map.of("targetId", target.path("targetId").asString(), "flatten", true);
        session = call("Target.attachToTarget", attach).path("sessionId").asString();
        for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
            call(domain + ".enable", Map.of());
        }
        call("Target.setAutoAttach", Map.of("autoAttach", true, "waitForDebuggerOnStart", false, "flatten", true));
    }

    /** Chromium tells where it listens in a line on its standard error, and goes on telling other things there. */
    private URI address() {
        Pattern line = Pattern.compile("DevTools listening on (ws://\\S+)");
        try {
            BufferedReader reader = process.errorReader();
            for (String text = reader.readLine(); text != null; text = reader.readLine()) {
                Matcher matcher = line.matcher(text);
                if (matcher.find()) {
                    Thread.ofVirtual().start(() -> reader.lines().forEach(ignored -> {}));
                    return URI.create(matcher.group(1));
                }
            }
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
        throw new IllegalStateException("the browser ended before it listened");
    }

    /** Opens a page and waits until it is loaded; what was remembered of an earlier one is forgotten. */
    public void open(Path page) throws Exception {
        open(page.toUri());
    }

    /** Like {@link #open(Path)}, for a page from a server. */
    public void open(URI page) throws Exception {
        load("Page.navigate", Map.of("url", page.toString()));
    }

    /** Loads the page again, as its reload button does. */
    public void reload() throws Exception {
        load("Page.reload", Map.of());
    }

    private void load(String method, Map<String, Object> parameters) throws Exception {
        problems.clear();
        requests.clear();
        loaded.clear();
        frames.clear();
        call(method, parameters);
        if (loaded.poll(PATIENCE_SECONDS, TimeUnit.SECONDS) == null) {
            throw new IllegalStateException("the page did not load");
        }
    }

    /** The value of an expression in the page, or of the promise that it returns. */
    public JsonNode evaluate(String expression) throws Exception {
        return evaluate(session, expression);
    }

    /** Waits until an expression in the page is true. */
    public void await(String condition) throws Exception {
        evaluate("new Promise(done => { const look = () => (" + condition
                + ") ? done() : setTimeout(look, 20); look(); })");
    }

    /** Like {@link #evaluate(String)}, but in the sandboxed frame that the page has added last; waits for one. */
    public JsonNode evaluateInFrame(String expression) throws Exception {
        String newest = frames.pollLast(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (newest == null) {
            throw new IllegalStateException("the page has no sandboxed frame");
        }
        frames.addLast(newest);
        return evaluate(newest, expression);
    }

    private JsonNode evaluate(String where, String expression) throws Exception {
        JsonNode reply = call(
                where,
                "Runtime.evaluate",
                Map.of("expression", expression, "returnByValue", true, "awaitPromise", true, "userGesture", true));
        if (reply.has("exceptionDetails")) {
            throw new IllegalStateException(expression + ": " + reply.path("exceptionDetails"));
        }
        return reply.path("result").path("value");
    }

    /** Sends one command of the DevTools protocol to the page. */
    public JsonNode call(String method, Map<String, Object> parameters) throws Exception {
        return call(session, method, parameters);
    }

    private JsonNode call(String where, String method, Map<String, Object> parameters) throws Exception {
        int id = lastId.incrementAndGet();
        CompletableFuture<JsonNode> reply = new CompletableFuture<>();
        replies.put(id, reply);
        Map<String, Object> message = where == null
                ? Map.of("id", id, "method", method, "params", parameters)
                : Map.of("id", id, "method", method, "params", parameters, "sessionId", where);
        synchronized (replies) {
            socket.sendText(JSON.writeValueAsString(message), true).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        return reply.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Listens to a frame or worker. */
    private void attach(String part, boolean isFrame) {
        try {
            for (String domain : List.of("Runtime", "Log", "Network")) {
                call(part, domain + ".enable", Map.of());
            }
            if (isFrame) {
                frames.addLast(part);
            }
        } catch (Exception gone) {
            // The page has removed it meanwhile.
        }
    }

    /** Console errors and warnings, uncaught exceptions, violations of the page's policy. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /** The addresses of everything that the page asked for, itself included. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    private void receive(JsonNode message) {
        if (message.has("id")) {
            CompletableFuture<JsonNode> reply =
                    replies.remove(message.path("id").intValue());
            if (message.has("error")) {
                reply.completeExceptionally(
                        new IllegalStateException(message.path("error").toString()));
            } else {
                reply.complete(message.path("result"));
            }
            return;
        }
        JsonNode parameters = message.path("params");
        switch (message.path("method").asString("")) {
            case "Page.loadEventFired" -> loaded.add("loaded");
            case "Target.attachedToTarget" -> {
                boolean isFrame =
                        parameters.path("targetInfo").path("type").asString().equals("iframe");
                String part = parameters.path("sessionId").asString();
                Thread.ofVirtual().start(() -> attach(part, isFrame));
            }
            case "Target.detachedFromTarget" ->
                frames.remove(parameters.path("sessionId").asString());
            case "Page.javascriptDialogOpening", "Runtime.exceptionThrown" -> problems.add(parameters.toString());
            case "Runtime.consoleAPICalled" -> addUnless(parameters, "type", List.of("log", "info", "debug"));
            case "Log.entryAdded" -> addUnless(parameters.path("entry"), "level", List.of("verbose", "info"));
            case "Network.requestWillBeSent" ->
                requests.add(parameters.path("request").path("url").asString());
            default -> {}
        }
    }

    private void addUnless(JsonNode event, String key, List<String> harmless) {
        if (!harmless.contains(event.path(key).asString(""))) {
            problems.add(event.toString());
        }
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.abort();
        }
        // Its helpers outlive it by a moment, and write into its profile until they end.
        List<ProcessHandle> helpers = process.descendants().toList();
        process.destroy();
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
        process.destroyForcibly().onExit().join();
        for (ProcessHandle helper : helpers) {
            helper.destroyForcibly();
            helper.onExit().completeOnTimeout(helper, 10, TimeUnit.SECONDS).join();
        }
        try (Stream<Path> files = Files.walk(profile)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                JsonNode message = JSON.readTree(text.toString());
                text.setLength(0);
                receive(message);
            }
            from.request(1);
            return null;
        }
    }
}
