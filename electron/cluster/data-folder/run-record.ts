import { join } from 'node:path'
import { z } from 'zod'
import { readJsonFile, writeJsonFile } from '../../platform/files/json-file'
import { rm } from '../../platform/os/file-system'
import { hasEnded } from '../../platform/os/processes'

const runRecord = z.looseObject({
  v: z.literal(1),
  pid: z.number().int(),
  /** The process's start time, as the system reports it. The pid alone may belong to another program by now. */
  startedAt: z.string(),
  host: z.enum(['browser', 'desktop']),
  /** Its pages are the kiosk. */
  isWindow: z.boolean().optional(),
  /** It is about to end, so its address is of no use. */
  isEnding: z.boolean().optional(),
  /** It was started with `--demo`, and cannot sell yet. */
  isLoadingDemo: z.boolean().optional(),
  /** Where a browser finds the application, with its token. The desktop host has none. */
  address: z.string().optional(),
  /** Where the process takes orders from others of this data folder, with its token. */
  control: z.string().optional(),
  /** The cluster's client endpoints; missing until they are known. */
  endpoints: z.array(z.string()).optional(),
  /** The prefix of the application's keys in the cluster, if one was given. */
  namespace: z.string().optional(),
})

/** `run.json`: the process that has the data folder, and where to find it. */
export type RunRecord = z.infer<typeof runRecord>

const pathIn = (dataDir: string) => join(dataDir, 'run.json')

/** Readable by the owner only: the address holds the token. */
export function writeRunRecord(dataDir: string, record: RunRecord): Promise<void> {
  return writeJsonFile(pathIn(dataDir), record)
}

/** Only the process that owns the folder may call this. */
export function removeRunRecord(dataDir: string): Promise<void> {
  return rm(pathIn(dataDir), { force: true })
}

/** @returns what `run.json` says when the process it names may still be running, else undefined. */
export async function readRunning(dataDir: string): Promise<RunRecord | undefined> {
  const record = await readJsonFile(pathIn(dataDir), runRecord)
  return record && !(await hasEnded(record)) ? record : undefined
}
