package dev.shardwright.cluster.license.plan;

import dev.shardwright.base.elasticsearch.license.InstalledLicense;
import dev.shardwright.base.elasticsearch.license.LicenseApi.Upload;
import dev.shardwright.base.elasticsearch.license.LicenseType;
import dev.shardwright.base.kubernetes.Timestamps;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Decides whether a license of a file is installed. It compares with what the cluster has, and needs no record of earlier
 * steps. It never removes a license, and never shortens a paid one for a license without more features.
 */
public final class LicenseRule {
    private LicenseRule() {}

    public sealed interface Step {}

    /** The cluster has the license of the file, or one that lasts until that begins. */
    public record Keep() implements Step {}

    public record Install(SignedLicense license) implements Step {}

    /** @param why see {@link LicenseFile#warning} */
    public record Decline(String why) implements Step {}

    /** The license of a file that counts now: that of the highest type, and then with the latest end. */
    public static Optional<SignedLicense> current(LicenseFile file, Instant now) {
        return file.licenses().stream()
                .filter(license -> license.isValidAt(now))
                .max(Comparator.comparing(SignedLicense::type).thenComparing(SignedLicense::end));
    }

    /** @param installed empty if the cluster has no license yet */
    public static Step next(LicenseFile file, Optional<InstalledLicense> installed, Instant now) {
        if (file.defect().isPresent()) {
            return new Decline(file.defect().get().text());
        }
        Optional<SignedLicense> wanted = current(file, now);
        if (wanted.isEmpty()) {
            return withoutValidLicense(file, installed, now);
        }
        if (installed.filter(wanted.get()::is).isPresent()) {
            return new Keep();
        }
        if (installed.isPresent() && isBetter(installed.get(), wanted.get())) {
            return new Decline(
                    "has a license that ends on " + Timestamps.text(wanted.get().end())
                            + ", before the one that the cluster has and keeps. Put the newer file into it: a recovery installs"
                            + " that of the Secret");
        }
        return new Install(wanted.get());
    }

    /** Why Elasticsearch has refused a license; empty if it has not. */
    public static Optional<String> refusal(Upload upload) {
        String refused = "has a license that Elasticsearch refuses";
        return switch (upload) {
            case ACCEPTED -> Optional.empty();
            case INVALID -> Optional.of(refused + ": its signature does not fit its content. " + LicenseFile.UNCHANGED);
            case EXPIRED -> Optional.of(refused + " as expired. Put a new one into it");
            case UNUSABLE ->
                Optional.of(refused + ": it cannot be read, or xpack.license.upload.types or FIPS mode excludes its"
                        + " type. " + LicenseFile.UNCHANGED + ", and check these settings");
        };
    }

    private static boolean isBetter(InstalledLicense installed, SignedLicense wanted) {
        boolean hasAllFeatures = LicenseType.of(installed.type())
                .map(type -> type.isPaid() && type.compareTo(wanted.type()) >= 0)
                .orElse(true);
        return hasAllFeatures && lastsBeyond(installed, wanted.end());
    }

    private static boolean lastsBeyond(InstalledLicense installed, Instant time) {
        return !installed.expired() && installed.end().filter(time::isBefore).isPresent();
    }

    private static Step withoutValidLicense(LicenseFile file, Optional<InstalledLicense> installed, Instant now) {
        Optional<Instant> start = file.licenses().stream()
                .map(SignedLicense::start)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
        if (start.isEmpty()) {
            Instant end = file.licenses().stream()
                    .map(SignedLicense::end)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            return new Decline("has a license that expired on " + Timestamps.text(end) + ". Put a new one into it");
        }
        // A license ends in the last millisecond of a day, and its renewal begins in the first of the next.
        if (installed.isPresent() && lastsBeyond(installed.get(), start.get().minusSeconds(1))) {
            return new Keep();
        }
        return new Decline("has a license that begins only on " + Timestamps.text(start.get())
                + ", and is installed then. If you need one earlier, put that into it");
    }
}
