package io.faultline.actors.vma;

import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.VmaMessage.Touch;

/** {@code MADV_POPULATE_READ} faults a page in. That ends its run. */
final class PopulateFault extends TaskFault {

  PopulateFault(Parts parts, VmaThread thread, Touch run, int access) {
    super(parts, thread, run, null, access);
  }

  @Override
  void endsRun() {
    PageTable table = parts.state().table();
    if (table.present(page())) {
      parts.memory().tell(new MemoryMessage.Followed(new int[] {table.frame(page())}));
    }
  }

  @Override
  void fail(Served served) {
    parts.finish().returnError(this, served, "EFAULT");
  }
}
