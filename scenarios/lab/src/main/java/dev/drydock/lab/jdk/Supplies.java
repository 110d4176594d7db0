package dev.drydock.lab.jdk;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.teavm.classlib.ReflectionContext;
import org.teavm.classlib.ReflectionSupplier;
import org.teavm.classlib.ResourceSupplier;
import org.teavm.classlib.ResourceSupplierContext;
import org.teavm.model.ClassReader;
import org.teavm.model.ElementModifier;
import org.teavm.model.FieldReader;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodReader;

/** Names what the module must contain although no code mentions it: files, and what is called by reflection. */
public final class Supplies implements ReflectionSupplier, ResourceSupplier {
    private Set<String> found;

    @Override
    public String[] supplyResources(ResourceSupplierContext context) {
        return text(context.getClassLoader(), ResourceList.FILE).split("\n", -1);
    }

    @Override
    @SuppressWarnings(
            "deprecation") // The method that replaces it is asked too late for classes found by their names alone.
    public Collection<String> getClassesFoundByName(ReflectionContext context) {
        if (found == null) {
            found = new TreeSet<>();
            for (String line : text(context.getClassLoader(), Records.FILE).split("\n", -1)) {
                String[] cells = line.split("\t", -1);
                if (cells[0].equals(Records.RECORD) || cells[0].equals(Records.SEALED)) {
                    found.add(cells[1]);
                } else if (!cells[0].equals(Records.ABOUT) && cells[1].contains("<")) {
                    found.addAll(List.of(cells[1].split("[<>,]+")));
                }
            }
        }
        return found;
    }

    @Override
    public boolean isClassFoundByName(ReflectionContext context, String name) {
        return getClassesFoundByName(context).contains(name);
    }

    private static String text(ClassLoader loader, String file) {
        try (InputStream in =
                loader.getResourceAsStream(Supplies.class.getPackageName().replace('.', '/') + "/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClassReader record(ReflectionContext context, String name) {
        ClassReader type =
                isClassFoundByName(context, name) ? context.getClassSource().get(name) : null;
        return type != null && "java.lang.Record".equals(type.getParent()) ? type : null;
    }

    /** The constants with the defaults of options. */
    @Override
    public Collection<String> getAccessibleFields(ReflectionContext context, String name) {
        ClassReader type = record(context, name);
        return type == null
                ? List.of()
                : type.getFields().stream()
                        .map(FieldReader::getName)
                        .filter(each -> each.matches("DEFAULTS?"))
                        .toList();
    }

    /** Constructors and accessors of records. */
    @Override
    public Collection<MethodDescriptor> getAccessibleMethods(ReflectionContext context, String name) {
        ClassReader type = record(context, name);
        if (type == null) {
            return List.of();
        }
        Set<String> components = new HashSet<>();
        for (FieldReader field : type.getFields()) {
            if (!field.hasModifier(ElementModifier.STATIC)) {
                components.add(field.getName());
            }
        }
        return type.getMethods().stream()
                .filter(method -> method.getName().equals("<init>")
                        || (method.parameterCount() == 0 && components.contains(method.getName())))
                .map(MethodReader::getDescriptor)
                .toList();
    }
}
