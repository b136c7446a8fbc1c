package io.faultline.actors.vma;

import io.faultline.actors.observe.VmstatItem;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.VmaMessage.Touch;
import org.jspecify.annotations.Nullable;

/**
 * A {@code read()} or {@code write()} needs a page of a tmpfs object. That is no page fault, but it
 * gets the page in the same way.
 */
final class FileCallFault extends TaskFault {

  FileCallFault(Parts parts, VmaThread thread, Touch run, long @Nullable [] costs, int access) {
    super(parts, thread, run, costs, access);
  }

  @Override
  boolean locksMm() {
    return false;
  }

  @Override
  void count(VmstatItem item) {
    // It is no page fault.
  }

  @Override
  void addEntryWork() {
    // It maps no pages around its own.
  }

  @Override
  boolean accessPresent() {
    parts.shmem().accessFile(this);
    return true;
  }

  @Override
  void accessNew(int frame) {
    parts.shmem().accessNewInFile(this, frame);
  }

  @Override
  Served reported(Served served) {
    return served == Served.MINOR ? Served.RESIDENT : Served.FILE;
  }

  @Override
  boolean isRead() {
    return !write();
  }

  @Override
  void fail(Served served) {
    parts.finish().returnError(this, served, "EIO");
  }
}
