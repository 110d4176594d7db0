package dev.drydock.jvm.guest;

import dev.drydock.engine.node.guest.PerTrial;
import dev.drydock.jvm.rewrite.Escape;
import dev.drydock.jvm.rewrite.FreshClasses;
import dev.drydock.jvm.rewrite.RewritingLoader;
import dev.drydock.jvm.rewrite.Singletons;
import dev.drydock.jvm.rewrite.VirtualProcess;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;

/** The provider of a guest, loaded a second time with its library rewritten. */
public final class RewrittenProvider<O extends Record> implements PerTrial<O> {
    private static volatile Copies copies = new Copies();

    private static final class Copies extends ClassValue<Class<?>> {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            ClassLoader source = type.getClassLoader();
            try {
                return new RewritingLoader(source, source, List.of()).loadClass(type.getName());
            } catch (ClassNotFoundException e) {
                throw new InputException("cannot load " + type.getName() + " again", e);
            }
        }
    }

    private static final ClassValue<Boolean> HAS_SINGLETONS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.getClassLoader() instanceof RewritingLoader library && Singletons.areIn(library, type);
        }
    };

    private final GuestProvider<O> inner;

    /** Null unless this provider serves only one trial. */
    private final FreshClasses classes;

    private RewrittenProvider(GuestProvider<O> inner, FreshClasses classes) {
        this.inner = inner;
        this.classes = classes;
    }

    /** Makes every library load anew when it is next used. */
    public static void forgetAll() {
        copies = new Copies();
    }

    /** Returns the rewritten provider; the original if it declines, or if its classes are not rewritten. */
    public static GuestProvider<?> of(GuestProvider<?> original) {
        Class<?> copy = original.isRewritten() ? copies.get(original.getClass()) : original.getClass();
        if (copy.equals(original.getClass())) {
            return original;
        }
        try {
            return new RewrittenProvider<>(
                    (GuestProvider<?>) copy.getConstructor().newInstance(), null);
        } catch (ReflectiveOperationException | Escape e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            throw cause instanceof Escape escape
                    ? RewrittenGuest.refusal("the guest " + original.name(), escape)
                    : new InputException("cannot create " + copy.getName() + ": " + cause, cause);
        }
    }

    /** The nodes of a trial share their classes, because they pass objects to each other. */
    @Override
    public GuestProvider<O> forTrial() {
        if (!HAS_SINGLETONS.get(inner.getClass())) {
            return this;
        }
        FreshClasses fresh = new FreshClasses((RewritingLoader) inner.getClass().getClassLoader(), any -> true);
        try {
            VirtualProcess process = VirtualProcess.atStart(fresh);
            return new RewrittenProvider<>(process.call(() -> providerIn(fresh)), fresh);
        } catch (Escape escape) {
            throw RewrittenGuest.refusal("the guest " + name(), escape);
        }
    }

    @Override
    public Class<?> source() {
        return inner.getClass();
    }

    @SuppressWarnings("unchecked") // It gets only options of its own classes.
    private GuestProvider<O> providerIn(FreshClasses fresh) {
        return (GuestProvider<O>) fresh.provider(inner.getClass());
    }

    @Override
    public Guest boot(O options, Start start, Host host) {
        return new RewrittenGuest(
                start.self(),
                host,
                classes,
                own -> inner.boot(classes == null ? options : FreshOptions.in(classes, options), start, own));
    }

    @Override
    public String name() {
        return inner.name();
    }

    @Override
    public String summary() {
        return inner.summary();
    }

    @Override
    public O defaults() {
        return inner.defaults();
    }

    @Override
    public void check(O options, int members) {
        inner.check(options, members);
    }

    @Override
    public boolean servesAnywhere() {
        return inner.servesAnywhere();
    }

    @Override
    public boolean storesIntegers() {
        return inner.storesIntegers();
    }

    @Override
    public Optional<String> whyNotRepeatable(O options) {
        return inner.whyNotRepeatable(options);
    }

    @Override
    public int bytes(Object message) {
        return inner.bytes(message);
    }

    @Override
    public String describe(Object message) {
        return (message.getClass().getClassLoader() instanceof FreshClasses fresh ? providerIn(fresh) : inner)
                .describe(message);
    }
}
