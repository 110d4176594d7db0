package dev.drydock.player.balancing;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;

/**
 * All that decides a picture. Times are in nanoseconds.
 *
 * @param compared the name of the control in which two sides differ; empty if there is one side
 * @param since figures count the requests that arrive from then on
 * @param before where the stretch of time begins that led here; {@code now} if no time has run
 * @param request the one that is about to arrive and is pointed out, from 1; 0 for none
 */
record Frame(List<Control> controls, String compared, long since, long before, long now, int request) {
    static final List<String> SIDES = List.of("left", "right");
    static final Frame FIRST = new Frame(List.of(), "", 0, 0, 0, 0);

    Frame {
        controls = List.copyOf(controls);
    }

    int sides() {
        return compared.isEmpty() ? 1 : 2;
    }

    List<String> names() {
        return controls.stream().map(Control::name).toList();
    }

    Control control(String name) {
        if (!names().contains(name)) {
            throw new InputException("there is no control '" + name + "'"
                    + (controls.isEmpty() ? "; offer one with slider or choice" : Nearest.hint(name, names())));
        }
        return controls.get(names().indexOf(name));
    }

    /** Adds a control, or replaces the one of the same name. */
    Frame with(Control control) {
        List<Control> all = new ArrayList<>(controls);
        int place = names().indexOf(control.name());
        if (place < 0) {
            all.add(control);
        } else {
            all.set(place, control);
        }
        return new Frame(all, compared, since, now, now, 0);
    }

    /** Lets the sides differ in this control alone; the others keep their values of the left side. */
    Frame comparing(Control control) {
        List<Control> alike =
                controls.stream().map(each -> each.at(each.left(), each.left())).toList();
        return new Frame(alike, control.name(), since, now, now, 0).with(control);
    }

    Frame measuring(long from) {
        return new Frame(controls, compared, from, now, now, 0);
    }

    Frame during(long from, long until, int pointedOut) {
        return new Frame(controls, compared, since, from, until, pointedOut);
    }
}
