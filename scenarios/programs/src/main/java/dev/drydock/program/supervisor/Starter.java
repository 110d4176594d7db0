package dev.drydock.program.supervisor;

import com.sun.jna.StringArray;
import dev.drydock.program.child.Launch;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Starts a program under the supervisor.
 *
 * <p>Java cannot run code between {@code fork} and {@code exec}. So it starts a shell that only waits for input, attaches
 * to that, and makes it issue the system calls that install the filter and execute the program. If the JVM dies before it
 * has attached, the shell's input ends, and it exits.
 */
final class Starter {
    private static final String SHELL = "/bin/sh";
    private static final Charset NATIVE =
            Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);

    /** Default handlers, no blocked signals, and a session of its own, which Ctrl-C at the terminal does not reach. */
    private static final short SPAWN_FLAGS = 0x04 | 0x08 | 0x80;

    private static final int ROOM_FOR_ARGUMENTS = 16 << 20;
    private static final int READ_WRITE = 3;
    private static final int EXECVE = 59;
    private static final int CHDIR = 80;
    private static final int PERSONALITY = 135;
    private static final int PRCTL = 157;
    private static final int ADDR_NO_RANDOMIZE = 0x40000;
    private static final int PR_SET_SECCOMP = 22;
    private static final int PR_SET_TSC = 26;
    private static final int PR_TSC_SIGSEGV = 2;
    private static final int PR_SET_NO_NEW_PRIVS = 38;

    private final Tasks tasks;
    private Task task;
    private long instruction;
    private long free;

    Starter(Tasks tasks) {
        this.tasks = tasks;
    }

    /** Returns the program's thread, stopped at its {@code exec}. */
    Task start(Launch launch, int[] streams) {
        String file = launch.command().getFirst();
        attachToShell(streams);
        free = Kernel.must("mmap", tasks.injectMmap(task, instruction, ROOM_FOR_ARGUMENTS, READ_WRITE));
        Kernel.must("close_range", inject(Call.CLOSE_RANGE.number, 3, Integer.MAX_VALUE, 0));
        Path folder = launch.folder().toAbsolutePath();
        long entered = inject(CHDIR, put(folder.toString()));
        if (entered < 0) {
            throw cannotStart(file, "its folder " + folder + " cannot be entered: " + Libc.strerror((int) -entered));
        }
        // Containers may forbid this. Few programs depend on their addresses, and the double run finds those.
        inject(PERSONALITY, ADDR_NO_RANDOMIZE);
        Kernel.must("prctl", inject(PRCTL, PR_SET_TSC, PR_TSC_SIGSEGV));
        installFilter();
        long environment = put(environment(folder));
        long result = execute(file, launch.command(), environment);
        if (result == -Errno.ENOEXEC && isText(folder.resolve(file))) {
            List<String> command = new ArrayList<>(launch.command());
            command.addFirst(SHELL);
            result = execute(SHELL, command, environment);
        }
        if (result < 0) {
            throw cannotStart(file, reason((int) -result, folder.resolve(file)));
        }
        return task;
    }

    private void attachToShell(int[] streams) {
        Descriptor.COPIES.writeLock().lock();
        try {
            int pid = spawnShell(streams);
            try {
                task = tasks.addProcess(pid, null);
                Ptrace.seize(pid);
            } catch (IllegalStateException e) {
                Kernel.kill(pid);
                throw e;
            }
            tasks.awaitStop(task);
        } finally {
            Descriptor.COPIES.writeLock().unlock();
        }
        Ptrace.follow(task.tid);
        while (tasks.resume(task, true).signal() != Ptrace.CALL_STOP) {
            // Signals for the shell are dropped.
        }
        task.load();
        instruction = task.instruction() - Task.SYSCALL_LENGTH;
        tasks.perform(task, Call.GETPID.number);
    }

    private static int spawnShell(int[] streams) {
        Scratch scratch = new Scratch(2048);
        long actions = scratch.address;
        long attributes = scratch.address + 512;
        long noSignals = scratch.address + 1024;
        long allSignals = scratch.address + 1536;
        scratch.bytes.putLong(1536, -1);
        Libc.posix_spawn_file_actions_init(actions);
        try {
            for (int i = 0; i < streams.length; i++) {
                Libc.posix_spawn_file_actions_adddup2(actions, streams[i], i);
            }
            Libc.posix_spawnattr_init(attributes);
            Libc.posix_spawnattr_setflags(attributes, SPAWN_FLAGS);
            Libc.posix_spawnattr_setsigmask(attributes, noSignals);
            Libc.posix_spawnattr_setsigdefault(attributes, allSignals);
            int[] pid = new int[1];
            StringArray arguments = new StringArray(new String[] {"sh", "-c", "read line"});
            Kernel.must(
                    "starting " + SHELL,
                    -Libc.posix_spawn(pid, SHELL, actions, attributes, arguments, new StringArray(new String[0])));
            return pid[0];
        } finally {
            Libc.posix_spawn_file_actions_destroy(actions);
            Reference.reachabilityFence(scratch);
        }
    }

    private void installFilter() {
        byte[] filter = Filter.instructions();
        long program = put(Memory.buffer(16)
                .putLong(filter.length / 8)
                .putLong(put(filter))
                .array());
        Kernel.must("prctl", inject(PRCTL, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0));
        Kernel.must("seccomp", inject(PRCTL, PR_SET_SECCOMP, 2, program));
    }

    private static List<String> environment(Path folder) {
        Map<String, String> variables = new TreeMap<>(System.getenv());
        variables.put("PWD", folder.normalize().toString());
        return variables.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }

    private long execute(String file, List<String> command, long environment) {
        task.jumpToCall(instruction, EXECVE, put(file), put(command), environment);
        tasks.resume(task, true);
        return tasks.resume(task, true).event() == Ptrace.EVENT_EXEC ? 0 : task.result();
    }

    /** A script without a {@code #!} line is for the shell. */
    private static boolean isText(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(80), StandardCharsets.ISO_8859_1).indexOf(0) < 0;
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static InputException cannotStart(String file, String reason) {
        return new InputException("cannot start " + file + ": " + reason);
    }

    private static String reason(int errno, Path file) {
        return switch (errno) {
            case Errno.EACCES -> "it must be an executable file, and so must its interpreter";
            case Errno.ENOENT ->
                !Files.exists(file)
                        ? "there is no such file"
                        : "its interpreter is missing; check its #! line, which must not end in a carriage return";
            case Errno.ENOEXEC -> "it is not built for Linux on x86-64; build it on this machine";
            default -> Libc.strerror(errno);
        };
    }

    private long inject(long number, long... arguments) {
        return tasks.inject(task, instruction, number, arguments);
    }

    private long put(List<String> texts) {
        ByteBuffer pointers = ByteBuffer.allocate(8 * (texts.size() + 1)).order(ByteOrder.LITTLE_ENDIAN);
        texts.forEach(text -> pointers.putLong(put(text)));
        return put(pointers.array());
    }

    private long put(String text) {
        return put((text + "\0").getBytes(NATIVE));
    }

    /** Copies bytes into the shell's memory, and returns their address. */
    private long put(byte[] bytes) {
        long address = free;
        task.memory().write(address, bytes);
        free += (bytes.length + 7) & ~7;
        return address;
    }
}
