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
  /** Whether the process runs as a kiosk. */
  isWindow: z.boolean().optional(),
  /** The process is shutting down, so its address should not be used. */
  isEnding: z.boolean().optional(),
  /** The process was started with `--demo` and cannot sell yet. */
  isLoadingDemo: z.boolean().optional(),
  /** The application's URL for a browser, including its token. The desktop host has none. */
  address: z.string().optional(),
  /** The URL (with its token) at which the process accepts commands from other processes that use this data folder. */
  control: z.string().optional(),
  /** The cluster's client endpoints; missing until they are known. */
  endpoints: z.array(z.string()).optional(),
  /** The prefix of the application's keys in the cluster, if one was given. */
  namespace: z.string().optional(),
})

/** `run.json`: the process that owns the data folder, and how to reach it. */
export type RunRecord = z.infer<typeof runRecord>

const pathIn = (dataDir: string) => join(dataDir, 'run.json')

/** The file is readable only by its owner, because the address contains the token. */
export function writeRunRecord(dataDir: string, record: RunRecord): Promise<void> {
  return writeJsonFile(pathIn(dataDir), record)
}

/** Call this only from the process that owns the folder. */
export function removeRunRecord(dataDir: string): Promise<void> {
  return rm(pathIn(dataDir), { force: true })
}

/** @returns the contents of `run.json` if its process may still be running, otherwise undefined */
export async function readRunning(dataDir: string): Promise<RunRecord | undefined> {
  const record = await readJsonFile(pathIn(dataDir), runRecord)
  return record && !(await hasEnded(record)) ? record : undefined
}
