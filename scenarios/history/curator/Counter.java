import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.retry.RetryNTimes;

/** A shared counter gives no number twice, and a counter of one process never exceeds its calls. */
public class Counter {

  public static void main(String[] args) throws Exception {
    var client = App.connect();
    var retries = new RetryNTimes(5, 50);
    var shared = new DistributedAtomicLong(client, "/shared", retries);
    var own = new DistributedAtomicLong(client, "/own-" + UUID.randomUUID(), retries);
    var calls = new AtomicInteger();
    App.keepsBecoming("counted", () -> {
      var ticket = shared.increment();
      if (ticket.succeeded()) App.takeTicket(client, ticket.postValue());
      calls.incrementAndGet();
      var count = own.increment();
      assert !count.succeeded() || count.postValue() <= calls.get() : calls + " calls gave " + count.postValue();
      return ticket.succeeded() && count.succeeded();
    });
  }
}
