import { endingOf, type FilePurpose, fileTypes } from '#shared/base/saved-files'

/** Characters that at least one operating system forbids in file names. */
const unusable = /[\p{Cc}/\\:*?"<>|]/gu

/**
 * Returns the file to save a download as, or undefined to reject the download. A file is written to disk only if our own
 * page created it and its extension matches its type. The rest of the name is irrelevant. Only PDFs are passed to other
 * programs.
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
