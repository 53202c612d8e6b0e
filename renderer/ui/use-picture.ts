import { useEffect, useState } from 'react'

type ReadPicture = (input: { hash: string }) => Promise<{ url?: string | undefined }>

/** A hash always stands for the same picture, so each is fetched once. */
const urls = new Map<string, Promise<string | undefined>>()

/** A stored picture's `data:` URL, once it has arrived. A picture that cannot be fetched is left out. */
export function usePicture(hash: string | undefined, read: ReadPicture): string | undefined {
  const [shown, show] = useState<{ hash: string; url: string | undefined }>()
  useEffect(() => {
    if (!hash) return
    let isWanted = true
    const asked =
      urls.get(hash) ??
      read({ hash }).then(
        ({ url }) => url,
        () => undefined,
      )
    urls.set(hash, asked)
    void asked.then(url => {
      if (!url) urls.delete(hash)
      if (isWanted) show({ hash, url })
    })
    return () => {
      isWanted = false
    }
  }, [hash, read])
  return shown?.hash === hash ? shown?.url : undefined
}
