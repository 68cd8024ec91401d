package example;

import org.junit.jupiter.api.Test;
import zabsim.Zabsim;

class WorkerTest {

  @Test
  void oneWorkerAtATime() {
    Zabsim.clients(3, Worker.class).runs(100).check();
  }
}
