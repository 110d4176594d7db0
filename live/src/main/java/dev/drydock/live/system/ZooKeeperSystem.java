package dev.drydock.live.system;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.protocol.Role;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** ZooKeeper from Debian's jars, on the Java of the run. */
record ZooKeeperSystem(ZooKeeperPlan plan) implements RealSystem {
    private static final Path DEBIAN = Path.of("/usr/share/java");
    private static final List<String> JARS = List.of(
            "zookeeper",
            "zookeeper-jute",
            "commons-cli",
            "commons-io",
            "metrics-core",
            "netty-buffer",
            "netty-common",
            "netty-handler",
            "netty-transport",
            "slf4j-api",
            "slf4j-simple",
            "snappy-java");
    private static final Pattern MODE = Pattern.compile("Zxid: 0x(\\p{XDigit}+)\\s+Mode: (\\w+)");
    private static final Pattern VERSION = Pattern.compile("version: ([\\d.]+)");
    private static final int PATIENCE_MILLIS = 2_000;

    @Override
    public String name() {
        return "ZooKeeper";
    }

    @Override
    public Installation installation() {
        return Installation.of(
                "zookeeper",
                JARS.stream().map(jar -> DEBIAN.resolve(jar + ".jar")).toList(),
                "install it with 'apt-get install libzookeeper-java'");
    }

    @Override
    public List<String> command(SystemPart part, Path programs) throws IOException {
        Path folder = Path.of(part.folder());
        Files.writeString(folder.resolve("myid"), part.number() + "\n");
        Path configuration = Files.write(folder.resolve("zoo.cfg"), configuration(part));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(Installation.javaOptions(programs.toString()));
        command.addAll(List.of(
                "-Xmx" + part.heapBytes(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                // Each question for the role would be logged, and each line of the log causes such a question.
                "-Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.NIOServerCnxn=error",
                "-cp",
                programs + "/*",
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
        return command;
    }

    private List<String> configuration(SystemPart part) {
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=" + plan.tickMillis(),
                "minSessionTimeout=" + plan.minSessionMillis(),
                "maxSessionTimeout=" + plan.maxSessionMillis(),
                "syncLimit=" + plan.syncLimit(),
                "initLimit=" + plan.initLimit(),
                "dataDir=" + part.folder(),
                "clientPortAddress=" + part.at().client().host(),
                "clientPort=" + part.at().client().port(),
                "maxClientCnxns=0",
                "standaloneEnabled=false",
                "admin.enableServer=false",
                "4lw.commands.whitelist=srvr,mntr"));
        for (int i = 0; i < part.nodes().size(); i++) {
            SystemPart.Ports node = part.nodes().get(i);
            lines.add(
                    "server." + (i + 1) + "=" + node.peer() + ":" + node.other().port());
        }
        return lines;
    }

    /** The term is the epoch, which is the upper half of a transaction's number. */
    @Override
    public Standing standing(Address node) throws IOException {
        Matcher mode = MODE.matcher(ask(node, "srvr"));
        if (!mode.find()) {
            return new Standing(Role.CANDIDATE, 0);
        }
        return new Standing(
                mode.group(2).equals("leader") ? Role.LEADER : Role.FOLLOWER,
                Long.parseUnsignedLong(mode.group(1), 16) >>> Integer.SIZE);
    }

    @Override
    public String version(Address node) throws IOException {
        Matcher version = VERSION.matcher(ask(node, "srvr"));
        return version.find() ? version.group(1) : "";
    }

    @Override
    public Map<String, Long> counters(Address node) throws IOException {
        return StoreMetrics.ofZooKeeper(ask(node, "mntr"));
    }

    private static String ask(Address node, String command) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(node.socketAddress(), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(command.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
