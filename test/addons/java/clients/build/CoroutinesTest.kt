import java.io.IOException
import java.time.Duration
import kotlinx.coroutines.*
import org.apache.zookeeper.ZooKeeper
import org.junit.jupiter.api.Test
import zabsim.Setup
import zabsim.Sim
import zabsim.Zabsim

data class Invoice(val number: Int)

sealed interface Answer

object Sent : Answer

interface Mailer {
  fun send(invoice: Invoice): Answer

  fun sent(): Set<Invoice>
}

class FakeMailer : Mailer {
  private val all = mutableSetOf<Invoice>()

  override fun send(invoice: Invoice): Answer {
    if (invoice.number == 0) throw IOException("no such invoice")
    all += invoice
    return Sent
  }

  override fun sent() = all.toSet()
}

/** The heartbeat and the long wait end with a CancellationException, which is no error. */
fun bill(connectString: String, mailer: Mailer, number: Int) = runBlocking(Dispatchers.Default) {
  val client = ZooKeeper(connectString, 10_000) {}
  while (!client.state.isConnected) delay(100)
  val heartbeat = launch { while (true) delay(300) }
  withTimeoutOrNull(1_000) { delay(3_600_000) }
  assert(withContext(Dispatchers.IO) { mailer.send(Invoice(number)) } == Sent) { "the answer is another object" }
  assert(runCatching { mailer.send(Invoice(0)) }.exceptionOrNull() is IOException) { "the exception is wrapped" }
  heartbeat.cancelAndJoin()
}

class CoroutinesTest {
  private val processes = 2

  private fun check(setup: Setup) = Zabsim.test(setup).runs(2).seed(1).duration(Duration.ofMinutes(2)).check()

  @Test
  fun `sends each invoice`() {
    val numbers = listOf(1, 2)
    check { sim ->
      Sim.testsProgress()
      val mailer = sim.shared(Mailer::class.java, ::FakeMailer)
      sim.processes(2) { bill(it.connectString(), mailer, it.number()) }
      sim.atEnd { assert(mailer.sent() == numbers.map(::Invoice).toSet()) }
    }
  }

  @Test
  fun `fails in a coroutine that nobody awaits`() = Zabsim.check { sim ->
    sim.processes(1) {
      CoroutineScope(Dispatchers.Default).async { assert(false) { "the invoice is lost" } }
      Thread.sleep(1_000)
    }
  }

  @Test
  fun `uses a field`() = Zabsim.check { sim -> sim.processes(processes) {} }
}
