import { isDeepStrictEqual } from 'node:util'
import { type Branding, type BrandingTexts, brandingTexts } from '#shared/branding/branding'
import type { Service } from '#shared/contract/service'
import { productionOf } from '#shared/events/production-of'
import { coded } from '#shared/languages/coded'
import { backgroundJob } from '../../cluster/background-job'
import { settingOf } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { caughtUp } from '../../terminal/caught-up'
import { withChangedFields } from '../../terminal/changed-fields'
import { found } from '../../terminal/edit-record'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { TerminalParts } from '../../terminal/uses'
import { decoded, encodeLogo, encodePicture } from './encode'
import { pictureUrl } from './read-picture'
import { editBranding, hashOf } from './store'

const hourMs = 3_600_000
/** Pictures are in every backup, so they are deleted this long after their production's last performance. */
const keptMs = 180 * 24 * hourMs
const textFields = brandingTexts.keyof().options

export function createBranding(options: TerminalParts) {
  const { replica, terminalId } = options
  const read = (): Branding => settingOf(replica.state, 'branding') ?? {}
  const events = () => [...replica.state.inventories.values()].flatMap(({ event }) => event?.value ?? [])
  const imageIn = (base64: string) => decoded(Buffer.from(base64, 'base64'))

  async function setPicture(by: Actor, productionId: string, base64: string | null) {
    const made = base64 === null ? undefined : await encodePicture(await imageIn(base64))
    const wanted = made && { large: hashOf(made.large), small: hashOf(made.small) }
    const change: Parameters<typeof editBranding>[2] = now => {
      const { [productionId]: _before, ...others } = now.pictures ?? {}
      const pictures = wanted ? { ...others, [productionId]: wanted } : others
      if (isDeepStrictEqual(pictures, now.pictures ?? {})) return undefined
      const detail = { productionId, hash: wanted?.large ?? null }
      return { value: { ...now, pictures }, action: 'picture-set', detail }
    }
    return editBranding(options, by, change, Object.values(made ?? {}))
  }

  const edits: Service<'branding', 'setTexts' | 'setLogo' | 'setPicture'> = {
    setTexts: (by, { seen, wanted: given }) =>
      editBranding(options, by, now => {
        // A field that the page has cleared arrives without its key.
        const wanted: BrandingTexts = Object.fromEntries(textFields.map(field => [field, given[field]]))
        const value = withChangedFields<Branding>(coded.thing.branding(), { now, seen, wanted })
        const fields = textFields.filter(field => value?.[field] !== now[field])
        return value && { value, action: 'branding-set', detail: { fields } }
      }),

    async setLogo(by, { base64 }) {
      const made = base64 === null ? undefined : await encodeLogo(await imageIn(base64))
      const logo = made && hashOf(made)
      const detail = { hash: logo ?? null }
      return editBranding(
        options,
        by,
        now => (now.logo === logo ? undefined : { value: { ...now, logo }, action: 'logo-set', detail }),
        made && [made],
      )
    },

    async setPicture(by, { productionId, base64 }) {
      await caughtUp(options)
      const date = events().find(event => productionOf(event) === productionId)
      found(date, 'event', productionId)
      return setPicture(by, productionId, base64)
    },
  }

  const deleteOldPictures = backgroundJob(options, {
    name: 'old-pictures',
    does: 'delete the pictures of past productions',
    everyMs: { least: hourMs, most: 3 * hourMs },
    atOnce: true,
    async work() {
      const nowMs = trustedNowMs(options)
      if (nowMs === undefined) return
      const recent = events().filter(({ start, end = start }) => Date.parse(end) > nowMs - keptMs)
      const current = new Set(recent.map(productionOf))
      for (const productionId of Object.keys(read().pictures ?? {}))
        if (!current.has(productionId)) await setPicture({ username: terminalId }, productionId, null)
    },
  })

  return {
    ...edits,
    read,
    picture: ({ hash }: { hash: string }) => pictureUrl(options, hash),
    deleteOldPictures,
  }
}
