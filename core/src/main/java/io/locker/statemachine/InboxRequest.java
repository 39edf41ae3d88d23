package io.locker.statemachine;

/**
 * A request that a client posts to the inbox of a lock, for the next writer of the document to apply. Posting never
 * conflicts, and the request may wait. It is encoded as one line of text.
 */
public sealed interface InboxRequest {
    ClaimId id();

    /** Returns the request as one line without a line terminator, in the format that {@link #decode} reads. */
    String encode();

    /** Adds a claim. */
    record NewClaim(Claim claim) implements InboxRequest {
        @Override
        public ClaimId id() {
            return claim.id();
        }

        @Override
        public String encode() {
            return LineCodec.line(out -> out.fact("claim").claim(claim));
        }
    }

    /** Removes a claim, whatever its state. */
    record Withdraw(ClaimId id) implements InboxRequest {
        @Override
        public String encode() {
            return LineCodec.line(out -> out.fact("withdraw").id(id));
        }
    }

    /** Ends a hold. */
    record Release(ClaimId id) implements InboxRequest {
        @Override
        public String encode() {
            return LineCodec.line(out -> out.fact("release").id(id));
        }
    }

    /** Creates a request that adds a claim. */
    static InboxRequest claim(Claim claim) {
        return new NewClaim(claim);
    }

    /** Creates a request that removes a claim. */
    static InboxRequest withdraw(ClaimId id) {
        return new Withdraw(id);
    }

    /** Creates a request that ends a hold. */
    static InboxRequest release(ClaimId id) {
        return new Release(id);
    }

    /** Returns whether an encoded request adds a claim rather than removes one, without decoding it. */
    static boolean isClaim(String text) {
        return text.startsWith("claim ");
    }

    /**
     * Decodes a request.
     *
     * @throws UnreadableDataException if this version of Locker does not recognize the request
     */
    static InboxRequest decode(String text) {
        try {
            LineCodec.Reader reader = new LineCodec.Reader(text);
            InboxRequest request = read(reader.word(), reader);
            reader.end();
            return request;
        } catch (IllegalArgumentException e) {
            throw new UnreadableDataException(
                    "The request cannot be read. why=\"" + e.getMessage() + "\" text=" + text, e);
        }
    }

    private static InboxRequest read(String kind, LineCodec.Reader reader) {
        return switch (kind) {
            case "claim" -> new NewClaim(reader.claim(reader.id(), reader.demand()));
            case "withdraw" -> new Withdraw(reader.id());
            case "release" -> new Release(reader.id());
            default ->
                throw new IllegalArgumentException(
                        "This version of Locker does not support this type of request. request=" + kind);
        };
    }
}
