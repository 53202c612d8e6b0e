import { randomUUID } from 'node:crypto'
import { link, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'
import { readJsonFile, writeJsonFile } from '../../platform/files/json-file'
import { mkdir, rm } from '../../platform/os/file-system'
import type { ProcessIdentity } from '../../platform/os/processes'

const NUMBER = /^\d{8}$/

/** `holder` is missing if the claim was released, or if it is unreadable because the machine stopped in mid-write. */
export interface NumberedClaim {
  number: number
  holder?: ProcessIdentity | undefined
}

const claimFile = z.looseObject({
  holder: z.looseObject({ pid: z.number(), startedAt: z.string() }).optional(),
})

/**
 * The numbered claims on one folder, such as `claims/00000012`. The highest number wins. Each number is created by at
 * most one process, and the highest number is never removed.
 */
export class ClaimFiles {
  constructor(private readonly folder: string) {}

  static async in(dataDir: string): Promise<ClaimFiles> {
    const folder = join(dataDir, 'claims')
    await mkdir(folder, { recursive: true, mode: 0o700 })
    return new ClaimFiles(folder)
  }

  async highest(): Promise<NumberedClaim | undefined> {
    const number = (await this.numbers()).at(-1)
    if (number === undefined) return undefined
    const claim = await readJsonFile(this.path(number), claimFile).catch(unreadable)
    // If the file disappeared between the two reads, a higher claim now exists.
    return claim === undefined ? this.highest() : { number, ...claim }
  }

  /** Claims the folder by atomically creating the file for this number. @returns false if another process got there first */
  async take(number: number, holder: ProcessIdentity): Promise<boolean> {
    if (!(await this.create(number, holder))) return false
    const mine = (await this.highest())?.number === number
    // Another process may have created a higher number since the caller checked. In that case our claim was never valid.
    await (mine ? this.removeBelow(number) : this.remove(number))
    return mine
  }

  /** Clears the holder but keeps the file. If the file were removed, two processes could both win the folder. */
  giveBack(number: number): Promise<void> {
    return writeJsonFile(this.path(number), {})
  }

  private async create(number: number, holder: ProcessIdentity): Promise<boolean> {
    const draft = join(this.folder, `draft-${randomUUID()}`)
    await writeFile(draft, JSON.stringify({ holder }), { mode: 0o600 })
    try {
      await link(draft, this.path(number))
      return true
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
      throw error
    } finally {
      await rm(draft)
    }
  }

  private async removeBelow(number: number): Promise<void> {
    const lower = (await this.numbers()).filter(each => each < number)
    await Promise.all(lower.map(each => this.remove(each)))
  }

  private remove(number: number): Promise<void> {
    return rm(this.path(number), { force: true })
  }

  private async numbers(): Promise<number[]> {
    const names = await readdir(this.folder)
    return names
      .filter(name => NUMBER.test(name))
      .map(Number)
      .sort((a, b) => a - b)
  }

  private path(number: number): string {
    return join(this.folder, String(number).padStart(8, '0'))
  }
}

/** A claim that was being written when the machine stopped has no holder. Any other error is a real failure. */
function unreadable(error: unknown): z.infer<typeof claimFile> {
  if (error instanceof SyntaxError || error instanceof z.ZodError) return {}
  throw error
}
