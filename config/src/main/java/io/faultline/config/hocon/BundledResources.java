package io.faultline.config.hocon;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.regex.Pattern;

/**
 * Shows the HOCON parser only the bundled presets and profiles. The rest of the class path can
 * contain directories of the user's, which an {@code include} would otherwise reach.
 */
public final class BundledResources extends ClassLoader {

  private static final Pattern BUNDLED = Pattern.compile("io/faultline/config(/\\w[\\w.-]*+)++");

  public BundledResources() {
    super(BundledResources.class.getClassLoader());
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return BUNDLED.matcher(name).matches()
        ? super.getResources(name)
        : Collections.emptyEnumeration();
  }
}
