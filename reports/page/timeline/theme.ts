import type { MessageKind } from '../model/message-kinds.ts';

/**
 * The colours of the page. Brightness shows the role, so the leader is the most conspicuous bar. Hue shows
 * the kind of a message. The hues of messages stay apart for people with protanopia,
 * deuteranopia and tritanopia.
 */
export type Theme = Readonly<typeof DARK>;

export const DARK = {
  background: '#0f1318',
  /** Menus, fields and the details of a moment. */
  panel: '#161b22',
  /** The background of a selected row. */
  selected: '#1e2630',
  text: '#e8ebef',
  secondary: '#9aa5b1',
  line: '#262e38',
  leader: '#f1ead9',
  leaderText: '#1b1a17',
  follower: '#33404f',
  followerText: '#b9c5d3',
  looking: '#20262f',
  lookingText: '#93a0ae',
  /** Violet is for faults and their effects, which a run that passes has too. */
  fault: '#b49cff',
  faultArea: 'rgba(180, 156, 255, 0.13)',
  /** Red is only for a failed check and its evidence. */
  bad: '#f4593a',
  badArea: 'rgba(244, 89, 58, 0.13)',
  messages: {
    votes: '#cf7daa',
    sync: '#eab44e',
    proposals: '#579fff',
    acks: '#8dbbff',
    commits: '#8cf4d4',
    clients: '#8593a3',
    pings: '#5f6b78',
    streams: '#b5cc5a',
  } satisfies Record<MessageKind, string>,
};

export const LIGHT: Theme = {
  background: '#fbfaf7',
  panel: '#ffffff',
  selected: '#e9edf1',
  text: '#1b1f24',
  secondary: '#5a6470',
  line: '#e5e2da',
  leader: '#22262c',
  leaderText: '#fbfaf7',
  follower: '#d5dbe2',
  followerText: '#47525f',
  looking: '#efece5',
  lookingText: '#5f6770',
  fault: '#6a3fd0',
  faultArea: 'rgba(106, 63, 208, 0.09)',
  bad: '#b5300f',
  badArea: 'rgba(181, 48, 15, 0.09)',
  messages: {
    votes: '#7d2a5e',
    sync: '#bb7400',
    proposals: '#004da0',
    acks: '#3f73c4',
    commits: '#2b9079',
    clients: '#7d8792',
    pings: '#a9b0b8',
    streams: '#6b7f12',
  },
};
