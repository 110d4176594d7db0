package dev.drydock.scenario.keys;

import dev.drydock.scenario.Deployed.Asked;
import dev.drydock.scenario.DeployedFiles;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.OneOrMoreForm;

/** The entries of {@code nodes.changes}. {@link Asked} defines their keys. */
final class ChangeKeys {
    private ChangeKeys() {}

    /** Files that describe a new revision are read once those that are deployed are known. */
    static final Form<DeployedFiles> FILES = new OneOrMoreForm<>(new FileForm("a file that describes the new revision"))
            .as(DeployedFiles::unread, DeployedFiles::files);

    static final Form<Asked> FORM = new NamedForm<>("change", OptionForms.choice(Asked.class));
}
