/** Mutex with work that outlasts a session. */
public class LongWork {

  public static void main(String[] args) throws Exception {
    App.workMs = 10_000;
    Mutex.main(args);
  }
}
