import elsewhere.Library;
import java.io.StringReader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** Production code that validates its input with `assert`. The argument says what becomes of the error. */
@SuppressWarnings({ "auxiliaryclass", "try" })
class Validating {

  public static void main(String[] args) throws Exception {
    Idle.connect().checkExists().forPath("/");
    for (int i = 1; i < args.length; i++) zabsim.Sim.mayCatch(args[i]);
    switch (args[0]) {
      case "inline" -> inline("oops");
      case "catch" -> ignore(Validating::parse);
      case "stream" -> ignore(() ->
        List.of(1)
          .stream()
          .forEach(number -> parse())
      );
      case "resource" -> ignore(Validating::withResource);
      case "callback" -> Library.swallow(() -> ignore(Validating::parse));
      case "warning" -> log(false);
      case "error" -> log(true);
      case "library" -> ignore(() -> Library.swallow(Validating::parse));
      case "future" -> ignore(() -> CompletableFuture.completedFuture(1).thenRun(Validating::parse));
      case "onlyResource" -> Library.swallow(Validating::withResource);
      case "rethrow" -> Library.swallow(Validating::rethrow);
      default -> throw new IllegalArgumentException(args[0]);
    }
    Thread.sleep(60_000);
  }

  static void parse() {
    throw new AssertionError("planted");
  }

  static void inline(String input) {
    try {
      assert input.isEmpty() : "planted";
    } catch (AssertionError ignored) {}
  }

  static void ignore(Runnable work) {
    try {
      work.run();
    } catch (Throwable ignored) {}
  }

  static void withResource() {
    try (var reader = new StringReader("")) {
      parse();
    }
  }

  static void rethrow() {
    try {
      parse();
    } catch (Throwable e) {
      if (e instanceof Error) throw e;
    }
  }

  static void log(boolean isAsError) {
    var log = LoggerFactory.getLogger(Validating.class);
    try {
      parse();
    } catch (RuntimeException | AssertionError e) {
      if (isAsError) log.error("bad input", e);
      else log.warn("bad input", e);
    }
  }
}
