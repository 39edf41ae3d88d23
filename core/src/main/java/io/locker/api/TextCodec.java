package io.locker.api;

import java.util.Base64;
import java.util.Objects;
import java.util.function.Function;

/**
 * Converts values to and from the text that is exchanged by the processes sharing a {@link MergePoint} or a
 * {@link SingleFlight}. All processes must use the same format. If the format changes, the codec must still read the
 * old one for as long as old processes run.
 *
 * <p>The text may be empty and may contain line breaks or any other characters, except unpaired surrogates. A codec
 * must be thread-safe and must not do I/O.
 *
 * @param <T> the type of the values
 */
public interface TextCodec<T> {

    /**
     * Encodes a value as text.
     *
     * @param value the value
     * @return the encoded value
     */
    String encode(T value);

    /**
     * Decodes a text that {@link #encode} produced.
     *
     * @param text the text
     * @return a value equal to the one that was encoded
     * @throws RuntimeException if the text is malformed
     */
    T decode(String text);

    /**
     * Creates a codec from two functions, such as {@code of(String::valueOf, Long::valueOf)}.
     *
     * @param encode the function that converts a value to text
     * @param decode the function that converts the text back to a value
     * @param <T> the type of the values
     * @return the codec
     */
    static <T> TextCodec<T> of(Function<T, String> encode, Function<String, T> decode) {
        Objects.requireNonNull(encode, "encode");
        Objects.requireNonNull(decode, "decode");
        return new TextCodec<>() {
            @Override
            public String encode(T value) {
                return encode.apply(Objects.requireNonNull(value, "value"));
            }

            @Override
            public T decode(String text) {
                return decode.apply(Objects.requireNonNull(text, "text"));
            }
        };
    }

    /**
     * Returns the identity codec for strings.
     *
     * @return the codec
     */
    static TextCodec<String> text() {
        return of(text -> text, text -> text);
    }

    /**
     * Returns the codec for bytes: Base64, four characters for three bytes.
     *
     * @return the codec
     */
    static TextCodec<byte[]> bytes() {
        return of(Base64.getEncoder()::encodeToString, Base64.getDecoder()::decode);
    }
}
