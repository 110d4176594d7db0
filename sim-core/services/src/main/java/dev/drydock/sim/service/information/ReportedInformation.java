package dev.drydock.sim.service.information;

import dev.drydock.engine.balance.BulletinBoard;
import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.InformationSpec;
import java.util.BitSet;

/** A board of server reports that all balancers of a service read. Reports take time and may be lost. */
final class ReportedInformation extends Entity implements Information {
    private final Simulation simulation;
    private final SimServers servers;
    private final InformationSpec spec;
    private final Distribution delay;
    private final RandomStream random;
    private final BulletinBoard board;
    /** The servers that could not send their last report. */
    private final BitSet overdue = new BitSet();

    private final Rows<Report> underWay = new Rows<>(Report::new);

    ReportedInformation(InformationSpec spec, Simulation simulation, String service, SimServers servers) {
        super(simulation);
        this.simulation = simulation;
        this.servers = servers;
        this.spec = spec;
        this.delay = spec.delay().orElse(null);
        this.random = simulation.stream("service/" + service + "/board");
        this.board = new BulletinBoard(
                simulation, servers.count(), spec.refreshNanos().orElse(0L), spec.apart(), random, this::report);
    }

    @Override
    public int requestsAt(int server) {
        return board.requestsAt(server);
    }

    @Override
    public long workAt(int server) {
        return board.workAt(server);
    }

    @Override
    public LoadChanges changes() {
        return board.changes();
    }

    @Override
    public void start() {
        board.start(simulation.now());
    }

    @Override
    public void opened() {
        board.add();
    }

    @Override
    public void changed(int server) {
        if (spec.refreshNanos().isEmpty()) {
            report(server);
        }
    }

    @Override
    public void recovered(int server) {
        if (overdue.get(server)) {
            report(server);
        }
    }

    /** Sends a server's current report. */
    private void report(int server) {
        overdue.set(server, !servers.at(server).isHeard());
        if (overdue.get(server)) {
            return;
        }
        if (spec.loss() > 0 && random.nextBoolean(spec.loss())) {
            return;
        }
        int held = servers.requestsAt(server);
        long work = servers.at(server).workLeft();
        if (delay == null) {
            board.report(server, simulation.now(), held, work);
            return;
        }
        Report report = underWay.open();
        report.server = server;
        report.sent = simulation.now();
        report.requests = held;
        report.work = work;
        simulation.schedule(this, delay.sample(random), 0, report.row);
    }

    /** Receives a report. */
    @Override
    protected void handle(int kind, long argument, Object payload) {
        Report report = underWay.at((int) argument);
        board.report(report.server, report.sent, report.requests, report.work);
        underWay.close(report.row);
    }

    /** A report in transit. */
    private static final class Report {
        private final int row;
        private int server;
        private long sent;
        private int requests;
        private long work;

        Report(int row) {
            this.row = row;
        }
    }
}
