package dev.shardwright.compatibility;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The texts in the compiled classes of the operator: constants, values of annotations, and names. Comments are not among them. */
final class CompiledTexts {
    private CompiledTexts() {}

    /** One set for each class below the folder. */
    static List<Set<String>> ofClasses(Path folder) throws IOException {
        List<Set<String>> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
                classes.add(constantPool(file));
            }
        }
        return classes;
    }

    /** The Java Virtual Machine Specification, section 4.4. */
    private static Set<String> constantPool(Path file) throws IOException {
        Set<String> texts = new HashSet<>();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
        in.skipNBytes(8);
        int remaining = in.readUnsignedShort() - 1;
        while (remaining > 0) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.add(in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException(file + " has a constant of the unknown type " + tag);
            }
            remaining -= tag == 5 || tag == 6 ? 2 : 1;
        }
        return texts;
    }
}
