package io.faultline.actors.vma;

import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.VmaMessage.Touch;
import org.jspecify.annotations.Nullable;

/** A load or a store faults. If its page is unreadable, the task gets SIGBUS. */
final class AccessFault extends TaskFault {

  AccessFault(Parts parts, VmaThread thread, Touch run, long @Nullable [] costs, int access) {
    super(parts, thread, run, costs, access);
  }

  @Override
  void fail(Served served) {
    parts.finish().raiseBusError(this, served);
  }
}
