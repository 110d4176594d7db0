package dev.drydock.imports.nginx;

import dev.drydock.imports.draft.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Replaces includes by their files, from the disk or from the output of {@code nginx -T}. Those not found remain. */
final class Includes {
    private static final int LARGEST_FILE = 16 << 20;
    private static final int MOST_STEPS = 2_000_000;
    private static final Pattern DUMPED = Pattern.compile("(?m)^# configuration file ([^\\x00\\r\\n]+):$");
    private static final Pattern INSTALLED =
            Pattern.compile("^/(etc|usr/local|opt)/([^/]+/){0,2}?(openresty/nginx|openresty|nginx)/(conf/)?");
    private static final Pattern GLOB = Pattern.compile("[*?\\[]");

    private final Map<Path, List<Statement>> parsed = new TreeMap<>();
    private final Set<Path> open = new HashSet<>();
    private final boolean dump;
    private final Path folder;
    private final List<Statement> statements;
    private int steps;

    Includes(InputFile file) {
        String text = file.text(LARGEST_FILE);
        Path main = real(file.path());
        Path named = file.path();
        Matcher header = DUMPED.matcher(text);
        dump = header.find()
                && text.substring(0, header.start()).lines().allMatch(line -> line.matches("(nginx: |\\d{4}/).*|"));
        if (dump) {
            main = Path.of(header.group(1)).normalize();
            named = main;
            split(file, text, header);
        } else {
            parsed.put(main, Parser.parse(file.path().toString(), text, 1));
        }
        boolean fragment = !dump && main.toString().matches(".*/(\\w+\\.d|sites-\\w+)/[^/]+");
        folder = named.resolveSibling(fragment ? ".." : "").normalize();
        open.add(main);
        statements = expand(parsed.get(main), 0);
    }

    List<Statement> statements() {
        return statements;
    }

    boolean hasRead(InputFile file) {
        return parsed.containsKey(real(file.path()));
    }

    private void split(InputFile file, String text, Matcher header) {
        int line = (int) text.substring(0, header.start()).lines().count() + 1;
        for (boolean more = true; more; ) {
            Path name = Path.of(header.group(1)).normalize();
            int start = header.start();
            more = header.find();
            String part = text.substring(start, more ? header.start() : text.length());
            parsed.put(name, Parser.parse(file.path().toString(), part, line));
            line += (int) part.lines().count();
        }
    }

    private List<Statement> expand(List<Statement> block, int depth) {
        List<Statement> all = new ArrayList<>();
        for (Statement each : block) {
            steps += 1 + each.arguments().size();
            if (steps > MOST_STEPS || depth > Parser.DEEPEST) {
                throw each.place()
                        .error("a configuration must have at most 2 million words and included files, nested at most "
                                + Parser.DEEPEST + " deep; import a part of it");
            } else if (each.is("include")) {
                include(each, depth, all);
            } else {
                all.add(new Statement(each.name(), each.arguments(), expand(each.body(), depth + 1), each.place()));
            }
        }
        return all;
    }

    private void include(Statement include, int depth, List<Statement> all) {
        try {
            for (Path file : matches(include.value())) {
                if (dump ? !parsed.containsKey(file) : !Files.isRegularFile(file)) {
                    all.add(include);
                    continue;
                }
                Path key = dump ? file : real(file);
                if (!open.add(key)) {
                    throw include.place().error("a file must not include itself, even through other files");
                }
                parsed.computeIfAbsent(
                        key, absent -> Parser.parse(file.toString(), new InputFile(file, "").text(LARGEST_FILE), 1));
                all.addAll(expand(parsed.get(key), depth + 1));
                open.remove(key);
            }
        } catch (IOException | InvalidPathException | PatternSyntaxException notFound) {
            all.add(include);
        }
    }

    private List<Path> matches(String pattern) throws IOException {
        if (dump) {
            Path path = folder.resolve(pattern).normalize();
            return GLOB.matcher(pattern).find() ? matching(parsed.keySet().stream(), path) : List.of(path);
        }
        Path path = Path.of(inCopy(pattern));
        List<Path> found = List.of(path.isAbsolute() ? path.getRoot() : folder);
        for (Path part : path) {
            List<Path> next = new ArrayList<>();
            for (Path parent : found) {
                for (Path name : names(parent, part)) {
                    // The links in a copy of sites-enabled still point into /etc/nginx.
                    Path file = parent.resolve(name);
                    String target = Files.isSymbolicLink(file)
                            ? Files.readSymbolicLink(file).toString()
                            : "";
                    next.add(inCopy(target).equals(target) ? file : folder.resolve(inCopy(target)));
                }
            }
            found = next;
        }
        return found;
    }

    private List<Path> names(Path parent, Path part) throws IOException {
        if (!GLOB.matcher(part.toString()).find() || !Files.isDirectory(parent) || steps > MOST_STEPS) {
            return Files.isRegularFile(parent) ? List.of() : List.of(part);
        }
        try (Stream<Path> files = Files.list(parent)) {
            return matching(
                    files.map(Path::getFileName).filter(name -> !name.toString().startsWith(".")), part);
        }
    }

    private List<Path> matching(Stream<Path> files, Path glob) throws IOException {
        if (glob.toString().chars().filter(c -> c == '*').count() > 4) {
            throw new IOException("too many wildcards to match quickly");
        }
        PathMatcher matcher = glob.getFileSystem().getPathMatcher("glob:" + glob);
        List<Path> all = files.toList();
        steps += all.size();
        return all.stream().filter(matcher::matches).sorted().toList();
    }

    /** Makes a path inside an installation relative, so that a copy is never mixed with this machine's own files. */
    private String inCopy(String path) {
        return path.startsWith(folder.toAbsolutePath().normalize() + "/")
                ? path
                : INSTALLED.matcher(path).replaceFirst("");
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException pipe) {
            return file;
        }
    }
}
