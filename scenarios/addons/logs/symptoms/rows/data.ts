/** Symptoms of data that is damaged, or differs between servers. */
import { versionsWith } from '../../../../../protocol/release/release.ts';
import { PROCEDURES } from '../../../../../sim/model/catalogues/procedures.ts';
import {
  beginningOf,
  DIGEST_MISMATCH,
  longestPartOf,
  NO_SNAPSHOT,
  OLDER_EPOCH,
} from '../../../../history/defect-messages.ts';
import { versionsText } from '../../../../history/defect-releases.ts';
import { effect, fatal, harmless, trouble } from '../row.ts';

const RESYNC = `{ensemble:${PROCEDURES.resync}}{standalone:${PROCEDURES.restoreBackup}}`;
const RAISE_LIMIT = `${PROCEDURES.raiseMaxBuffer}{ensemble: Then restart the others with the same value, one at a time and the leader last.}`;
const [AFTER_UPGRADE] = NO_SNAPSHOT.issues;
/** One of these phrases shows that a server was loading its data. */
const LOADING =
  'Unable to load database | loadDataBase | FileTxnSnapLog.restore | ZooKeeperServer.loadData | ~FileHeader.deserialize';

export const DATA = {
  olderEpoch: fatal(
    'damagedData',
    longestPartOf(OLDER_EPOCH),
    'was unable to load its database, because its data is newer than its file currentEpoch',
    `A crash during synchronization leaves this state. ${RESYNC}`,
  ),
  epochFiles: fatal(
    'damagedData',
    [
      'is less than the current epoch',
      '~IOException: Found + ~Epoch',
      '~NumberFormatException + readLongFromFile | loadDataBase',
      '~FileNotFoundException | ~NoSuchFileException | Could not rename temporary file + ~currentEpoch | ~acceptedEpoch',
    ],
    'cannot use its files acceptedEpoch and currentEpoch, which are damaged or do not agree',
    RESYNC,
  ),
  // FileTxnSnapLog.restore of 3.5.6 saves an empty tree in place of reading the log, so zxids and file names repeat.
  trustedEmpty: trouble(
    'damagedData',
    'This should only be allowed during upgrading',
    'started without a snapshot, as snapshot.trust.empty allows',
    '{3.5.7..:Since 3.5.7, it then has only what its log has, which is everything unless snapshots were lost. Remove the setting once it has written a snapshot.}',
    {
      warning:
        '{..3.5.6:With that setting, 3.5.6 starts empty (ZOOKEEPER-3644): stop it, because new txns can overwrite its log, and start 3.5.7 or later on a copy from before.}',
    },
  ),
  noSnapshot: fatal(
    'damagedData',
    'No snapshot found, but there are log entries',
    'was unable to load its database, because it has a transaction log, but no snapshot',
    `Copy its data folders first. After an upgrade from ${versionsText(versionsWith(AFTER_UPGRADE))}, this is ${AFTER_UPGRADE}: {..3.5.6:run 3.5.7 or later, and only there }set snapshot.trust.empty=true until it has written a snapshot. ${PROCEDURES.trustEmpty} Without such an upgrade, dataDir is the wrong folder, or its snapshots are lost or cut off, and that setting would hide a loss of data. ${RESYNC}`,
    {
      warning:
        '{..3.5.6:Do not set snapshot.trust.empty on 3.5.6, where it loses the data (ZOOKEEPER-3644).}',
    },
  ),
  noValidSnapshot: fatal(
    'damagedData',
    'Not able to find valid snapshots',
    'was unable to load its database, because none of its snapshots can be read',
    `If a warning before it says "Unreasonable length", the data may be intact. ${RAISE_LIMIT} Without that warning, or if that does not help, the files are damaged. ${RESYNC}`,
  ),
  znodeTooLong: trouble(
    'txnTooLong',
    'problem reading snap file + Unreasonable length',
    'could not read a snapshot, because a znode is larger than jute.maxbuffer, or damaged',
    RAISE_LIMIT,
  ),
  badSnapshot: trouble(
    'damagedData',
    'problem reading snap file | invalid snapshot | Invalid snapshot | Read incorrect number of bytes from',
    'could not read a snapshot',
    'It tries the next older one, which loses nothing as long as the transaction logs since then exist. A full disk or a crash leaves such files. The purge task also says so of a snapshot that is still being written.',
  ),
  recordTooLong: fatal(
    'txnTooLong',
    `Unreasonable length + ${LOADING}`,
    'was unable to load its database, because a record is larger than jute.maxbuffer, or damaged',
    `${RAISE_LIMIT} If that does not help, the file is damaged. ${RESYNC}`,
  ),
  // TxnLogToolkit.dump ends at a bad header, and repairs a record only by giving it the checksum of its present bytes.
  badLogHeader: fatal(
    'damagedData',
    'has invalid magic number',
    'was unable to load its database, because the header of a transaction log is damaged',
    `ZooKeeper's toolkit for logs refuses such a file too. {standalone:If the file is the newest log.* and has only zeros, any txns that it once had are lost, but the other files are enough. ${PROCEDURES.dropEmptyLog} Other damage needs new data. }${RESYNC}`,
  ),
  damagedLog: fatal(
    'damagedData',
    'CRC check failed',
    'was unable to load its database, because its transaction log is damaged',
    `zkTxnLogToolkit.sh{..3.5.3: (since 3.4.13 and 3.5.4)} shows the damaged record. Its option -r repairs only the checksum, not the data. ${RESYNC}`,
  ),
  partialTxn: harmless(
    'routine',
    'Last transaction was partial',
    'found an incomplete txn at the end of its log, and left it out',
    'A crash or a full disk in the middle of a write leaves one.',
  ),
  emptyLogDeleted: harmless(
    'routine',
    'Delete empty tail log file',
    'deleted an empty transaction log',
    'A crash or a full disk leaves such a file.',
  ),
  shortFile: fatal(
    'damagedData',
    `~EOFException + ${LOADING}`,
    'was unable to load its database, because a file is empty or ends too early',
    `A full disk or a power failure leaves such files. If the newest file log.* is shorter than its header of 16 bytes, as with 0 bytes, it has no txn. ${PROCEDURES.dropEmptyLog} Other damage needs new data. ${RESYNC}`,
  ),
  txnGap: fatal(
    'damagedData',
    'Committed proposal cached out of order',
    'found a gap between two txns of its history',
    `The check is new in 3.9.4, so an older gap may show only after an upgrade. ${RESYNC}`,
  ),
  logDoesNotFit: fatal(
    'damagedData',
    ['Failed to process transaction type | unable to find parent', 'NoNode + Unable to load database'],
    'was unable to load its database, because its snapshot and its transaction log do not fit together',
    RESYNC,
  ),
  cannotLoad: fatal(
    'cannotStart',
    'Unable to load database on disk | Unable to run quorum server',
    'was unable to load its database',
    'Zabsim cannot tell why. The data need not be damaged, so delete nothing before you know what the exception means.',
    { isGeneric: true },
  ),
  txnOrder: effect(
    'unknown',
    ['next log) for type', 'Current zxid + is <='],
    'has txns out of order in its transaction log',
    '{ensemble:Usually it has logged some txns twice, after a synchronization that failed. }Give `zabsim logs` the data folders to check the history.',
  ),
  digestMismatch: trouble(
    'dataDiffers',
    `${beginningOf(DIGEST_MISMATCH)} | Digests are not matching`,
    'has other data than its txns should have led to (digest mismatch)',
    'Keep copies of all data folders{ensemble:, and compare the servers} before any restart.',
  ),
  snapshotAhead: trouble(
    'dataDiffers',
    'is not covering the snapshot digest zxid',
    'has a transaction log that ends before its snapshot does',
    `Its data may be inconsistent. ${RESYNC}`,
  ),
  missingAcl: trouble(
    'damagedData',
    'ACL not available for long | Failed to fetch acls for',
    'has a znode whose ACL is missing from its data',
    `Requests for that znode fail.{ensemble: New data helps only if the leader does not log this too.} ${RESYNC}`,
  ),
  commitOutOfOrder: fatal(
    'dataDiffers',
    'but next pending txn',
    'exited, because a commit was not for its next pending txn',
    'It has missed a proposal, or got one twice. It synchronizes again at its next start. `zabsim history` lists the defects of its release.',
  ),
  cannotTruncate: fatal(
    'dataDiffers',
    'Not able to truncate the log | No log files found to truncate',
    'could not truncate its log to that of the leader',
    `Its data may be left from another ensemble, or dataLogDir has changed. Make sure that it is not the leader that has lost its data. ${RESYNC}`,
  ),
  followerAhead: fatal(
    'dataDiffers',
    'Follower is ahead of the leader',
    'refused a follower that is ahead of it',
    'Compare the data folders and the dynamic configuration files of both before you delete anything.',
  ),
  olderLeader: fatal(
    'dataDiffers',
    'is less than accepted epoch | Epoch of leader is lower | Proposed leader epoch | ~is less than our epoch',
    'refused the leader because of its older epoch',
    'Find out first whether the leader has lost its data: then this server may have the only copy. Each new election raises the epoch.',
  ),
};

export const DISKS = {
  slowSnapshot: trouble(
    'slowDisk',
    'Too busy to snap',
    'skipped a snapshot, because it was still writing the one before',
    'The load is too high for this disk and snapCount.',
  ),
  // An interval that's negative on purpose, such as -1, is logged in hours. One that has overflowed is logged in ms.
  purgeOverflow: trouble(
    'badConfig',
    'autopurge.purgeInterval set to',
    'never deletes old snapshots and logs, because its autopurge.purgeInterval has overflowed',
    "ZooKeeper 3.10.0 can't represent more than 596 hours. Set a shorter interval, such as 24, and restart the server before its disk fills up.",
    { only: /set to -\d+ms/ },
  ),
  purgeFailed: trouble(
    'failWrites',
    'Error occurred while purging',
    'could not delete old snapshots and logs',
    'Its disk will fill up unless this is repaired.',
    { isGeneric: true },
  ),
};
