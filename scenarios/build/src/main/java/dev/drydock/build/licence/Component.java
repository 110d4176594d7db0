package dev.drydock.build.licence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A piece of third-party software, with the texts that must accompany its copies. */
public final class Component {
    final String title;
    final String licence;
    final List<String> remarks = new ArrayList<>();

    /** By the names of their files. */
    final Map<String, String> texts = new TreeMap<>();

    /**
     * Creates one without texts.
     *
     * @param title its name and version
     * @param licence the name of its licence
     */
    public Component(String title, String licence) {
        this.title = title;
        this.licence = licence;
    }

    /** Adds a line to its entry in the list, unless the line is empty. */
    public Component remark(String line) {
        if (!line.isBlank()) {
            remarks.add(line.strip());
        }
        return this;
    }

    /** Adds the content of a licence or notice file. */
    public Component text(String file, String content) {
        texts.put(
                file, content.replace("\r\n", "\n").replaceFirst("^\\s*\n", "").stripTrailing());
        return this;
    }
}
