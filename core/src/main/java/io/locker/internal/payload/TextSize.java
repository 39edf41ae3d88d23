package io.locker.internal.payload;

/** Estimates how much room a text takes in a document, a log entry or a message. */
public final class TextSize {
    private TextSize() {}

    /** Returns an upper bound of the text's length in UTF-8, with blanks and control characters escaped. */
    public static int escapedBytes(String text) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > ' ' && c < 0x7f && c != '%') {
                bytes++;
            } else {
                bytes += c > 0xff && Character.isSpaceChar(c) ? 6 : 3;
            }
        }
        return bytes;
    }
}
