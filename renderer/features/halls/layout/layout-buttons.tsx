import { FileUp, Keyboard, Redo2, Undo2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../ui/button'
import { hallsText } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'

const text = hallsText.layout

/** The actions for a layout's plan. Unavailable actions are `false`. */
export type LayoutActs = Record<
  'undo' | 'redo' | 'type' | 'import' | 'publish' | 'putOnSale',
  (() => unknown) | false
>

interface LayoutButtonsProps {
  acts: LayoutActs
  isBusy: boolean
  /** Whether the publish shortcut was just pressed for another action. */
  isSamePress(): boolean
  /** Shown before the main button. */
  children: ReactNode
}

/** The buttons above a layout's plan, and their shortcuts. */
export function LayoutButtons({ acts, isBusy, isSamePress, children }: LayoutButtonsProps) {
  const { undo, redo, type, publish, putOnSale } = acts
  usePageKeys({
    'Ctrl+Z': undo,
    'Ctrl+Y': redo,
    'Ctrl+Shift+Z': redo,
    'Alt+T': type,
    'Alt+I': acts.import,
    'Alt+S': putOnSale,
    'Ctrl+Enter': publish && (() => isSamePress() || publish()),
  })
  return (
    <>
      <IconButton label={text.undo} disabled={!undo} onClick={undo || undefined}>
        <Undo2 size={16} aria-hidden />
      </IconButton>
      <IconButton label={text.redo} disabled={!redo} onClick={redo || undefined}>
        <Redo2 size={16} aria-hidden />
      </IconButton>
      {type && (
        <Button
          icon={<Keyboard size={16} aria-hidden className="narrow:hidden" />}
          keys="Alt+T"
          onClick={type}
        >
          {text.type}
        </Button>
      )}
      {acts.import && (
        <Button
          icon={<FileUp size={16} aria-hidden className="narrow:hidden" />}
          keys="Alt+I"
          onClick={acts.import}
        >
          {text.import}
        </Button>
      )}
      {children}
      {publish && (
        <Button kind="primary" keys="Ctrl+Enter" busy={isBusy} onClick={() => publish()}>
          {text.publish}
        </Button>
      )}
      {putOnSale && (
        <Button kind="primary" keys="Alt+S" onClick={putOnSale}>
          {hallsText.putOnSale}
        </Button>
      )}
    </>
  )
}
