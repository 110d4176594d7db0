package dev.drydock.course.grade.submission;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Points;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sorts the entries of a class's folder or zip by student. */
final class Export {
    private static final Pattern RECEIPT_NAME = Pattern.compile("\\A[^:\\n]+: (.+) \\((.+)\\)");
    private static final Pattern RECEIPT_FILE = Pattern.compile("Original filename: (.+)\\s+Filename: (.+)");

    private final Map<String, List<Upload>> entries = new TreeMap<>();
    private final Map<String, ExportName> names = new TreeMap<>();
    private final Map<String, Author> fromReceipts = new TreeMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    Export(Points points, List<Upload> uploads) {
        uploads.stream()
                .collect(Collectors.groupingBy(Upload::top, TreeMap::new, Collectors.toList()))
                .forEach(this::add);
        entries.keySet().forEach(entry -> ExportName.of(entry).ifPresent(name -> names.put(entry, name)));
        names.keySet().stream()
                .filter(entry -> names.get(entry).isReceipt())
                .toList()
                .forEach(this::readReceipt);
        Map<String, List<Upload>> others = new TreeMap<>(entries);
        others.keySet().removeAll(names.keySet());
        CanvasNames canvas = new CanvasNames(points, others);
        warnings.addAll(canvas.warnings());
        names.putAll(canvas.accepted());
        for (String entry : entries.keySet()) {
            if (entry.endsWith("/") || Submission.mayBeWhole(points, entry)) {
                names.computeIfAbsent(entry, ExportName::plain);
            } else if (!names.containsKey(entry)) {
                leftOut.add(entry + " (no folder or source file)");
            }
        }
    }

    private void add(String top, List<Upload> uploads) {
        String entry = FileNames.clean(top);
        while (entries.containsKey(entry)) {
            warnings.add("two names differ only in Unicode form, and are listed as " + entry + " and _" + entry);
            entry = "_" + entry;
        }
        entries.put(entry, uploads.stream().filter(Upload::hasContent).toList());
    }

    /** A receipt has the full name, a user name that may contain underscores, and the files that Blackboard has renamed. */
    private void readReceipt(String entry) {
        ExportName receipt = names.get(entry);
        String text = entries.get(entry).getFirst().read(StudentFile::text).orElse("");
        RECEIPT_NAME
                .matcher(text)
                .results()
                .filter(line -> receipt.student().endsWith("_" + line.group(2)))
                .forEach(line -> fromReceipts.put(receipt.student(), new Author(line.group(2), line.group(1), false)));
        RECEIPT_FILE.matcher(text).results().forEach(lines -> {
            String stored = FileNames.clean(lines.group(2));
            String original = FileNames.clean(lines.group(1)).replace('/', '_');
            if (entries.containsKey(stored) && !stored.endsWith("/")) {
                names.putIfAbsent(
                        stored, new ExportName(receipt.student(), receipt.author(), receipt.attempt(), 0, original));
            }
        });
    }

    private Collection<List<String>> byStudent() {
        return names.keySet().stream()
                .collect(Collectors.groupingBy(
                        entry -> names.get(entry).student(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    List<String> warnings() {
        return warnings;
    }

    /** Returns the entries that belong to no student, each with the reason. */
    List<String> leftOut() {
        return leftOut;
    }

    /** Returns the students, each named after their only entry, or after what their entries share. */
    List<HandIn> students() {
        Map<String, HandIn> students = new TreeMap<>();
        for (List<String> group : byStudent()) {
            List<String> work = group.stream()
                    .filter(entry -> !names.get(entry).isReceipt())
                    .toList();
            ExportName last = Collections.max(
                    group.stream().map(names::get).toList(), Comparator.comparingLong(ExportName::upload));
            String name = (work.size() == 1 ? work.getFirst() : last.student()).replace("/", "");
            while (students.containsKey(name)) {
                name += "_";
            }
            students.put(
                    name, new HandIn(name, fromReceipts.getOrDefault(last.student(), last.author()), uploads(work)));
        }
        return List.copyOf(students.values());
    }

    private List<Upload> uploads(List<String> work) {
        List<ExportName> all = work.stream().map(names::get).toList();
        List<Upload> uploads = new ArrayList<>();
        for (String entry : work) {
            ExportName name = names.get(entry);
            List<ExportName> later =
                    all.stream().filter(other -> other.replaces(name)).toList();
            String folder = "";
            if (all.stream().anyMatch(other -> !other.attempt().equals(name.attempt()))) {
                folder = name.attempt() + "/";
            } else if (later.stream().anyMatch(other -> other.file().equals(name.file()))) {
                folder = name.upload() + "/";
            }
            for (Upload upload : entries.get(entry)) {
                uploads.add(new Upload(
                        folder + name.file() + FileNames.clean(upload.belowTop()), later.size(), upload.content()));
            }
        }
        return uploads;
    }
}
