package dev.shardwright.migration.documents.worker.client;

/** A request about documents has no complete answer. */
public final class DocumentsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Cause {
        /** The request or its answer is too large. One with fewer documents can succeed. */
        TOO_LARGE,
        INDEX_GONE,
        /** The login or the certificate is not accepted. */
        LOGIN,
        /** The server asks for fewer requests, or does not answer in time. */
        BUSY,
        /** The index cannot have this document. */
        REFUSED,
        OTHER
    }

    private final Cause why;

    public DocumentsException(Cause why, String message) {
        super(message);
        this.why = why;
    }

    public Cause why() {
        return why;
    }
}
