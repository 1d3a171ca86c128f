package dev.shardwright.migration.documents.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.SeqRange;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.HttpDocuments;
import dev.shardwright.migration.documents.worker.client.SourceBytes;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import dev.shardwright.server.ServerClient;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link FakeDocuments} and the real server get the same requests, and their answers must agree. */
@ServerTest
@Tag(ServerTest.EACH_MAJOR)
class DocumentsContractTest {
    private static final List<SeqRange> ALL = List.of(new SeqRange(0, 99));
    private static final int ENOUGH = 1 << 20;

    /** The requests for an index, and what the worker reads from each answer. */
    private record Answers(DocumentsApi api, String index, List<String> noted) {
        void note(String request, Supplier<?> answer) {
            try {
                noted.add(request + ": " + answer.get());
            } catch (DocumentsException e) {
                noted.add(request + ": " + e.why());
            }
        }

        void write(String request, DocumentWrite... writes) {
            note(request, () -> api.write(index, List.of(writes)).stream()
                    .map(WriteResult::effect)
                    .toList());
        }

        void read(String when) {
            DocumentKey first = FakeDocuments.key("a");
            List<String> ids = List.of("a", "b", "none");
            note(when + ", checkpoints", () -> api.checkpoints(index).stream()
                    .map(DocumentsApi.Checkpoints::highest)
                    .toList());
            note(when + ", statistics", () -> api.statistics(List.of(index)).keySet());
            note(
                    when + ", get",
                    () -> api.get(index, List.of(first, FakeDocuments.key("b", "elsewhere")), ENOUGH).stream()
                            .map(found -> found.map(DocumentsContractTest::content))
                            .toList());
            note(when + ", count", () -> api.count(index));
            note(when + ", count of IDs", () -> api.count(index, ids));
            note(when + ", histogram", () -> api.histogram(index, 0, ALL, 2));
            note(when + ", page", () -> api.read(index, 0, ALL, Set.of(), 2, ENOUGH).stream()
                    .map(DocumentsContractTest::content)
                    .toList());
            note(when + ", first key", () -> api.firstKey(index, 0, ALL, Set.of()));
            note(when + ", find", () -> api.find(index, first, ids, ENOUGH).stream()
                    .map(DocumentsContractTest::content)
                    .sorted()
                    .toList());
            note(when + ", locate", () -> api.locate(index, OptionalInt.of(0), ids).values().stream()
                    .sorted()
                    .toList());
            note(when + ", scroll", () -> Stream.of(0, 1)
                    .flatMap(slice -> {
                        DocumentsApi.KeyPage page = api.firstKeys(index, slice, 2);
                        api.endScroll(page.scrollId());
                        return page.keys().stream().map(DocumentKey::id);
                    })
                    .sorted()
                    .toList());
        }
    }

    @Test
    void aMissingIndex(Site site) {
        assertAgree(site, false, answers -> {
            answers.note("uuid", () -> answers.api().uuid(answers.index()));
            answers.read("missing");
        });
    }

    @Test
    void versionsDeletionsAndRefreshes(Site site) {
        assertAgree(site, true, answers -> {
            DocumentKey first = FakeDocuments.key("a");
            answers.read("empty");
            answers.write(
                    "new ones", at(first, 5), at(FakeDocuments.key("b", "own"), 1), at(FakeDocuments.key("c"), 1));
            answers.write("a lower, the same and a higher version", at(first, 4), at(first, 5), at(first, 7));
            answers.read("before the refresh");
            answers.api().refresh(answers.index());
            answers.read("after the refresh");
            answers.note(
                    "a page that is too large", () -> answers.api().read(answers.index(), 0, ALL, Set.of(), 3, 10));

            answers.write("deletions", new DocumentWrite.Delete(first, 0, 1), new DocumentWrite.Delete(first, 3, 1));
            answers.write("a second deletion", new DocumentWrite.Delete(first, 3, 1));
            answers.read("after the deletion");
            answers.write("the version of the deletion, and the next", at(first, 8), at(first, 9));
            answers.write("without a condition", new DocumentWrite.Put(first, source(0)));
            answers.api().refresh(answers.index());
            answers.read("at the end");
        });
    }

    private static void assertAgree(Site site, boolean hasIndex, Consumer<Answers> story) {
        String index = site.name("goods");
        FakeDocuments fake = new FakeDocuments();
        fake.remembersDeletions = Integer.MAX_VALUE;
        ServerClient elastic = site.elastic();
        if (hasIndex) {
            fake.create(index, 1);
            elastic.send("PUT", "/" + index, """
                    {"settings": {"number_of_replicas": 0, "refresh_interval": -1, "gc_deletes": "1h"},
                     "mappings": {"properties": {"n": {"type": "long"}}}}""");
        }
        Authentication login = new Authentication.Basic(elastic.user(), elastic.password());
        try (HttpDocuments real =
                new HttpDocuments(Target.outside(BaseUrl.of(elastic.url()), login, new Trust.Public()), bytes -> {})) {
            Answers ofServer = new Answers(real, index, new ArrayList<>());
            Answers ofFake = new Answers(fake, index, new ArrayList<>());
            story.accept(ofServer);
            story.accept(ofFake);
            assertThat(ofFake.noted()).isNotEmpty().containsExactlyElementsOf(ofServer.noted());
        }
    }

    private static DocumentWrite at(DocumentKey key, long version) {
        return new DocumentWrite.Versioned(key, source(version), version);
    }

    private static SourceBytes source(long number) {
        return SourceBytes.of(("{\"n\":" + number + "}").getBytes(StandardCharsets.UTF_8));
    }

    private static String content(StoredDocument document) {
        return document.key() + " " + document.seqNo() + " " + document.version() + " "
                + document.source().text();
    }
}
