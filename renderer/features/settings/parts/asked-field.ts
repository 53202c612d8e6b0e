import { useEffect, useRef } from 'react'
import { create } from 'zustand'

const useAsked = create<{ card?: string; label?: string | undefined }>(() => ({}))

/** Makes a card focus the field with this label once it is shown. Without a label, no field is focused. */
export const askForField = (card: string, label: string | undefined): void =>
  useAsked.setState({ card, label })

/** The ref for a card's container. If no field has the label (the card's title, say), the first field is focused. */
export function useAskedField(card: string) {
  const asked = useAsked()
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (asked.card !== card || !box.current) return
    useAsked.setState({}, true)
    box.current.scrollIntoView({ block: 'nearest' })
    const labelled = [...box.current.querySelectorAll('label')].find(label =>
      [...label.childNodes].some(part => part.textContent === asked.label),
    )
    const field = labelled?.control ?? box.current.querySelector<HTMLElement>('input, select')
    const target = asked.label && field ? field : box.current
    target.focus()
    if (labelled && target instanceof HTMLInputElement) target.select()
  }, [asked, card])
  return box
}
