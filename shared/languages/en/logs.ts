import { count, format } from './format'

const { listOf } = format

export const logsText = {
  title: 'Logs',
  intro: 'Log entries from the tills, newest first. Secrets and customer names are removed.',
  till: 'Till',
  allTills: 'All tills',
  level: 'Level',
  levels: { info: 'Info', warn: 'Warning', error: 'Error' },
  fromLevel: { info: 'All levels', warn: 'Warnings and errors', error: 'Errors only' },
  words: 'Containing',
  read: 'Show logs',
  time: 'Time',
  message: 'Message',
  none: 'No matching entries.',
  newest: (lines: number) =>
    `Showing the latest ${count(lines)} entries. Narrow the filter to see older ones.`,
  missing: {
    off: (tills: string[]) =>
      `Logs from these tills are unavailable because they are not running: ${listOf(tills)}.`,
    older: (tills: string[]) => `Update these tills to see their logs: ${listOf(tills)}.`,
    silent: (tills: string[]) => `There was no response from ${listOf(tills)}. Try again.`,
  },
}
