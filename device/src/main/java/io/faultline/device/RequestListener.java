package io.faultline.device;

/** Hears of the requests that one device serves. */
@FunctionalInterface
public interface RequestListener {

  /** The service of a request begins. Times are virtual nanoseconds. */
  void started(boolean write, int firstPage, int pages, long from, long to);
}
