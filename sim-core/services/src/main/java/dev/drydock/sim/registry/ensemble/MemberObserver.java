package dev.drydock.sim.registry.ensemble;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.record.TimelineEvent;
import dev.drydock.sim.node.NodeObserver;

/** Keeps the members informed about their nodes, and passes all events on to another observer. */
final class MemberObserver<S> implements NodeObserver<S> {
    private final Ensemble ensemble;
    private final RegistrySystem system;
    private final NodeObserver<S> other;

    MemberObserver(Ensemble ensemble, RegistrySystem system, NodeObserver<S> other) {
        this.ensemble = ensemble;
        this.system = system;
        this.other = other;
    }

    @Override
    public void started(int node, S state) {
        other.started(node, state);
    }

    @Override
    public void stepped(int node, S before, S after) {
        other.stepped(node, before, after);
    }

    @Override
    public void noted(int node, Note note) {
        other.noted(node, note);
        Member member = ensemble.members().get(node);
        if (note instanceof Note.RoleChanged(Role role, long term)) {
            member.became(role, term);
            changed(member);
        } else if (note instanceof Note.LeaderKnown(NodeId leader, long term)) {
            member.follows(ensemble.members().get(leader.number() - 1), term);
            changed(member);
        }
    }

    @Override
    public void became(int node, TimelineEvent.Kind kind, String why) {
        other.became(node, kind, why);
        Member member = ensemble.members().get(node);
        switch (kind) {
            case CRASHED, HALTED -> {
                member.wentDown();
                changed(member);
            }
            case STARTED -> changed(member);
            case RESUMED -> ensemble.after(0, member::resumed);
            default -> {}
        }
    }

    /** Notes come in the middle of a step of the protocol, when nothing may be proposed. */
    private void changed(Member member) {
        ensemble.after(0, () -> system.changed(member));
    }
}
