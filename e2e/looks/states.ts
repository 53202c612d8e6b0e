import { existsSync, readdirSync } from 'node:fs'
import type { GalleryState } from '../../renderer/gallery/state'

const features = new URL('../../renderer/features/', import.meta.url)

/** Every state of the gallery, with the capability that declares it. */
export const states: { name: string; capability: string; shows: GalleryState['shows'] }[] = []

for (const capability of readdirSync(features)) {
  const file = new URL(`${capability}/gallery.ts`, features)
  const own: Record<string, GalleryState> = existsSync(file) ? (await import(file.href)).states : {}
  for (const [name, { shows }] of Object.entries(own)) states.push({ name, capability, shows })
}
