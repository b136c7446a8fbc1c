package io.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;

/** Every test belongs to exactly one tier or campaign, and nothing else switches it off. */
@Tag("integration")
class TiersTest {

  private static final List<JavaMethod> TESTS =
      CompiledClasses.TESTS.stream()
          .flatMap(type -> type.getMethods().stream())
          .filter(method -> method.isMetaAnnotatedWith(Testable.class))
          .toList();

  @Test
  void aTestHasAtMostOneTagWhichNamesATierOrACampaign() throws IOException {
    List<Object> known = new ArrayList<>(List.of("integration", "system"));
    Pattern.compile("(?m)^\\[([a-z0-9-]+)]")
        .matcher(Files.readString(Path.of("../.ci/campaigns.ini")))
        .results()
        .forEach(section -> known.add(section.group(1)));

    assertThat(TESTS).isNotEmpty();
    assertThat(
            TESTS.stream().filter(test -> tags(test).size() > 1 || !known.containsAll(tags(test))))
        .as("tests with several tags, or with one that is not among %s", known)
        .isEmpty();
  }

  @Test
  void noTestIsDisabledOrWaitsForASwitch() {
    assertThat(
            TESTS.stream()
                .filter(test -> !annotations(test, "Disabled|(En|Dis)abledIf.*").isEmpty()))
        .as("tests that need the tag of a campaign instead")
        .isEmpty();
  }

  @Test
  void mavenFindsEveryTestClassByItsName() {
    assertThat(TESTS.stream().filter(test -> !test.getOwner().getName().matches("[\\w.]+Test")))
        .isEmpty();
  }

  private static List<Object> tags(JavaMethod test) {
    return annotations(test, "Tag|Tags|TagList").stream()
        .map(tag -> tag.get("value").orElseThrow())
        .toList();
  }

  private static List<JavaAnnotation<?>> annotations(JavaMethod test, String names) {
    return Stream.<JavaAnnotation<?>>concat(
            test.getAnnotations().stream(), test.getOwner().getAnnotations().stream())
        .filter(annotation -> annotation.getRawType().getSimpleName().matches(names))
        .toList();
  }
}
