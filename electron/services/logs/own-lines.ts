import { createReadStream } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { type LogFilter, type LogLine, logLevel, logLinesAtMost } from '#shared/logs/log-lines'
import { sharedLine } from './shared-line'

/** The current file and the previous one: 5 to 10 MiB, which a till can read in time to respond. */
const filesAtMost = 2

const byNumber = new Intl.Collator('en', { numeric: true }).compare
const rankOf = (level: LogLine['level']) => logLevel.options.indexOf(level)

/** The newest matching lines of this till's log, oldest first. Reads in chunks to avoid blocking the counter. */
export async function ownLines(folder: string, filter: LogFilter): Promise<LogLine[]> {
  const words = filter.text.toLowerCase().split(/\s+/)
  const matches = ({ level, action, message, detail }: LogLine) => {
    const said = `${action} ${message} ${detail}`.toLowerCase()
    return rankOf(level) >= rankOf(filter.level) && words.every(word => said.includes(word))
  }
  const names = (await readdir(folder).catch(() => [])).filter(name => /^box-office\.\d+\.log$/.test(name))
  const found: LogLine[] = []
  for (const name of names.sort(byNumber).slice(-filesAtMost))
    for await (const text of createInterface({ input: createReadStream(join(folder, name)) })) {
      const line = sharedLine(text)
      if (line && matches(line) && found.push(line) > logLinesAtMost) found.shift()
    }
  return found
}
