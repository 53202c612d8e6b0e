import { productionOf } from '#shared/events/production-of'
import { usePicture } from '../../../ui/use-picture'
import { boxOffice, useWelcome } from './visit'

const read = (input: { hash: string }) => boxOffice.picture(input)

export const useLogo = () => usePicture(useWelcome().branding?.logo, read)

export function usePoster(event: Parameters<typeof productionOf>[0]) {
  const pictures = new Map(Object.entries(useWelcome().branding?.pictures ?? {}))
  const hash = pictures.get(productionOf(event))
  return { hasPoster: hash !== undefined, url: usePicture(hash, read) }
}
