package io.lockstep.python;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts modules of the package {@code lockstep}: the one that the interpreter has installed, or else the engine's own copy. */
public final class Python {
    private static final String BOOTSTRAP = """
        import importlib, os, sys
        if sys.version_info < (3, 10):
            sys.exit("version mismatch: %s is Python %d.%d, but Lockstep needs 3.10 or newer: set LOCKSTEP_PYTHON"
                     % (sys.executable, sys.version_info[0], sys.version_info[1]))
        if "LOCKSTEP_UID" in os.environ:
            import pwd
            uid = int(os.environ.pop("LOCKSTEP_UID"))
            try:
                user = pwd.getpwuid(uid)
                os.initgroups(user.pw_name, user.pw_gid)
                os.setgid(user.pw_gid)
                os.environ.update(HOME=user.pw_dir, USER=user.pw_name, LOGNAME=user.pw_name)
            except KeyError:
                os.setgroups([])
                os.setgid(uid)
                os.environ["HOME"] = os.getcwd()
            os.setuid(uid)
        sys.path[:] = [folder for folder in sys.path if folder] + [sys.argv.pop(1)]
        try:
            main = importlib.import_module(sys.argv.pop(1)).main
        except ImportError as error:
            sys.exit("%s: %s. Run 'pip install numpy', or set LOCKSTEP_PYTHON to a Python that has it"
                     % (sys.executable, error))
        sys.exit(main())
        """;

    private Python() {}

    /** The environment variable LOCKSTEP_PYTHON, or {@code python3} on the path. */
    public static String interpreter() {
        final String configured = System.getenv("LOCKSTEP_PYTHON");
        return configured == null || configured.isBlank() ? "python3" : configured;
    }

    /** A process that calls the function {@code main} of a module, with the arguments in {@code sys.argv} and unbuffered output. */
    public static ProcessBuilder command(String module, String... arguments) {
        final String home = System.getProperty("lockstep.home", System.getProperty("lockstep.root", "."));
        final Path ownCopy = Path.of(home, "gateway-ingress", "python").toAbsolutePath();
        final List<String> command =
                new ArrayList<>(List.of(interpreter(), "-u", "-c", BOOTSTRAP, ownCopy.toString(), module));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putIfAbsent("PYTHONHASHSEED", "0"); // a set of strings has the same order in every run
        return builder;
    }

    /** Makes a {@link #command} of root continue as another user, before it imports the module. */
    static void runAs(ProcessBuilder command, int uid) {
        command.environment().put("LOCKSTEP_UID", Integer.toString(uid));
    }

    /** Starts a {@link #command}, whose errors go to the standard error of this process. */
    public static Process start(ProcessBuilder command) throws BotException {
        try {
            return command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException e) {
            throw new BotException(
                    "cannot start " + command.command().getFirst()
                            + ": install Python 3.10 or newer with NumPy, or set LOCKSTEP_PYTHON to its path",
                    e);
        }
    }

    /** Whether the interpreter is new enough and has NumPy. */
    public static boolean isAvailable() {
        return isAvailable("numpy");
    }

    /** Whether the interpreter is new enough and has a module. */
    public static boolean isAvailable(String module) {
        try {
            final Process process = new ProcessBuilder(
                            interpreter(), "-c", "import " + module + ", sys; sys.exit(sys.version_info < (3, 10))")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            final boolean isAvailable = process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0;
            process.destroyForcibly();
            return isAvailable;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
