import static java.lang.constant.ConstantDescs.CD_Map;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes out of Elasticsearch 8 and 9 what costs seconds at each start and no test is about: the check of what plugins may do,
 * which changes classes of the JDK and so rules out class data archives, the search for duplicate classes in plugins, and most
 * iterations of key derivations. The argument is the home of Elasticsearch.
 */
final class QuickStart {
    private static final ClassDesc STREAM = ClassDesc.of("java.util.stream.Stream");

    private final Path home;

    private QuickStart(Path home) {
        this.home = home;
    }

    public static void main(String[] args) throws IOException {
        QuickStart elasticsearch = new QuickStart(Path.of(args[0]));
        elasticsearch.skipEntitlements();
        // These only save time. A version without such a method stays as it is.
        elasticsearch.begin("lib", "org.elasticsearch.plugins.PluginsUtils", "checkBundleJarHell", CodeBuilder::return_);
        elasticsearch.begin(
                "lib",
                "org.elasticsearch.common.settings.KeyStoreWrapper",
                "getKdfIterationCountForVersion",
                code -> code.iconst_1().ireturn());
        elasticsearch.begin(
                "modules/x-pack-security",
                "org.elasticsearch.xpack.security.authc.TokenService",
                "computeSecretKey",
                code -> code.iconst_1().istore(code.parameterSlot(2)));
    }

    /** Versions from 8.18 have this check. A node with only a part of it does not start, so all four changes must apply. */
    private void skipEntitlements() throws IOException {
        boolean hasCheck = begin(
                "lib",
                "org.elasticsearch.entitlement.runtime.policy.PolicyUtils",
                "createPluginPolicies",
                code -> code.invokestatic(CD_Map, "of", MethodTypeDesc.of(CD_Map), true).areturn());
        if (!hasCheck) {
            return;
        }
        boolean skipped = begin(
                        "lib/tools/server-cli",
                        "org.elasticsearch.server.cli.SystemJvmOptions",
                        "maybeAttachEntitlementAgent",
                        code -> code.invokestatic(STREAM, "empty", MethodTypeDesc.of(STREAM), true).areturn())
                && begin("lib", "org.elasticsearch.entitlement.bootstrap.EntitlementBootstrap", "bootstrap", CodeBuilder::return_)
                && begin("lib", "org.elasticsearch.bootstrap.Elasticsearch", "entitlementSelfTest", CodeBuilder::return_);
        if (!skipped) {
            throw new IllegalStateException("This version checks entitlements in another way. Adapt skipEntitlements.");
        }
    }

    /** Puts code before that of a method of a class in one of the folder's jars. Returns whether there is such a method. */
    private boolean begin(String folder, String type, String method, Consumer<CodeBuilder> code) throws IOException {
        for (Path jar : jars(folder)) {
            try (FileSystem files = FileSystems.newFileSystem(jar)) {
                Path file = files.getPath(type.replace('.', '/') + ".class");
                if (Files.exists(file) && hasOne(Files.readAllBytes(file), method)) {
                    FileTime time = Files.getLastModifiedTime(file);
                    Files.write(file, begun(Files.readAllBytes(file), method, code));
                    Files.setLastModifiedTime(file, time);
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasOne(byte[] type, String method) {
        return ClassFile.of().parse(type).methods().stream().filter(m -> m.methodName().equalsString(method)).count() == 1;
    }

    private List<Path> jars(String folder) throws IOException {
        try (Stream<Path> found = Files.list(home.resolve(folder))) {
            return found.filter(p -> p.toString().endsWith(".jar")).toList();
        }
    }

    private static byte[] begun(byte[] type, String method, Consumer<CodeBuilder> code) {
        // Code that is never reached has no local variables that a debugger could show.
        ClassFile format = ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG);
        var model = format.parse(type);
        CodeTransform first = new CodeTransform() {
            @Override
            public void atStart(CodeBuilder builder) {
                code.accept(builder);
            }

            @Override
            public void accept(CodeBuilder builder, CodeElement element) {
                builder.with(element);
            }
        };
        return format.transformClass(
                model, ClassTransform.transformingMethodBodies(m -> m.methodName().equalsString(method), first));
    }
}
