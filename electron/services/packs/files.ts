import { createHash } from 'node:crypto'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'
import { folded } from '#shared/base/folded'
import { Refusal } from '#shared/contract/refusals'
import { readJsonFile } from '../../platform/files/json-file'
import { writeWhole } from '../../platform/files/write-whole'
import { mkdir, rm } from '../../platform/os/file-system'
import { found } from '../../terminal/edit-record'
import { type Bundle, bundlePdf } from '../paper'
import { webPageOf } from './web-page'

const savedPack = z.object({
  v: z.literal(1),
  eventId: z.string(),
  at: z.string(),
  start: z.string().optional(),
  edition: z.number(),
  paper: z.enum(['sent', 'failed']).optional(),
  windows: z.array(
    z.object({
      terminalId: z.string(),
      name: z.string(),
      free: z.number(),
      firstBlank: z.number(),
      lastBlank: z.number(),
    }),
  ),
  bundle: z.custom<Bundle>(value => z.object({ title: z.string() }).safeParse(value).success),
})
export type SavedPack = z.infer<typeof savedPack>

export type SavedPacks = ReturnType<typeof savedPacksIn>

/** The packs on a till's disk. Each consists of a readable web page and a JSON file from which the till renders it. */
export function savedPacksIn(dataDir: string) {
  const folder = join(dataDir, 'packs')
  const markOf = (eventId: string) => createHash('sha256').update(eventId).digest('hex').slice(0, 10)
  const names = () => readdir(folder).catch((): string[] => [])
  /** A corrupt file is treated as missing, so it gets rewritten. */
  const readFile = (name: string) => readJsonFile(join(folder, name), savedPack).catch(() => undefined)
  const read = (eventId: string) => readFile(`${markOf(eventId)}.json`)
  const pageName = ({ bundle, eventId }: SavedPack) =>
    `${folded(bundle.title).slice(-60).replaceAll(' ', '-')}-${markOf(eventId)}.html`

  async function remove(eventId: string, kept: string[] = []) {
    for (const name of await names())
      if (name.includes(markOf(eventId)) && !kept.includes(name))
        await rm(join(folder, name), { force: true })
  }

  return {
    read,
    remove,
    pathOf: (pack: SavedPack) => join(folder, pageName(pack)),
    /** @throws Refusal `DISK_FAILED` */
    async write(pack: SavedPack) {
      const [page, json] = [pageName(pack), `${markOf(pack.eventId)}.json`]
      try {
        await mkdir(folder, { recursive: true, mode: 0o700 })
        await writeWhole(join(folder, json), JSON.stringify(pack))
        await writeWhole(join(folder, page), webPageOf(pack.bundle))
        await remove(pack.eventId, [page, json])
      } catch (cause) {
        throw new Refusal('DISK_FAILED', {}, { cause })
      }
    },
    async list() {
      const all = await Promise.all((await names()).filter(name => name.endsWith('.json')).map(readFile))
      all.sort((one, other) => (one?.start ?? '').localeCompare(other?.start ?? ''))
      return { packs: all.flatMap(pack => (pack ? { eventId: pack.eventId, title: pack.bundle.title } : [])) }
    },
    /** @throws Refusal `NOT_FOUND` */
    async document({ eventId }: { eventId: string }) {
      const { bundle } = found(await read(eventId), 'event', eventId)
      return { fileName: `pack-${markOf(eventId)}.pdf`, base64: (await bundlePdf(bundle)).toString('base64') }
    },
  }
}
