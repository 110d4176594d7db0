package dev.drydock.course.raft;

import dev.drydock.protocol.InputException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The fields that a student has added. They are volatile: kept from handler to handler, and lost in a crash. That includes
 * static fields, as if each server were a process.
 */
final class OwnFields {
    /** The first values of the static fields that are no constants. */
    private final Map<Field, Snapshot> statics = new LinkedHashMap<>();

    private final Snapshot atBoot;
    private final Shape shape;

    /** The only server whose static fields are in place. */
    private RaftNode latest;

    /** Is thrown again by every later step. A search repeats a failure without going back, and would not meet it again. */
    private volatile InputException unrestorable;

    /**
     * Initializes the classes.
     *
     * @param classes that of the node, and then all others
     * @param isShared chooses static fields, by name, that are left alone
     * @throws InputException if a field hides one of {@link RaftNode}, or a static one cannot be saved
     */
    OwnFields(List<Class<?>> classes, Predicate<String> isShared) {
        refuseHiding(classes.getFirst());
        for (Class<?> type : classes) {
            try {
                Class.forName(type.getName(), true, type.getClassLoader());
            } catch (ClassNotFoundException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        for (Class<?> type : classes) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                    statics.put(field, saveStatics(List.of(field)));
                }
            }
        }
        statics.values().removeIf(first -> !first.canChange());
        List<Field> fields = new ArrayList<>(statics.keySet());
        fields.removeIf(field -> isShared.test(Shape.nameOf(field)));
        atBoot = saveStatics(fields);
        fields.addAll(Shape.ofClass(classes.getFirst()).fields());
        shape = Shape.ofFields(fields);
    }

    private static void refuseHiding(Class<?> student) {
        List<String> given = Arrays.stream(RaftNode.class.getDeclaredFields())
                .filter(field -> Modifier.isProtected(field.getModifiers()))
                .map(Field::getName)
                .toList();
        for (Class<?> type = student; type != RaftNode.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (given.contains(field.getName())) {
                    throw new InputException("the field " + field.getName() + " of " + type.getSimpleName()
                            + " hides the one in RaftNode, which the lab saves and checks. Delete yours, and use the"
                            + " inherited one; if yours is something else, such as a logger, rename it");
                }
            }
        }
    }

    private Snapshot saveStatics(List<Field> fields) {
        return new Snapshot(this, Shape.ofFields(fields));
    }

    /** Returns the static fields that could change. */
    List<Field> statics() {
        return List.copyOf(statics.keySet());
    }

    boolean hasChanged(Field staticField) {
        return !statics.get(staticField).equals(saveStatics(List.of(staticField)));
    }

    /** Returns the lock to hold from {@link #restore} to {@link #save}. That of {@link #reset} is this object. */
    Object lockOf(Snapshot saved) {
        return statics.isEmpty() ? saved.root() : this;
    }

    /** Prepares the static fields for a server that boots. */
    void reset() {
        latest = null;
        atBoot.restore();
    }

    Snapshot save(RaftNode node) {
        node.unchangedSince = new Snapshot(node, shape);
        return node.unchangedSince;
    }

    /** Prepares a node for a handler. Unless a search has gone back, it usually still is as it was saved. */
    @SuppressWarnings("ReferenceEquality") // An equal snapshot may be of other objects.
    void restore(Snapshot saved) {
        RaftNode node = (RaftNode) saved.root();
        boolean isInPlace = node.unchangedSince == saved;
        node.unchangedSince = null;
        if (!statics.isEmpty()) {
            isInPlace &= latest == node;
            latest = node;
        }
        if (!isInPlace) {
            try {
                saved.restore();
            } catch (InputException refused) {
                unrestorable = refused;
            }
        }
        if (unrestorable != null) {
            throw unrestorable;
        }
    }
}
