package example;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;

public class Candidate extends LeaderLatch {
  public Candidate(CuratorFramework client) throws Exception {
    super(client, "/leader");
    start();
  }
}
