import { count, format } from './format'

const { listOf } = format

export const logsText = {
  title: 'Logs',
  intro: 'What the tills have logged, the newest first. Secrets and customers’ names are left out.',
  till: 'Till',
  allTills: 'All tills',
  level: 'Level',
  levels: { info: 'Note', warn: 'Warning', error: 'Error' },
  fromLevel: { info: 'Everything', warn: 'Warnings and errors', error: 'Errors only' },
  words: 'With these words',
  read: 'Read',
  time: 'Time',
  message: 'Message',
  none: 'No line matches.',
  newest: (lines: number) =>
    `These are the newest ${count(lines)} lines. Narrow the filter to see older ones.`,
  missing: {
    off: (tills: string[]) => `Not shown, because not running: ${listOf(tills)}.`,
    older: (tills: string[]) => `Not shown until updated: ${listOf(tills)}.`,
    silent: (tills: string[]) => `No answer from ${listOf(tills)}. Read again.`,
  },
}
