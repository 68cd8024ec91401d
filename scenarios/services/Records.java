package records;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import zabsim.Sim;

/** Writes records to Kafka for 50 seconds, and then expects to read each one that Kafka has acknowledged. */
public class Records {

  private static final String TOPIC = "records";
  private static final int COUNT = 500;

  public static void main(String[] args) throws Exception {
    Sim.within(Duration.ofSeconds(65), "records read back");
    createTopic();
    Set<String> acknowledged = write();
    assert !acknowledged.isEmpty() : "Kafka has acknowledged no record";
    Set<String> lost = new HashSet<>(acknowledged);
    lost.removeAll(read());
    assert lost.isEmpty() : "Kafka has lost " + lost.size() + " of " + acknowledged.size() + " acknowledged records";
    Sim.report("records read back", acknowledged.size());
  }

  /** The topic has one partition, which broker 1 leads at first. */
  private static void createTopic() throws InterruptedException {
    try (Admin admin = Admin.create(config(Map.of()))) {
      while (true) {
        try {
          admin
            .createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3)))))
            .all()
            .get();
          return;
        } catch (ExecutionException e) {
          if (e.getCause() instanceof TopicExistsException) return;
          Thread.sleep(1000);
        }
      }
    }
  }

  /** Returns the acknowledged records. Closing the producer waits for the last answers. */
  private static Set<String> write() throws InterruptedException {
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    var config = config(Map.of("acks", System.getProperty("acks")));
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int sent = 0; sent < COUNT; sent++) {
        String value = UUID.randomUUID().toString();
        producer.send(new ProducerRecord<>(TOPIC, value), (position, error) -> {
          if (error == null) acknowledged.add(value);
        });
        Thread.sleep(100);
      }
    }
    return acknowledged;
  }

  private static Set<String> read() {
    Set<String> values = new HashSet<>();
    var config = config(Map.of("group.id", UUID.randomUUID().toString(), "auto.offset.reset", "earliest"));
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(TOPIC));
      while (!isAtEnd(consumer)) consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
    }
    return values;
  }

  private static boolean isAtEnd(KafkaConsumer<?, ?> consumer) {
    return consumer
      .assignment()
      .stream()
      .anyMatch(partition -> consumer.currentLag(partition).orElse(1) == 0);
  }

  private static Map<String, Object> config(Map<String, String> settings) {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("bootstrap.servers", "broker-1:9092,broker-2:9092,broker-3:9092");
    return config;
  }
}
