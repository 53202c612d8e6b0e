import { useEffect, useRef, useState } from 'react'

export const bytesOf = async (content: Blob) => new Uint8Array(await content.arrayBuffer())

function fileIn(data: DataTransfer | null, pastedName: string): File | undefined {
  // A spreadsheet also puts an image of the copied cells on the clipboard.
  const [file] = data?.files ?? []
  const cells = data?.getData('text/plain')
  return cells && (!file || file.type.startsWith('image/')) ? new File([cells], pastedName) : file
}

/**
 * Accepts a file passed to `bring`, or anything dropped or pasted anywhere in the window.
 * @param opened reads a file. Until it resolves, `brought` contains only the name
 */
export function useBroughtFile<Opened extends { name: string }>(
  opened: (content: File, sheet?: string) => Promise<Opened>,
  pastedName: string,
) {
  const [brought, setBrought] = useState<Partial<Opened> & { name: string }>()
  const [isOver, setOver] = useState(false)
  const latest = useRef<File>(undefined)
  const [bring] = useState(() => async (content: File | undefined, sheet?: string) => {
    if (!content) return
    latest.current = content
    setBrought({ name: content.name } as Opened)
    const result = await opened(content, sheet)
    if (latest.current === content) setBrought(result)
  })
  useEffect(() => {
    const ended = new AbortController()
    const on = <Type extends keyof WindowEventMap>(
      type: Type,
      act: (event: WindowEventMap[Type]) => unknown,
    ) =>
      window.addEventListener(
        type,
        event => {
          if (event.target instanceof Element && event.target.matches('input:not([type=file]), textarea'))
            return
          event.preventDefault()
          act(event)
        },
        { signal: ended.signal },
      )
    on('paste', event => bring(fileIn(event.clipboardData, pastedName)))
    on('dragover', () => setOver(true))
    on('dragleave', event => setOver(event.relatedTarget !== null))
    on('drop', event => {
      setOver(false)
      return bring(fileIn(event.dataTransfer, pastedName))
    })
    return () => ended.abort()
  }, [bring, pastedName])
  return { brought, bring, isOver, forget: () => setBrought(undefined) }
}
