import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes the classes of the libraries smaller, while the image is made. The class cache contains each method of a loaded
 * class, and all of the cache is resident memory. Two things are removed:
 *
 * <ul>
 *   <li>The names of local variables. Stack traces keep their files and lines.
 *   <li>The methods of the Kubernetes client's builders that no code in the jar can call. These classes have about 15
 *       methods for each field, and no library calls them by reflection.
 * </ul>
 *
 * <p>Argument: the jar, which is changed in place. Needs JDK 24 or newer.
 */
final class SlimJar {
    /** The libraries that each operator loads. To rewrite the others would only take time. */
    private static final Pattern LIBRARY =
            Pattern.compile("/(io|com/fasterxml|org/(apache/hc|bouncycastle/asn1|eclipse|jboss|yaml))/.*");

    private static final Pattern BUILDER = Pattern.compile("io/fabric8/.*Fluent(\\$\\w+)?");

    /** The stack maps are copied. To compute them needs the optional libraries that are not in the jar. */
    private static final ClassFile FORMAT = ClassFile.of(
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE);

    /** Names with descriptors, but without classes: a call keeps each method that it could reach. Java calls these. */
    private final Set<String> called =
            new HashSet<>(Set.of("equals(Ljava/lang/Object;)Z", "hashCode()I", "toString()Ljava/lang/String;"));

    private final Map<String, List<MethodModel>> notCalledYet = new HashMap<>();

    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]));
                Stream<Path> files = Files.walk(jar.getPath("/"))) {
            new SlimJar()
                    .run(files.filter(file -> file.toString().endsWith(".class"))
                            .toList());
        }
    }

    private void run(List<Path> classes) throws IOException {
        for (Path file : classes) {
            findCalls(FORMAT.parse(file));
        }
        for (Path file : classes) {
            if (LIBRARY.matcher(file.toString()).matches()) {
                Files.write(file, slim(FORMAT.parse(file)));
            }
        }
    }

    private void findCalls(ClassModel type) {
        boolean builder = isBuilder(type);
        for (PoolEntry constant : type.constantPool()) {
            if (constant instanceof MethodHandleEntry lambda) {
                call(lambda.reference());
            } else if (!builder && constant instanceof MemberRefEntry member) {
                call(member);
            }
        }
        if (!builder) {
            return;
        }
        for (MethodModel method : type.methods()) {
            if (isNeeded(method)) {
                follow(method);
            } else {
                notCalledYet
                        .computeIfAbsent(signature(method), key -> new ArrayList<>())
                        .add(method);
            }
        }
    }

    private void call(MemberRefEntry member) {
        String signature = member.name().stringValue() + member.type().stringValue();
        if (called.add(signature)) {
            notCalledYet.getOrDefault(signature, List.of()).forEach(this::follow);
        }
    }

    private void follow(MethodModel method) {
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            if (element instanceof InvokeInstruction invoke) {
                call(invoke.method());
            }
        }
    }

    private boolean isNeeded(MethodModel method) {
        return method.methodName().stringValue().startsWith("<") || called.contains(signature(method));
    }

    private byte[] slim(ClassModel type) {
        boolean builder = isBuilder(type);
        return FORMAT.transformClass(type, (copy, element) -> {
            if (!(element instanceof MethodModel method)) {
                copy.with(element);
            } else if (!builder || isNeeded(method)) {
                copy.transformMethod(method, SlimJar::copy);
            }
        });
    }

    private static void copy(MethodBuilder method, MethodElement element) {
        if (!(element instanceof CodeModel code)) {
            method.with(element);
            return;
        }
        method.withCode(copy -> {
            code.forEach(copy);
            code.findAttribute(Attributes.stackMapTable()).ifPresent(copy);
        });
    }

    private static boolean isBuilder(ClassModel type) {
        return BUILDER.matcher(type.thisClass().asInternalName()).matches();
    }

    private static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }
}
