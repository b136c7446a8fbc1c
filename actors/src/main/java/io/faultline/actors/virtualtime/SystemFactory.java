package io.faultline.actors.virtualtime;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.event.Logging;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;

/**
 * Akka as the machine needs it, in one place. No {@code application.conf} is read: a run depends on
 * its experiment only.
 */
final class SystemFactory {

  static final String DEAD_LETTER_MAILBOX = "faultline.lost-messages-mailbox";

  private static final Config FIXED =
      ConfigFactory.parseString(
          """
          akka {
            scheduler.implementation = "%1$s.VirtualScheduler"
            actor.default-dispatcher.type = "%1$s.VirtualDispatcherConfigurator"
            actor.typed.default-mailbox.mailbox-type = "%1$s.VirtualMailbox"

            # In real time, one thread each: creation waits for the logger, which must not wait for the run loop.
            actor.internal-dispatcher.executor = "%1$s.ServiceExecutor"
            actor.default-blocking-io-dispatcher.executor = "%1$s.ServiceExecutor"
            loggers-dispatcher = "akka.actor.internal-dispatcher"

            # These are in real time too. A run must not fail because its host is overloaded.
            logger-startup-timeout = 1d
            actor.creation-timeout = 1d

            # Nothing leaves the machine: no serializers, which a cluster has many of, and no receptionist.
            library-extensions = []
            actor.typed.library-extensions = []

            # Failures and lost messages end the run with their cause, so Akka need not log them.
            loggers = ["akka.event.Logging$DefaultLogger"]
            use-slf4j = off
            loglevel = OFF
            stdout-loglevel = OFF
            log-dead-letters = off

            coordinated-shutdown.run-by-actor-system-terminate = off
            coordinated-shutdown.run-by-jvm-shutdown-hook = off
            jvm-shutdown-hooks = off
            daemonic = on # A stepped machine that is not closed must not keep the JVM alive.
            jvm-exit-on-fatal-error = off
            java-flight-recorder.enabled = false
          }
          %2$s.mailbox-type = "%1$s.DeadLetterTrap"
          """
              .formatted(SystemFactory.class.getPackageName(), DEAD_LETTER_MAILBOX));

  /** Resolved once: it is the same for every machine. What Akka has for sweeps is left out. */
  private static final Config COMPLETE =
      FIXED
          .withValue("akka.version", ConfigValueFactory.fromAnyRef(akka.Version.current()))
          .withFallback(reference(ActorSystem.class))
          .withFallback(reference(akka.actor.ActorSystem.class))
          .resolve();

  /**
   * Finds classes, and lists no resources. For each machine Akka would read the manifest of every
   * jar, and check the settings against those of all its modules: half of a machine's start.
   */
  private static final ClassLoader CLASSES_ALONE =
      new ClassLoader(SystemFactory.class.getClassLoader()) {
        @Override
        public Enumeration<URL> getResources(String name) {
          return Collections.emptyEnumeration();
        }
      };

  static {
    // machines that start at the same time would each hold a class of Akka's log that the other
    // waits for
    Logging.levelFor("off");
  }

  private SystemFactory() {}

  /** The settings that lie beside a class of Akka's, in the same jar. */
  private static Config reference(Class<?> of) {
    String path = of.getName().replace('.', '/') + ".class";
    String place = Objects.requireNonNull(of.getResource('/' + path)).toString();
    String jar = place.substring(0, place.length() - path.length());
    try {
      return ConfigFactory.parseURL(new URL(jar + "reference.conf"));
    } catch (MalformedURLException e) {
      throw new IllegalStateException(e);
    }
  }

  static <T> ActorSystem<T> create(Behavior<T> guardian, String name, long runtimeId) {
    Config config =
        COMPLETE.withValue(RuntimeRegistry.KEY, ConfigValueFactory.fromAnyRef(runtimeId));
    ActorSystemSetup setup =
        ActorSystemSetup.create(BootstrapSetup.create(config).withClassloader(CLASSES_ALONE));
    return ActorSystem.create(guardian, name, setup);
  }
}
