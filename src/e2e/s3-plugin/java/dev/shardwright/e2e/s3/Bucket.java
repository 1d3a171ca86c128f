package dev.shardwright.e2e.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.Delete;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Reads and writes objects in a bucket. If a request fails, the IOException has the S3 error as its cause. */
record Bucket(Supplier<S3Client> client, String name) {
    private static final int MAX_BATCH_SIZE = 1000;

    /** The objects under a prefix, and the common prefixes of deeper objects. */
    record Listing(List<S3Object> objects, List<String> prefixes) {}

    boolean has(String key) throws IOException {
        return send("Unable to check if object [" + key + "] exists", s3 -> {
            try {
                s3.headObject(r -> r.bucket(name).key(key));
                return true;
            } catch (NoSuchKeyException none) {
                return false;
            }
        });
    }

    /** Reads the bytes from {@code from} to {@code to}, or to the end. The caller must close the stream. */
    InputStream read(String key, long from, Optional<Long> to) throws IOException {
        String range = "bytes=" + from + "-" + to.map(String::valueOf).orElse("");
        try {
            return client.get().getObject(r -> r.bucket(name).key(key).range(isAll(from, to) ? null : range));
        } catch (NoSuchKeyException none) {
            NoSuchFileException missing = new NoSuchFileException(key);
            missing.initCause(none);
            throw missing;
        } catch (SdkException e) {
            throw new IOException("Unable to read object [" + key + "]", e);
        }
    }

    private static boolean isAll(long from, Optional<Long> to) {
        return from == 0 && to.isEmpty();
    }

    void write(String key, byte[] content) throws IOException {
        send(
                "Unable to upload object [" + key + "] using a single upload",
                s3 -> s3.putObject(r -> r.bucket(name).key(key), RequestBody.fromBytes(content)));
    }

    Listing list(String prefix, boolean deep) throws IOException {
        return send("Unable to list objects below [" + prefix + "]", s3 -> {
            Listing all = new Listing(new ArrayList<>(), new ArrayList<>());
            for (ListObjectsV2Response page :
                    s3.listObjectsV2Paginator(r -> r.bucket(name).prefix(prefix).delimiter(deep ? null : "/"))) {
                all.objects().addAll(page.contents());
                page.commonPrefixes().stream().map(CommonPrefix::prefix).forEach(all.prefixes()::add);
            }
            return all;
        });
    }

    /** Deletes these objects. An object that does not exist counts as deleted. */
    void delete(List<String> keys) throws IOException {
        for (int from = 0; from < keys.size(); from += MAX_BATCH_SIZE) {
            List<ObjectIdentifier> some = keys.subList(from, Math.min(keys.size(), from + MAX_BATCH_SIZE)).stream()
                    .map(key -> ObjectIdentifier.builder().key(key).build())
                    .toList();
            DeleteObjectsResponse answer = send(
                    "Unable to delete objects " + keys,
                    s3 -> s3.deleteObjects(r -> r.bucket(name)
                            .delete(Delete.builder().objects(some).quiet(true).build())));
            if (!answer.errors().isEmpty()) {
                throw new IOException("Unable to delete objects: " + answer.errors());
            }
        }
    }

    private interface Request<T> {
        T sendTo(S3Client s3);
    }

    private <T> T send(String errorMessage, Request<T> request) throws IOException {
        try {
            return request.sendTo(client.get());
        } catch (SdkException e) {
            throw new IOException(errorMessage, e);
        }
    }
}
