package io.lockstep.benchmarks.measure;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A look at what this process, those that it started, and their threads have used of this machine since they began. */
public final class ResourceUsage {
    /** This process, which watches and gives orders. */
    private static final String OWN = "desk";

    private static final Pattern MAIN_CLASS = Pattern.compile("io\\.lockstep\\.[a-z.]*([A-Z][A-Za-z]*)Main");
    private static final Pattern RESIDENT = Pattern.compile("(?m)^VmRSS:\\s*([0-9]+) kB");
    private static final Pattern SWITCHES = Pattern.compile("(?m)^voluntary_ctxt_switches:\\s*([0-9]+)");

    /** Numbers of threads differ from run to run. */
    private static final Pattern NO_LETTERS = Pattern.compile("[^A-Za-z]+");

    private record Task(String name, CpuUsage use) {}

    /** By where the system tells of them. */
    private final Map<Path, Task> processes = new HashMap<>();

    private final Map<Path, Task> threads = new HashMap<>();

    private final Map<String, Long> residentBytes = new TreeMap<>();

    private ResourceUsage() {}

    public static ResourceUsage now() throws IOException {
        final ResourceUsage look = new ResourceUsage();
        look.add(OWN, ProcessHandle.current());
        try (Stream<ProcessHandle> children = ProcessHandle.current().children()) {
            for (final ProcessHandle child : children.toList()) {
                final Matcher main = MAIN_CLASS.matcher(commandLine(child));
                if (main.find()) {
                    look.add(main.group(1).toLowerCase(Locale.ROOT), child);
                }
            }
        }
        return look;
    }

    /** Java itself tells only the beginning, which is a long class path. */
    private static String commandLine(ProcessHandle process) throws IOException {
        final Path whole = Path.of("/proc", Long.toString(process.pid()), "cmdline");
        return Files.exists(whole)
                ? Files.readString(whole)
                : process.info().commandLine().orElse("");
    }

    private void add(String name, ProcessHandle process) throws IOException {
        final Path place = Path.of("/proc", Long.toString(process.pid()));
        long wakeUps = 0;
        if (Files.isDirectory(place)) {
            final Matcher resident = RESIDENT.matcher(Files.readString(place.resolve("status")));
            residentBytes.merge(name, resident.find() ? Long.parseLong(resident.group(1)) * 1024 : 0, Long::sum);
            try (DirectoryStream<Path> each = Files.newDirectoryStream(place.resolve("task"))) {
                for (final Path thread : each) {
                    wakeUps += addThread(name, thread);
                }
            }
        }
        final Duration processor = process.info().totalCpuDuration().orElse(Duration.ZERO);
        processes.put(place, new Task(name, new CpuUsage(processor.toNanos(), wakeUps)));
    }

    /** @return its wake-ups; 0 where it ended while it was looked at */
    private long addThread(String process, Path thread) {
        try {
            final Matcher switches = SWITCHES.matcher(Files.readString(thread.resolve("status")));
            final long wakeUps = switches.find() ? Long.parseLong(switches.group(1)) : 0;
            final String schedule = Files.readString(thread.resolve("schedstat"));
            final long processorNs = Long.parseLong(schedule.substring(0, schedule.indexOf(' ')));
            final String name =
                    NO_LETTERS.matcher(Files.readString(thread.resolve("comm"))).replaceAll("");
            threads.put(thread, new Task(process + "." + name, new CpuUsage(processorNs, wakeUps)));
            return wakeUps;
        } catch (IOException e) {
            return 0;
        }
    }

    /** Resident memory by process name, including mapped files. Empty where there is no /proc. */
    public Map<String, Long> residentBytes() {
        return new TreeMap<>(residentBytes);
    }

    /** What processes have used since an earlier look, by what they are: three members are one "node". */
    public Map<String, CpuUsage> processesSince(ResourceUsage before) {
        return since(before.processes, processes);
    }

    /** What threads have used, by process and name. Those that ended are missing. */
    public Map<String, CpuUsage> threadsSince(ResourceUsage before) {
        return since(before.threads, threads);
    }

    private static Map<String, CpuUsage> since(Map<Path, Task> before, Map<Path, Task> now) {
        final Map<String, CpuUsage> used = new TreeMap<>();
        now.forEach((place, task) -> {
            final Task earlier = before.get(place);
            used.merge(task.name, earlier == null ? task.use : task.use.since(earlier.use), CpuUsage::and);
        });
        return used;
    }
}
