package dev.shardwright.bench;

import dev.shardwright.bench.documents.DocumentsSection;
import dev.shardwright.bench.documents.MappingSection;
import dev.shardwright.bench.eck.EckSection;
import dev.shardwright.bench.sections.CatalogSection;
import dev.shardwright.bench.sections.ChoiceSection;
import dev.shardwright.bench.sections.ContentSection;
import dev.shardwright.bench.sections.FleetSection;
import dev.shardwright.bench.sections.NamespacesSection;
import dev.shardwright.bench.sections.PreviewSection;
import dev.shardwright.bench.sections.RecoverySection;
import dev.shardwright.bench.sections.RestartsSection;
import dev.shardwright.bench.sections.ShardsSection;
import dev.shardwright.bench.sections.StandbySection;
import dev.shardwright.bench.sections.StartSection;
import dev.shardwright.bench.sections.StatusSection;
import dev.shardwright.bench.sections.SwitchSection;
import dev.shardwright.bench.sections.WatchingSection;
import dev.shardwright.bench.sections.WideRestartSection;
import dev.shardwright.bench.sections.ZonesSection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sections of the benchmark, in the order in which they run and are shown. */
final class Sections {
    private Sections() {}

    private static List<Section> usual() {
        return List.of(
                new FleetSection(BenchSetting.FLEET.number()),
                new FleetSection(BenchSetting.FLEET.number() * TenTimes.FACTOR),
                new EckSection(),
                new StartSection(),
                new ShardsSection(),
                new RecoverySection(),
                new ChoiceSection(),
                new CatalogSection(),
                new PreviewSection(),
                new StatusSection());
    }

    /** With these, a run would take more than 75 minutes. */
    private static List<Section> onlyByName() {
        return List.of(
                new NamespacesSection(),
                new ZonesSection(),
                new ContentSection(),
                new WatchingSection(),
                new WideRestartSection(),
                new RestartsSection(),
                new DocumentsSection(),
                new MappingSection(),
                new StandbySection(),
                new SwitchSection());
    }

    private static Stream<Section> all() {
        return Stream.concat(usual().stream(), onlyByName().stream());
    }

    static List<String> names() {
        return all().map(Section::name).toList();
    }

    /**
     * The sections with these names, or the usual ones if there is no name.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    static List<Section> select(List<String> names) {
        for (String name : names) {
            if (!names().contains(name)) {
                throw new IllegalArgumentException(
                        "SECTIONS: there is no section %s. Choose from %s (these run by default), and %s."
                                .formatted(name, listed(usual()), listed(onlyByName())));
            }
        }
        return names.isEmpty()
                ? usual()
                : all().filter(section -> names.contains(section.name())).toList();
    }

    private static String listed(List<Section> sections) {
        return sections.stream().map(Section::name).collect(Collectors.joining(", "));
    }
}
