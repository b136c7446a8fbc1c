package io.faultline.trace;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/**
 * Rows with named columns in any order, separated by commas, semicolons or tabs. Numbers are
 * decimal or begin with 0x. Columns whose names mean nothing here are passed over.
 */
final class CsvFormat implements TraceFormat {

  private static final String RIGHT =
      "the first line must name the columns, such as 'time_us,tid,op,address,size', and include address or page";

  /** Above any copy that counts as one access. */
  private static final long MOST = 1 << 30;

  /** Blank lines, comments, and the separator as Excel knows it. */
  private static final Pattern BEFORE_NAMES = Pattern.compile("\\s*($|#|\"?sep=)");

  /** A title above the names, as spreadsheets have them: one cell with text in it. */
  private static final Pattern TITLE = Pattern.compile("(\"[^\"]*\"|[^,;\t]*)[,;\t ]*");

  private static final int MOST_TITLES = 10;

  private static final Pattern NUMBER =
      Pattern.compile("[\\s\"]*(0x[0-9a-f]+|[0-9]+(\\.0)?)[\\s\"]*", Pattern.CASE_INSENSITIVE);

  /** Characters below the names in which their first row is looked for. */
  private static final int ROW_BELOW = 1 << 10;

  /** A row without names above it, or names without an address: they are then asked for. */
  private static final Pattern NAMELESS =
      Pattern.compile(
          "\"?(0x[0-9a-f]+|[0-9.]+|[rw]|time[a-z]*[ _(]*[mun]?s\\)?|[tp]id|op|size)\"?\\s*[,;\t]",
          Pattern.CASE_INSENSITIVE);

  private static final int NANO_DIGITS = 9;

  private static final BigDecimal MOST_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

  private static final char[] SEPARATORS = {',', ';', '\t'};

  // with the SCSI commands, in hexadecimal digits, of libCacheSim's cloudPhysicsIO.csv
  private static final List<String> READS =
      List.of("r", "read", "load", "l", "ld", "rd", "28", "88");
  private static final List<String> WRITES =
      List.of("w", "write", "store", "s", "st", "wr", "2a", "8a");

  // names that columns have in traces, the surest first
  private static final List<String> ADDRESS =
      List.of("address", "addr", "vaddr", "virtual_address");
  private static final List<String> PAGE =
      List.of("page", "vpn", "page_number", "obj_id", "object_id", "lbn", "id");
  private static final List<String> SIZE = List.of("size", "bytes");
  private static final List<String> OPERATION = List.of("op", "rw", "operation", "access", "type");
  private static final List<String> THREAD = List.of("tid", "thread", "thread_id");
  private static final List<String> PROCESS = List.of("pid", "process", "process_id");
  private static final List<String> TIME = List.of("time", "timestamp");

  @Override
  public String name() {
    return "csv";
  }

  @Override
  public boolean recognises(byte[] head) {
    try {
      return Rows.of(new TraceInput("", new ByteArrayInputStream(head))) != null
          || TraceLines.begin(head, line -> NAMELESS.matcher(line.rest()).lookingAt());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    Rows rows = Rows.of(in);
    if (rows == null) {
      in.atLine(1);
      throw in.wrongLine(RIGHT);
    }
    rows.read(to);
  }

  /** The bytes of a table, as long as its rows have an end: they are read whole. */
  private static final class RowBytes extends FilterInputStream {

    /** Above any row and what is read ahead of it. */
    private static final int LONGEST = 1 << 20;

    private final TraceInput trace;
    private long line;
    private int read;

    RowBytes(TraceInput trace) throws IOException {
      super(new PlainText(trace));
      this.trace = trace;
    }

    /** A row begins in this line. */
    void row(long first) {
      line = first;
      read = 0;
    }

    @Override
    public int read(byte[] into, int first, int length) throws IOException {
      if (read > LONGEST) {
        trace.atLine(line);
        throw trace.wrongLine("the row is longer than 1 MiB; check for an unclosed quote");
      }
      int more = super.read(into, first, length);
      read += Math.max(0, more);
      return more;
    }
  }

  /** What follows the names of the columns. */
  private static final class Rows {

    private final TraceInput in;
    private final List<String> names;
    private final CSVParser parser;
    private final Iterator<CSVRecord> rows;
    private final long linesBefore;
    private final RowBytes bytes;

    private Rows(
        TraceInput in, RowBytes bytes, List<String> names, CSVParser parser, long linesBefore) {
      this.in = in;
      this.bytes = bytes;
      this.names = names;
      this.parser = parser;
      this.rows = parser.iterator();
      this.linesBefore = linesBefore;
    }

    /** The rows of a trace; null if no first line names an address or a page. */
    static @Nullable Rows of(TraceInput in) throws IOException {
      RowBytes bytes = new RowBytes(in);
      BufferedReader reader =
          new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
      long lines = 0;
      int titles = 0;
      String line;
      do {
        bytes.row(++lines);
        line = reader.readLine();
        for (char separator : SEPARATORS) {
          CSVFormat format =
              CSVFormat.DEFAULT
                  .builder()
                  .setDelimiter(separator)
                  .setIgnoreSurroundingSpaces(true)
                  .get();
          List<String> names = line == null ? List.of() : names(line, separator);
          int place = Math.max(place(names, ADDRESS), place(names, PAGE));
          if (place >= 0
              && (titles == 0 || nameMore(names) || numberBelow(place, separator, reader))) {
            in.atLine(lines);
            return new Rows(in, bytes, names, format.parse(reader), lines);
          }
        }
      } while (line != null
          && (BEFORE_NAMES.matcher(line).lookingAt()
              || (TITLE.matcher(line).matches() && ++titles <= MOST_TITLES)));
      return null;
    }

    /** Names in lower case with underscores: "Time (us)" is time_us. */
    private static List<String> names(String line, char separator) {
      List<String> names = new ArrayList<>();
      for (String name : line.split(Pattern.quote(String.valueOf(separator)), -1)) {
        String words = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ").strip();
        names.add(words.replace(' ', '_'));
      }
      return names;
    }

    /** Whether other columns of a trace are there, too: below a title the line may be prose. */
    private static boolean nameMore(List<String> names) {
      return Stream.of(SIZE, OPERATION, THREAD, PROCESS).anyMatch(known -> place(names, known) >= 0)
          || names.stream().anyMatch(name -> name.startsWith("time"));
    }

    /** Whether the next row that is not blank has a number in a column, as no prose does. */
    private static boolean numberBelow(int column, char separator, BufferedReader reader)
        throws IOException {
      reader.mark(ROW_BELOW);
      char[] below = new char[ROW_BELOW];
      int length = Math.max(0, reader.read(below, 0, ROW_BELOW));
      reader.reset();
      return new String(below, 0, length)
          .lines()
          .map(row -> row.split(Pattern.quote(String.valueOf(separator)), -1))
          .filter(cells -> !String.join("", cells).isBlank())
          .findFirst()
          .filter(cells -> column < cells.length && NUMBER.matcher(cells[column]).matches())
          .isPresent();
    }

    private static int place(List<String> names, List<String> known) {
      return known.stream().mapToInt(names::indexOf).filter(at -> at >= 0).findFirst().orElse(-1);
    }

    void read(Recording to) throws IOException {
      int address = place(names, ADDRESS);
      int page = place(names, PAGE);
      int size = place(names, SIZE);
      int operation = place(names, OPERATION);
      int thread = place(names, THREAD);
      int process = place(names, PROCESS);
      Clock clock = clock();
      to.lacks(
          clock.place < 0
              ? "There is no column time_ns, time_us, time_ms or time_s, so each access counts as one nanosecond."
              : "All time between two accesses of a thread counts as CPU time.");
      if (operation < 0) {
        to.lacks("There is no op column, so all accesses count as reads.");
      }
      if (thread < 0 && process < 0) {
        to.lacks("There is no tid column, so all accesses count as one thread.");
      }
      if (address < 0) {
        to.lacks("Each page or object counts as one page, regardless of its size.");
      }
      to.lacks("Mappings are not recorded, so all memory counts as anonymous.");
      ClockedThreads threads = new ClockedThreads(to);
      for (CSVRecord row = next(); row != null; row = next()) {
        threads.thread(
            process < 0 ? 1 : number(row, process), thread < 0 ? 1 : number(row, thread));
        if (clock.place < 0) {
          to.time(1);
        } else if (!threads.at(nanos(row, clock))) {
          throw wrong("a thread's time goes backwards; the file may contain two traces");
        }
        boolean write = operation >= 0 && write(row.get(operation));
        if (address >= 0) {
          long bytes = size < 0 ? 1 : number(row, size);
          if (!Addresses.access(to, number(row, address), bytes, MOST, write)) {
            throw wrong(Addresses.RIGHT + ", not " + row.get(address) + " and " + bytes);
          }
        } else {
          long number = number(row, page);
          if (number < 0 || number > Addresses.LAST_PAGE) {
            throw wrong("a page number must be from 0 to below 2^44, not " + row.get(page));
          }
          to.access(number, write);
        }
      }
    }

    /**
     * The column of times.
     *
     * @param digits after the point of seconds that its unit is
     */
    private record Clock(int place, int digits) {}

    private Clock clock() {
      String[] units = {"s", "ms", "us", "ns"};
      for (int i = 0; i < units.length; i++) {
        String unit = "_" + units[i];
        int place = place(names, TIME.stream().map(time -> time + unit).toList());
        if (place >= 0) {
          return new Clock(place, 3 * i);
        }
      }
      if (place(names, TIME) >= 0) {
        throw in.wrongLine(
            "the name of the time column must include a unit: time_ns, time_us, time_ms or time_s");
      }
      return new Clock(-1, 0);
    }

    private boolean hasNext() {
      bytes.row(linesBefore + parser.getCurrentLineNumber() + 1);
      return rows.hasNext();
    }

    /** The next row that is not blank; null at the end. */
    private @Nullable CSVRecord next() throws IOException {
      try {
        while (hasNext()) {
          CSVRecord row = rows.next();
          in.atLine(linesBefore + parser.getCurrentLineNumber());
          if (row.size() == names.size() && !row.get(0).isEmpty()) {
            return row;
          }
          if (!row.stream().allMatch(String::isBlank)) {
            if (row.size() == names.size()) {
              return row;
            }
            throw wrong(row.size() + " fields, but the first line names " + names.size());
          }
        }
        return null;
      } catch (UncheckedIOException e) {
        if (e.getCause() instanceof CSVException) {
          throw wrong("a quote is not closed, or text follows the closing quote");
        }
        throw e.getCause();
      }
    }

    private long number(CSVRecord row, int place) {
      String field = row.get(place);
      String text = field.endsWith(".0") ? field.substring(0, field.length() - 2) : field;
      try {
        return text.startsWith("0x") || text.startsWith("0X")
            ? Long.parseUnsignedLong(text, 2, text.length(), 16)
            : Long.parseLong(text);
      } catch (NumberFormatException e) {
        throw wrong(names.get(place) + " must be decimal or start with 0x, not '" + field + "'");
      }
    }

    private long nanos(CSVRecord row, Clock clock) {
      String text = row.get(clock.place);
      try {
        if (clock.digits == NANO_DIGITS) {
          return Long.parseLong(text);
        }
        BigDecimal nanos =
            new BigDecimal(text.replace(',', '.')).movePointRight(NANO_DIGITS - clock.digits);
        if (nanos.abs().compareTo(MOST_NANOS) < 0) {
          return nanos.longValue();
        }
      } catch (ArithmeticException | NumberFormatException e) {
        // said below
      }
      throw wrong(names.get(clock.place) + " must be a number, not '" + text + "'");
    }

    private boolean write(String operation) {
      String name = operation.toLowerCase(Locale.ROOT);
      if (WRITES.contains(name)) {
        return true;
      }
      if (READS.contains(name)) {
        return false;
      }
      throw wrong(
          "an operation must be R or W, read or write, load or store, not '" + operation + "'");
    }

    private TraceError wrong(String what) {
      in.atLine(linesBefore + parser.getCurrentLineNumber());
      return in.wrongLine(what);
    }
  }
}
