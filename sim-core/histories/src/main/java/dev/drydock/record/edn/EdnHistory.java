package dev.drydock.record.edn;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads histories of any system in Jepsen's formats: maps such as {@code {:process 0, :type :invoke, :f :cas, :value [1
 * 3]}}, one after the other or in a vector or list, with or without a tag ({@code #jepsen.history.Op{...}}); the same
 * in JSON; or lines such as {@code 0 :invoke :write 3}, alone or in a log. Operations of processes named by a keyword
 * ({@code :nemesis}) are kept separately. The reader detects whether operations name keys, and treats a transaction
 * with a single operation as that operation.
 *
 * <p>A record may also be a whole operation with its start and its end. Operations are ordered by {@code :index} if each
 * has its own, otherwise by {@code :time} if all have one, otherwise by line. Where lines or indexes decide, times are
 * shifted by as many nanoseconds as are needed to make them all different.
 */
public final class EdnHistory {
    /** The answer to a history of transactions on lists, if a model was asked for. */
    public static final String LIST_APPEND = "this transaction appends to a list; transactions on"
            + " lists need --consistency LEVEL instead of --model, and a history that has only transactions";

    private static final long MOST_CHARACTERS = 1L << 31;
    private static final String BRACKETS_AND_TAGS = "{[(#^";

    private EdnHistory() {}

    /**
     * Returns the text that a value has in histories read by this class.
     *
     * @param written a value in EDN, such as {@code 0}, {@code "a b"} or {@code [1 2]}; anything else is treated as a
     *     string
     */
    public static String value(String written) {
        return EdnText.ofWritten(written);
    }

    /**
     * Reads a history in UTF-8 with all other information in its file. Does not close the stream.
     *
     * @param form how to interpret the operations; empty to detect whether they name keys
     * @throws HistoryFormatException if it is not a history in this form
     */
    public static RecordedHistory recorded(InputStream in, Optional<HistoryForm> form)
            throws IOException, HistoryFormatException {
        return recorded(new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()), form);
    }

    /** Reads a history with all other information in its text. Does not close the reader. */
    public static RecordedHistory recorded(Reader reader, Optional<HistoryForm> form)
            throws IOException, HistoryFormatException {
        RegisterReading reading = new RegisterReading(form.orElse(HistoryForm.CAS_REGISTER), false);
        return reading.history(events(reader, reading));
    }

    /**
     * Reads a history of registers, or of strings if it has an append, which may be its last operation. Does not close the
     * reader.
     *
     * @param strings takes calls of {@code get}, {@code put}, {@code append} and so on
     */
    public static <T> T registersOrStrings(
            Reader reader,
            Optional<HistoryForm> form,
            Function<RecordedHistory, T> registers,
            Function<RecordedCalls, T> strings)
            throws IOException, HistoryFormatException {
        RegisterReading reading = new RegisterReading(form.orElse(HistoryForm.CAS_REGISTER), true);
        return registersOrStrings(reading, events(reader, reading), registers, strings);
    }

    /**
     * Reads a history of transactions if one of them appends or has several steps, and otherwise as {@link #registersOrStrings} does.
     * Does not close the reader.
     */
    public static <T> T any(
            Reader reader,
            Function<RecordedHistory, T> registers,
            Function<RecordedCalls, T> strings,
            Function<RecordedTransactions, T> transactions)
            throws IOException, HistoryFormatException {
        RegisterReading reading = new RegisterReading(HistoryForm.CAS_REGISTER, true);
        RegistersOrTransactions either = new RegistersOrTransactions(reading);
        EventLog events = events(reader, either);
        return either.transactions() != null
                ? transactions.apply(either.transactions().transactions(events))
                : registersOrStrings(reading, events, registers, strings);
    }

    /**
     * Reads a history of transactions, such as {@code [[:r 1 [2]] [:append 1 3] [:w :x 4]]}. Does not close the reader.
     *
     * @throws HistoryFormatException if it is not a history, or has another operation
     */
    public static RecordedTransactions transactions(Reader reader) throws IOException, HistoryFormatException {
        TransactionReading reading = new TransactionReading();
        return reading.transactions(events(reader, reading));
    }

    private static <T> T registersOrStrings(
            RegisterReading reading,
            EventLog events,
            Function<RecordedHistory, T> registers,
            Function<RecordedCalls, T> strings)
            throws HistoryFormatException {
        return reading.hasAppended()
                ? strings.apply(new CallReading(CallReading.NUMBERED).calls(events))
                : registers.apply(reading.history(events));
    }

    /**
     * Reads the history of an object of any type. Does not close the reader.
     *
     * @param functions of the object; case, hyphens and underscores do not matter in the file
     * @throws HistoryFormatException if it is not a history, or has another function
     */
    public static RecordedCalls calls(Reader reader, List<String> functions)
            throws IOException, HistoryFormatException {
        CallReading reading = new CallReading(functions);
        return reading.calls(events(reader, reading));
    }

    /**
     * Returns the value that a {@link dev.drydock.record.Call} would have.
     *
     * @param written see {@link #value}
     */
    public static Object plainValue(String written) {
        try {
            String edn = EdnText.written(value(written));
            return PlainValues.of(
                    new EdnReader(new Characters(new StringReader(edn), edn.length(), edn.length() + 1)).next(),
                    new TextPlace(1, 1));
        } catch (IOException | HistoryFormatException e) {
            return written;
        }
    }

    private static EventLog events(Reader reader, Vocabulary vocabulary) throws IOException, HistoryFormatException {
        Characters in = new Characters(reader, MOST_CHARACTERS);
        EdnReader edn = new EdnReader(in);
        EventLog events = new EventLog();
        EventDecoder decoder = new EventDecoder(vocabulary, events);
        TextPlace start = edn.skipToValue();
        if (in.peek() == Characters.END) {
            throw new HistoryFormatException(start, "this text is empty");
        }
        LoggedOperations log = new LoggedOperations(in, edn);
        boolean heading = in.peek() == '#' && Characters.isBlank(in.peekSecond());
        boolean lines = heading || BRACKETS_AND_TAGS.indexOf(in.peek()) < 0 || log.isNext();
        if (lines) {
            log.read(decoder);
        } else {
            new HistoryMaps(in, edn).read(decoder);
        }
        if (events.size() == 0 && events.nemesis.isEmpty()) {
            throw new HistoryFormatException(
                    start,
                    (lines ? "not a history, which is a sequence of maps such as " : "no operation found, such as ")
                            + EventDecoder.EXAMPLE);
        }
        return events;
    }
}
