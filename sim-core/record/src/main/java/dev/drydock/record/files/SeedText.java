package dev.drydock.record.files;

import dev.drydock.record.ExactNumbers;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import java.io.Serial;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.VirtualBeanPropertyWriter;
import tools.jackson.databind.util.Annotations;

/** Writes a seed as text too, if it has too many digits for readers without 64-bit integers. */
final class SeedText extends VirtualBeanPropertyWriter {
    static final String KEY = "seedText";

    @Serial
    private static final long serialVersionUID = 1;

    /** Called by the mapper. */
    SeedText() {}

    private SeedText(BeanPropertyDefinition property, Annotations annotations, JavaType type) {
        super(property, annotations, type);
    }

    @Override
    protected Object value(Object bean, JsonGenerator out, SerializationContext context) {
        long seed = bean instanceof TrialRecord trial ? trial.seed() : ((RunRecord) bean).seed();
        return ExactNumbers.text(seed).orElse(null);
    }

    @Override
    public VirtualBeanPropertyWriter withConfig(
            MapperConfig<?> config, AnnotatedClass declaring, BeanPropertyDefinition property, JavaType type) {
        return new SeedText(property, declaring.getAnnotations(), type);
    }
}
