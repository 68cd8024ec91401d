package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import zabsim.Zabsim;

class BillingTest {

  @Test
  void noInvoiceIsSentTwice() {
    Zabsim.test(sim -> {
      Mailer mailer = sim.shared(Mailer.class, FakeMailer::new);
      sim.processes(3, p -> new Billing(p.connectString(), mailer).run());
      sim.atEnd(() -> assertEquals(20, mailer.count()));
    }).check();
  }
}
