package dev.drydock.program.supervisor;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The system calls that are no {@link Call}. The harmless ones go to the kernel, and the uncontrolled ones end the
 * program. All others fail as on a kernel that lacks them: runtimes try {@code io_uring_setup}, {@code clone3}, {@code
 * rseq}, {@code pidfd_open} or {@code splice}, and then fall back to calls that are controlled.
 */
final class OtherCalls {
    private static final Map<Long, String> HARMLESS = table("""
            stat=4 fstat=5 lstat=6 lseek=8 mmap=9 mprotect=10 munmap=11 brk=12 rt_sigaction=13
            rt_sigprocmask=14 rt_sigreturn=15 ioctl=16 pread64=17 pwrite64=18 access=21 pipe=22 mremap=25 msync=26
            mincore=27 madvise=28 dup=32 getitimer=36 shutdown=48 getsockname=51 getpeername=52 socketpair=53
            setsockopt=54 getsockopt=55 execve=59 uname=63 fcntl=72 flock=73 fsync=74 fdatasync=75 truncate=76
            ftruncate=77 getdents=78 getcwd=79 chdir=80 fchdir=81 rename=82 rmdir=84 creat=85 link=86 unlink=87
            symlink=88 readlink=89 chmod=90 fchmod=91 chown=92 fchown=93 lchown=94 umask=95 getrlimit=97 getuid=102
            getgid=104 setuid=105 setgid=106 geteuid=107 getegid=108 setreuid=113 setregid=114 getgroups=115
            setgroups=116 setresuid=117 getresuid=118 setresgid=119 getresgid=120 setfsuid=122 setfsgid=123 capget=125
            capset=126 rt_sigpending=127 sigaltstack=131 utime=132 mknod=133 personality=135 statfs=137 fstatfs=138
            getpriority=140 setpriority=141 sched_setparam=142 sched_getparam=143 sched_setscheduler=144
            sched_getscheduler=145 sched_get_priority_max=146 sched_get_priority_min=147 mlock=149 munlock=150
            mlockall=151 munlockall=152 prctl=157 arch_prctl=158 setrlimit=160 sync=162 readahead=187 setxattr=188
            lsetxattr=189 fsetxattr=190 getxattr=191 lgetxattr=192 fgetxattr=193 listxattr=194 llistxattr=195
            flistxattr=196 removexattr=197 lremovexattr=198 fremovexattr=199 epoll_create=213 getdents64=217
            set_tid_address=218 restart_syscall=219 fadvise64=221 timer_gettime=224
            timer_getoverrun=225 timer_delete=226 exit_group=231 epoll_ctl=233 utimes=235 mknodat=259
            fchownat=260 futimesat=261 newfstatat=262 unlinkat=263 renameat=264 linkat=265 symlinkat=266
            readlinkat=267 fchmodat=268 faccessat=269 set_robust_list=273 get_robust_list=274 sync_file_range=277
            utimensat=280 fallocate=285 epoll_create1=291 pipe2=293 preadv=295
            pwritev=296 prlimit64=302 syncfs=306 renameat2=316 memfd_create=319 execveat=322 membarrier=324 mlock2=325
            pkey_mprotect=329 pkey_alloc=330 pkey_free=331 statx=332 faccessat2=439
            """);

    private static final Map<Long, String> UNCONTROLLED = table("""
            shmget=29 shmat=30 shmctl=31 accept=43 semget=64 semop=65 semctl=66 msgget=68 msgsnd=69 msgrcv=70
            msgctl=71 ptrace=101 rt_sigqueueinfo=129 adjtimex=159 chroot=161 settimeofday=164 mount=165 io_setup=206
            semtimedop=220 clock_settime=227 mq_open=240 inotify_init=253 unshare=272 tee=276 vmsplice=278
            signalfd=282 accept4=288 signalfd4=289 inotify_init1=294 rt_tgsigqueueinfo=297
            recvmmsg=299 fanotify_init=300 clock_adjtime=305 sendmmsg=307 setns=308 seccomp=317 io_uring_enter=426
            io_uring_register=427
            """);

    private OtherCalls() {}

    private static Map<Long, String> table(String text) {
        Map<Long, String> names = new TreeMap<>();
        Matcher entry = Pattern.compile("(\\w+)=(\\d+)").matcher(text);
        while (entry.find()) {
            names.put(Long.valueOf(entry.group(2)), entry.group(1));
        }
        return names;
    }

    static Set<Long> harmless() {
        return HARMLESS.keySet();
    }

    /** Refuses or fails the call at which a thread has stopped. */
    static void handle(Task task) {
        String name = UNCONTROLLED.get(task.number());
        if (name != null) {
            throw Ending.refused("the system call " + name);
        }
        task.answer(-Errno.ENOSYS);
    }

    /** Returns the name of any system call, or else its number. */
    static String name(long number) {
        return Call.of(number).map(Call::word).orElse(HARMLESS.getOrDefault(number, "number " + number));
    }
}
