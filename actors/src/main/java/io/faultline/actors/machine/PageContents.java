package io.faultline.actors.machine;

import io.faultline.actors.vma.ContentTags;
import io.faultline.actors.zswap.PageCompression;
import io.faultline.config.CompressionTimes;
import io.faultline.config.Experiment;
import io.faultline.config.PageContent;

/** What the pages of an experiment hold, by their {@link ContentTags}. */
record PageContents(Experiment experiment) {

  PageCompression compression(CompressionTimes times) {
    double ratio = experiment.machine().compressionRatio();
    return new PageCompression(
        times.in(experiment),
        tag -> PageContent.kind(ContentTags.content(tag)),
        tag -> PageContent.compressedBytes(ContentTags.content(tag), times.compressor(), ratio));
  }

  boolean anyZero() {
    return experiment.builds().stream().anyMatch(build -> build.zeroFilled() > 0)
        || experiment.objects().stream().anyMatch(object -> object.content().zeroFilled() > 0)
        || experiment.processes().stream()
            .flatMap(process -> process.vmas().stream())
            .anyMatch(vma -> vma.content().zeroFilled() > 0);
  }

  boolean isZero(int tag) {
    return ContentTags.content(tag) == PageContent.ZEROS;
  }
}
