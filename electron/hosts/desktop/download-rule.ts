import { endingOf, type FilePurpose, fileTypes } from '#shared/base/saved-files'

/** Some system forbids each of these in a file's name. */
const unusable = /[\p{Cc}/\\:*?"<>|]/gu

/**
 * The file that a download may become, or undefined if it is refused. Only a file that our own page has made, and whose
 * ending is that of its type, reaches the disk. Only a PDF reaches another program. The words of its name play no part.
 */
export function allowedFile(
  url: string,
  mimeType: string,
  isOurs: (url: string) => boolean,
): { name: string; purpose: FilePurpose } | undefined {
  if (!url.startsWith('blob:') || !isOurs(url.slice('blob:'.length))) return undefined
  const asked = new URLSearchParams(new URL(url).hash.slice(1))
  const name = (asked.get('name') ?? '').replace(unusable, '-')
  const purpose = asked.get('purpose')
  const ending = endingOf(name)
  if (!ending || fileTypes[ending] !== mimeType) return undefined
  return purpose === 'saved' || (purpose === 'shown' && ending === 'pdf') ? { name, purpose } : undefined
}
