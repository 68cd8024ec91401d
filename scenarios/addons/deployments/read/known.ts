/** Lists what the reader understands or knows to be harmless. Everything else is named as not read. */
import { FALSE, TRUE } from './booleans.ts';
import type { Value, Word } from './value.ts';

/** A key may have any value, a text that matches, or further keys. `*` stands for the names that a user chooses. */
export interface Keys {
  readonly [key: string]: true | RegExp | Keys;
}

const any = (keys: string): Keys => Object.fromEntries(keys.split(/\s+/).map((key) => [key, true]));

/** Names the keys that are not listed, and never their values. Empty keys and extensions have no effect. */
export const unknownKeys = (value: Value, known: Keys, above = ''): readonly Word[] =>
  value.items
    .flatMap(({ entries }) => [...entries])
    .flatMap(([key, child]) => {
      const rule = known[Object.hasOwn(known, key) ? key : '*'];
      if (rule === true || child.items.length === 0 || key.startsWith('x-')) return [];
      if (rule && !(rule instanceof RegExp)) return unknownKeys(child, rule, `${above}${key}.`);
      return rule?.test(child.text) ? [] : [{ text: `\`${above}${key}\``, at: child.at, key: above + key }];
    });

export const PROJECT = any('version name services networks volumes configs secrets models');

/**
 * Zabsim doesn't merge override files, so one may only have keys that change no finding and no run. `cpu_count` and
 * `cpu_percent` apply only to Windows containers, and `cpu_shares` only while other containers compete for the CPU.
 */
export const HARMLESS_IN_OVERRIDE =
  any(`annotations attach cap_add cap_drop cgroup cgroup_parent cpu_count cpu_percent cpu_shares depends_on dns dns_opt
  dns_search domainname expose group_add init ipc label_file labels log_driver log_opt logging mem_reservation
  mem_swappiness memswap_limit oom_kill_disable oom_score_adj platform ports privileged pull_policy restart security_opt
  shm_size stdin_open stop_grace_period stop_signal tty user userns_mode working_dir`);

export const SERVICE: Keys = {
  ...HARMLESS_IN_OVERRIDE,
  ...any(`blkio_config command configs container_name cpu_period cpu_quota cpus cpuset entrypoint environment
    external_links extra_hosts healthcheck hostname image links mem_limit pids_limit profiles secrets sysctls tmpfs
    ulimits`),
  env_file: any('path required'),
  network_mode: /^(host|bridge|default)$/,
  networks: { '*': any('aliases ipv4_address ipv6_address mac_address priority gw_priority') },
  read_only: new RegExp(`${TRUE.source}|${FALSE.source}`, 'i'),
  scale: /^1$/,
  volumes: {
    ...any('source target read_only bind tmpfs consistency'),
    type: /^(bind|volume|tmpfs)$/,
    volume: any('nocopy'),
  },
  deploy: {
    ...any('endpoint_mode labels placement resources restart_policy rollback_config update_config'),
    mode: /^replicated$/,
    replicas: /^1$/,
  },
};

export const VOLUME: Keys = {
  ...any('name labels external'),
  driver: /^local$/,
  driver_opts: { ...any('o device'), type: /^(none|tmpfs|ramfs)$/ },
};

export const NETWORK: Keys = {
  ...any('name labels external internal attachable ipam enable_ipv4 enable_ipv6'),
  driver: /^(bridge|overlay)$/,
  driver_opts: any('encrypted com.docker.network.driver.mtu com.docker.network.bridge.name'),
};

export const WORKLOAD = any(`minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy
  progressDeadlineSeconds replicas revisionHistoryLimit selector serviceName strategy template updateStrategy
  volumeClaimTemplates`);

export const POD: Keys = {
  ...any(`affinity automountServiceAccountToken containers enableServiceLinks hostAliases hostIPC hostPID hostname
    imagePullSecrets initContainers nodeName nodeSelector os preemptionPolicy priority priorityClassName readinessGates
    restartPolicy runtimeClassName schedulerName securityContext serviceAccount serviceAccountName shareProcessNamespace
    subdomain terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes`),
  dnsConfig: any('options searches'),
  dnsPolicy: /^ClusterFirst/,
  hostNetwork: FALSE,
  setHostnameAsFQDN: FALSE,
};

export const POD_CONTAINER: Keys = {
  ...any(`args command env envFrom image imagePullPolicy livenessProbe name ports readinessProbe resizePolicy resources
    securityContext startupProbe stdin terminationMessagePath terminationMessagePolicy tty workingDir`),
  lifecycle: any('preStop'),
  volumeMounts: any('name mountPath mountPropagation readOnly recursiveReadOnly subPath'),
};

export const POD_VOLUME = any(`name awsElasticBlockStore azureDisk configMap downwardAPI emptyDir ephemeral
  gcePersistentDisk hostPath persistentVolumeClaim projected secret`);

export const KUSTOMIZATION =
  any(`apiVersion bases buildMetadata commonAnnotations commonLabels generatorOptions kind labels
  metadata namespace resources secretGenerator sortOptions`);

/** These keys of a kustomization change no volume, variable or limit of a pod. */
export const KEEPS_PODS: Keys = {
  ...KUSTOMIZATION,
  ...any('namePrefix nameSuffix replicas'),
  images: any('name newTag digest'),
};

const oneOf = (patterns: string): RegExp => new RegExp(`^(${patterns.split(/\s+/).join('|')})$`);

/** Such variables tell where a container runs, and no known image reads them. */
export const DESCRIBING_VARIABLE = oneOf(
  `(POD|MY|NODE|K8S|OTEL|DD|APP|DEPLOY(MENT|ED)?)_.* NAMESPACE ENVIRONMENT CLUSTER(_NAME)? REGION TEAM`,
);

/** The catalogue of images decides about the variables that begin with ZOO_, ZOOKEEPER_ or ZK_. */
export const HARMLESS_VARIABLE =
  oneOf(`${DESCRIBING_VARIABLE.source} (ZOO|ZOOKEEPER|ZK|KAFKA|CONFLUENT|ALLOW|SERVICE|LC)_.*
  TZ TIME_?ZONE LANG LANGUAGE TERM P?[UG]ID .*_(PROXY|DEBUG|PASSWORD) JMX.* LOG.* (SERVER_|CLIENT_)?JVMFLAGS
  JAVA_OPTS EXTRA_ARGS COMPOSE_.* [a-z].*`);

/** Some image or other takes a setting, or options of the JVM, from such a variable. */
export const SETTING_VARIABLE = oneOf(`(ZOO|ZOOKEEPER|ZK)_.* (SERVER_)?JVM_?FLAGS (JAVA|JVM)_OPTS EXTRA_ARGS
  KAFKA_(HEAP_|JVM_PERFORMANCE_)?OPTS`);

/** The shell, the JVM or zkServer.sh reads these variables, whatever else the file uses them for. */
export const START_VARIABLE = /JAVA_|PATH$|^ZOO[A-Z]+$|^LD_|^BASH_ENV$/;

/** The checks of a zoo.cfg judge the properties of ZooKeeper. */
export const KNOWN_FLAG =
  oneOf(`-X(m[sxn]|ss)\\d+[kKmMgG]? -Xlog.* -verbose.* -server -javaagent:.*(jmx|jolokia|prometheus).*
  -XX:[+-].* -XX:\\w*(GC|G1|Metaspace|Perm|Percent|Dump|Error|Direct|New|Survivor|Inline|Processor).*
  -D(zookeeper|jute|log4j2?|logback|com.sun.management|java.(rmi|awt|security|util)|javax.net|sun.security)\\..*
  -D(user.timezone|file.encoding|java.net.preferIPv4Stack|requireClientAuthScheme)=.*`);

/** The images keep their programs and settings in these folders. A mount elsewhere can hold only data. */
export const PROGRAM_PATH =
  oneOf(`/(conf|s?bin|usr/(local/)?s?bin|etc/(kafka|confluent)|opt/(bitnami|java))(/.*)?
  /(apache-)?zookeeper-\\d[^/]*(/(bin|lib|conf).*)? /etc(/hosts|/resolv.conf)? /[^/]*entrypoint.* .*/version-2/.*`);

export const HARMLESS_PATH =
  /jaas|log4j|logback|jmx|\/(logs?|secrets|certs|ssl|tls)(\/|$)|\.(jks|p12|pem|crt|key|keytab|xsl)$/;

/** Single files, settings, keys and the text logs of the official image are not meant for data. */
export const mayHoldData = (path: string): boolean =>
  !/^\/(etc|logs|run|var\/(run|log)|usr\/share)(\/|$)|\/(conf|secrets|certs)$|\.[a-z]\w*$/.test(path);

/** These commands change no file that a server reads, and are assumed to succeed. */
export const HARMLESS_COMMAND = oneOf(
  `(sleep|mkdir|chown|chmod)\\s.+ (ulimit|umask|ls|id|date)(\\s.*)? rm\\s-\\w+\\s\\S*/lost\\+found`,
);
