package dev.shardwright.kubernetes.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.builder.Editable;
import io.fabric8.kubernetes.api.model.AnyType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares the reading of a field of a Kubernetes object only when a document has this field. Jackson otherwise
 * inspects all classes that a pod can contain, such as 30 kinds of volumes, and keeps their methods and annotations in
 * the heap.
 */
public final class DeferredProperties extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    private DeferredProperties() {}

    /** For each object mapper that reads pods or their templates. */
    public static Module module() {
        return new SimpleModule("deferred-properties").setDeserializerModifier(new DeferredProperties());
    }

    @Override
    public BeanDeserializerBuilder updateBuilder(
            DeserializationConfig config, BeanDescription description, BeanDeserializerBuilder builder) {
        if (!isModel(description.getType())) {
            return builder;
        }
        List<SettableBeanProperty> properties = new ArrayList<>();
        builder.getProperties().forEachRemaining(properties::add);
        for (SettableBeanProperty property : properties) {
            JavaType type = property.getType();
            if (!property.hasValueDeserializer() && isModel(type.isContainerType() ? type.getContentType() : type)) {
                builder.addOrReplaceProperty(property.withValueDeserializer(new Deferred(property)), true);
            }
        }
        return builder;
    }

    /** Whether this is a generated class of the client, with plain fields. */
    private static boolean isModel(JavaType type) {
        return type.isTypeOrSubTypeOf(Editable.class) && !type.isTypeOrSubTypeOf(AnyType.class);
    }

    private static final class Deferred extends JsonDeserializer<Object> {
        private final BeanProperty property;
        private volatile JsonDeserializer<Object> found;

        Deferred(BeanProperty property) {
            this.property = property;
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return find(context).deserialize(parser, context);
        }

        @Override
        public Object getNullValue(DeserializationContext context) throws JsonMappingException {
            return find(context).getNullValue(context);
        }

        @Override
        public Object getEmptyValue(DeserializationContext context) throws JsonMappingException {
            return find(context).getEmptyValue(context);
        }

        private JsonDeserializer<Object> find(DeserializationContext context) throws JsonMappingException {
            if (found == null) {
                found = context.findContextualValueDeserializer(property.getType(), property);
            }
            return found;
        }
    }
}
