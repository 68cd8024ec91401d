package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;

// Right: handsOver is flaky, because a handover may take longer than its sleep. The other test always passes.
public class LeaderTest {
  static CuratorFramework clientOf(TestingServer server) {
    CuratorFramework client = CuratorFrameworkFactory.newClient(server.getConnectString(), new RetryOneTime(100));
    client.start();
    return client;
  }

  @Test
  public void leadsAlone() throws Exception {
    try (TestingServer server = new TestingServer(); CuratorFramework client = clientOf(server)) {
      new Candidate(client).await();
    }
  }

  @Test
  public void handsOver() throws Exception {
    try (TestingServer server = new TestingServer(); CuratorFramework client = clientOf(server)) {
      Candidate first = new Candidate(client);
      first.await();
      Candidate second = new Candidate(client);
      first.close();
      Thread.sleep(50);
      assertTrue(second.hasLeadership());
    }
  }
}
