package dev.drydock.scenario.keys;

import dev.drydock.engine.server.Trouble;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.sim.service.spec.ServerFault;
import dev.drydock.sim.service.spec.ServerSelector;

/** The entries of {@code faults} of servers. {@link ServerFault} and the records of {@link Trouble} define their keys. */
final class ServerFaultKeys {
    private ServerFaultKeys() {}

    /** Servers are written as one word or a list of words. */
    static final Form<ServerSelector> SERVERS = new NamedForm<>(
            "servers of a service", new ListForm<>(Forms.TEXT, true).as(ServerSelector::new, ServerSelector::texts));

    static final Form<ServerFault> FORM = new NamedForm<>("fault of servers", OptionForms.choice(ServerFault.class));
}
