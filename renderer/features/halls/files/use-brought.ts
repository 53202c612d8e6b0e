import { useEffect, useRef, useState } from 'react'
import { beginningBytes, checkBeginning, openPlanFile, type PlanFile } from '#shared/halls/files/open'
import { UnreadableFile } from '#shared/halls/files/unreadable'
import type { Sentence } from '../../../ui/text'
import { planFilesText as text } from '../../../ui/text/later'

/** What somebody has chosen, dropped or pasted. It has neither `file` nor `refusal` while it is being read. */
export interface Brought {
  name: string
  file?: PlanFile
  refusal?: Sentence
}

export const refusalOf = (error: unknown): Sentence =>
  error instanceof UnreadableFile ? text.unreadable[error.reason](error.figure) : text.cannotOpen

const bytesOf = async (content: Blob) => new Uint8Array(await content.arrayBuffer())

async function opened(content: File): Promise<Brought> {
  const { name, size } = content
  try {
    checkBeginning(size, await bytesOf(content.slice(0, beginningBytes)))
    return { name, file: openPlanFile(await bytesOf(content)) }
  } catch (error) {
    return { name, refusal: refusalOf(error) }
  }
}

function fileIn(data: DataTransfer | null): File | undefined {
  // A spreadsheet puts a picture of the cells on the clipboard too.
  const [file] = data?.files ?? []
  const cells = data?.getData('text/plain')
  return cells && (!file || file.type.startsWith('image/')) ? new File([cells], text.pasted) : file
}

/** Takes a file from `bring`, and whatever is dropped or pasted anywhere in the window. */
export function useBrought() {
  const [brought, setBrought] = useState<Brought>()
  const [isOver, setOver] = useState(false)
  const latest = useRef<File>(undefined)
  const [bring] = useState(() => async (content: File | undefined) => {
    if (!content) return
    latest.current = content
    setBrought({ name: content.name })
    const result = await opened(content)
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
    on('paste', event => bring(fileIn(event.clipboardData)))
    on('dragover', () => setOver(true))
    on('dragleave', event => setOver(event.relatedTarget !== null))
    on('drop', event => {
      setOver(false)
      return bring(fileIn(event.dataTransfer))
    })
    return () => ended.abort()
  }, [bring])
  return { brought, bring, isOver }
}
