package dev.drydock.cli.grade;

import dev.drydock.course.grade.examine.Examiner;
import dev.drydock.course.grade.examine.Prints;
import dev.drydock.course.grade.session.Worker;
import dev.drydock.program.Programs;
import dev.drydock.scenario.Protocols;
import java.util.List;

/** The main class of the child JVM in which a submission runs. */
public final class GradeWorker {
    private GradeWorker() {}

    /** Returns this class and its first argument. */
    static List<String> command(boolean startsPrograms) {
        return List.of(GradeWorker.class.getName(), Boolean.toString(startsPrograms));
    }

    public static void main(String[] arguments) {
        Protocols protocols = Protocols.builtIn();
        Worker.serve(
                List.of(arguments).subList(1, arguments.length),
                new Examiner.Host(
                        Boolean.parseBoolean(arguments[0]) ? protocols.allowing(new Programs()) : protocols,
                        new Prints()));
    }
}
