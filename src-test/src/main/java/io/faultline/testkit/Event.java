package io.faultline.testkit;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.faultline.actors.hold.Arrival;
import io.faultline.actors.hold.Step;
import io.faultline.protocol.SwapEntry;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Records that a thread passed a preemption point, or was held before it. A held thread passes the
 * point after its release, which is a second event. {@link SteppedMachine} explains threads and
 * points.
 *
 * <p>The methods {@link #vma}, {@link #page}, {@link #slots}, {@link #hits} and {@link #window}
 * return figures that are not components. They do not count for equality, so a test can write an
 * expected event without them. Jackson writes them only if its mapper supports {@link Optional}.
 *
 * @param nanos virtual time since the measured phase began
 * @param thread the thread's name, such as {@code p1.seq} or {@code kswapd}
 * @param point the name of the kernel function. It begins with {@code shmem:} for a fault on tmpfs
 *     by a thread that also has private memory.
 * @param held true if the thread was held, and false if it passed the point
 * @param detail the page, slot, hits or window, in words that may change with a release
 */
@JsonPropertyOrder({
  "nanos", "thread", "point", "held", "detail", "vma", "page", "slots", "hits", "window"
})
public record Event(long nanos, String thread, String point, boolean held, String detail) {

  /**
   * A swap slot. The text {@code slot 0:580} means area 0 and offset 580.
   *
   * @param area the index of the swap area, from 0
   * @param offset the page in that area, from 1
   */
  public record Slot(int area, int offset) {}

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonSerialize(using = EventJson.class)
  private @interface Figure {}

  /** Creates an event with figures. */
  public Event(
      long nanos,
      String thread,
      String point,
      boolean held,
      String detail,
      Optional<String> vma,
      OptionalInt page,
      List<Slot> slots,
      OptionalInt hits,
      OptionalInt window) {
    this(nanos, thread, point, held, detail);
    new EventFigures(vma, page, slots, hits, window).attachTo(this);
  }

  /** Reads JSON with or without the figures. */
  @JsonCreator
  @SuppressWarnings("NullableOptional") // Jackson passes null for a missing key.
  static Event fromJson(
      @JsonProperty("nanos") long nanos,
      @JsonProperty("thread") String thread,
      @JsonProperty("point") String point,
      @JsonProperty("held") boolean held,
      @JsonProperty("detail") String detail,
      @JsonProperty("vma") @Nullable Optional<String> vma,
      @JsonProperty("page") @Nullable OptionalInt page,
      @JsonProperty("slots") @Nullable List<Slot> slots,
      @JsonProperty("hits") @Nullable OptionalInt hits,
      @JsonProperty("window") @Nullable OptionalInt window) {
    return new Event(
        nanos,
        thread,
        point,
        held,
        detail,
        Objects.requireNonNullElse(vma, Optional.empty()),
        Objects.requireNonNullElse(page, OptionalInt.empty()),
        Objects.requireNonNullElse(slots, List.of()),
        Objects.requireNonNullElse(hits, OptionalInt.empty()),
        Objects.requireNonNullElse(window, OptionalInt.empty()));
  }

  static Event of(Step step) {
    Arrival arrival = step.arrival();
    Arrival.Page page = arrival.page();
    return new Event(
        step.nanos(),
        arrival.name(),
        arrival.at().toString(),
        step.held(),
        arrival.detail(),
        page == null ? Optional.empty() : Optional.of(page.vma()),
        page == null ? OptionalInt.empty() : OptionalInt.of(page.index()),
        arrival.entries().stream()
            .map(entry -> new Slot(SwapEntry.area(entry), SwapEntry.slot(entry)))
            .toList(),
        arrival.hits(),
        arrival.window());
  }

  /** The memory area of {@link #page}, such as {@code p1.v}. */
  @Figure
  public Optional<String> vma() {
    return EventFigures.of(this).vma();
  }

  /**
   * The index in that area of the faulting page, or of the next page of the batch at {@code
   * folio_trylock}. It is empty at the two points of zswap.
   */
  @Figure
  public OptionalInt page() {
    return EventFigures.of(this).page();
  }

  /** The slots that are read or stored at this point, or else the slot of the swap fault. */
  @Figure
  public List<Slot> slots() {
    return EventFigures.of(this).slots();
  }

  /**
   * The unspent hits that the thread sees at {@code swapin_readahead}, or has read at {@code
   * atomic_set} and {@code atomic_long_set}.
   */
  @Figure
  public OptionalInt hits() {
    return EventFigures.of(this).hits();
  }

  /**
   * The pages of the window at {@code read_swap_cache_async}. Around an address, only those that
   * are swapped out count.
   */
  @Figure
  public OptionalInt window() {
    return EventFigures.of(this).window();
  }
}
