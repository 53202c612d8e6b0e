import type { ReactNode } from 'react'
import { Button } from '../../../ui/button'
import { counterText, tenderText } from '../../../ui/text'
import { type OwnKeys, useOwnKeys } from '../../../ui/use-own-keys'
import { showPanel } from './tender-store'

/**
 * The form for one payment method. It replaces the banknote buttons, and Esc goes back to them. The form handles Enter
 * wherever the focus is, because Enter would otherwise complete a cash sale. While selling is stopped or a lost response
 * is being checked, the form is hidden and ignores keys.
 */
export function TenderPanel(props: {
  title: string
  isShown: boolean
  keys?: OwnKeys
  back?: { does(): void; says: string }
  children: ReactNode
}) {
  const {
    title,
    isShown,
    keys,
    back = { does: () => showPanel('notes'), says: tenderText.back },
    children,
  } = props
  const own: OwnKeys = {
    Enter: () => root.current?.querySelector('form')?.requestSubmit(),
    Escape: back.does,
    ...keys,
  }
  const root = useOwnKeys(isShown ? own : {})
  return (
    <section ref={root} aria-label={title} className="grid grid-cols-1 gap-1.5">
      <header className="flex items-center justify-between gap-2">
        <h3 className="text-panel">{title}</h3>
        <Button
          kind="quiet"
          size="touch-tight"
          keys={counterText.keys.escape}
          // The button is touch-sized, but overlaps the space around it so that it takes up only one line of text.
          className="-mt-2.5 -mr-1.5 -mb-1.5"
          onClick={back.does}
        >
          {back.says}
        </Button>
      </header>
      {children}
    </section>
  )
}

/** The form's error message. Screen readers announce it when it appears. */
export function Problem({ children }: { children: string | undefined }) {
  if (!children) return null
  return (
    <p role="alert" className="text-danger text-meta [overflow-wrap:anywhere]">
      {children}
    </p>
  )
}
