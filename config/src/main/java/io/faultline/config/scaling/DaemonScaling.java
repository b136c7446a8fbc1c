package io.faultline.config.scaling;

import io.faultline.config.KubeletSpec;
import io.faultline.config.KubeletSpec.Amount;
import io.faultline.config.MemoryReclaimSpec;
import io.faultline.config.PodSpec;
import io.faultline.config.PodSpec.Container;
import io.faultline.config.SenpaiSpec;
import io.faultline.config.SwapoffSpec;
import io.faultline.config.ZramRequestSpec;
import java.util.OptionalLong;

/** The part of {@link Scaling} for what acts at set times: amounts, thresholds and periods. */
record DaemonScaling(Factor factor) {

  SwapoffSpec swapoff(SwapoffSpec swapoff) {
    return new SwapoffSpec(
        swapoff.name(),
        swapoff.area(),
        swapoff.after(),
        factor.nanos(swapoff.startNanos()),
        swapoff.variant(),
        swapoff.order());
  }

  MemoryReclaimSpec write(MemoryReclaimSpec write) {
    OptionalLong every = write.everyNanos();
    return new MemoryReclaimSpec(
        write.name(),
        write.group(),
        factor.pages(write.pages()),
        factor.nanos(write.atNanos()),
        every.isPresent() ? OptionalLong.of(factor.period(every.getAsLong())) : every,
        write.swappiness());
  }

  SenpaiSpec senpai(SenpaiSpec senpai) {
    return new SenpaiSpec(
        senpai.name(),
        senpai.group(),
        senpai.formula(),
        factor.period(senpai.tickNanos()),
        senpai.interval(),
        senpai.pressurePct(),
        senpai.maxProbe(),
        senpai.reclaimRatio(),
        factor.pages(senpai.limitMinPages()),
        senpai.swapValidation(),
        senpai.swapThreshold());
  }

  ZramRequestSpec request(ZramRequestSpec request) {
    return new ZramRequestSpec(
        request.name(),
        factor.nanos(request.atNanos()),
        factor.period(request.everyNanos()),
        factor.nanos(request.idleNanos()),
        request.recompress(),
        request.thresholdBytes(),
        factor.pages(request.maxPages()),
        request.writeback());
  }

  KubeletSpec kubelet(KubeletSpec kubelet) {
    return new KubeletSpec(
        amount(kubelet.hard()),
        amount(kubelet.soft()),
        factor.nanos(kubelet.graceNanos()),
        amount(kubelet.minimumReclaim()),
        factor.of(kubelet.kubeReservedBytes()),
        factor.of(kubelet.systemReservedBytes()),
        kubelet.limitedSwap(),
        kubelet.singleProcessOomKill(),
        factor.period(kubelet.periodNanos()),
        kubelet.pods().stream().map(this::pod).toList());
  }

  private Amount amount(Amount amount) {
    return new Amount(factor.of(amount.bytes()), amount.permyriad());
  }

  private PodSpec pod(PodSpec pod) {
    return new PodSpec(
        pod.name(), pod.priority(), pod.containers().stream().map(this::container).toList());
  }

  private Container container(Container container) {
    return new Container(
        container.group(),
        factor.of(container.requestBytes()),
        factor.of(container.limitBytes()),
        container.requestMilliCpus(),
        container.limitMilliCpus());
  }
}
