import { create } from 'zustand'
import { floatingLook } from '../ui/floating-look'

const shownMs = 8_000
const useNote = create<{ sentence?: string }>(() => ({}))
let hiding: ReturnType<typeof setTimeout> | undefined

export function showNote(sentence: string): void {
  clearTimeout(hiding)
  useNote.setState({ sentence })
  hiding = setTimeout(() => useNote.setState({}, true), shownMs)
}

/** A message from the desktop application that needs no dialog, such as where a file was saved. */
export function DesktopNote() {
  const { sentence } = useNote()
  if (!sentence) return null
  return (
    <p
      role="status"
      className={`${floatingLook} pointer-events-none fixed bottom-4 left-4 z-30 max-w-120 break-words px-3 py-2 print:hidden`}
    >
      {sentence}
    </p>
  )
}
