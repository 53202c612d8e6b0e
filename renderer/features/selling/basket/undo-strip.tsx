import { LoaderCircle, Undo2 } from 'lucide-react'
import type { ReactNode, RefObject } from 'react'
import type { Undo } from '../../../sale/after-sale/undone'
import { undoing, useAsking } from '../../../sale/page-till'
import { Button } from '../../../ui/button'
import { useHelpTopic } from '../../../ui/help-topic'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { counterText, tenderText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { moneyBackText } from './money-back'

const UndoWarning = loadedLater('UndoWarning', () => import('./undo-warning'), Nothing)

/** The strip for undoing the last sale. It asks for confirmation and then shows the money to return. */
export function UndoStrip({ undo }: { undo: Undo }) {
  useHelpTopic('counter/selling#undo-a-sale')
  const asking = useAsking(undo.operationId)
  if (undo.is === 'asking') return <Ask undo={undo} />
  if (undo.is === 'sending')
    return (
      <Strip title={tenderText.undoing(undo.number)} detail={asking?.why}>
        <LoaderCircle
          size={18}
          aria-hidden
          className="animate-turn text-warn-fill motion-reduce:animate-none"
        />
      </Strip>
    )
  return <Done undo={undo} />
}

function Ask({ undo }: { undo: Undo }) {
  const root = useOwnKeys({ Enter: () => void undoing.confirm(), Escape: undoing.dismiss }, true)
  return (
    <Strip root={root} title={tenderText.undoAsk(undo.number)} detail={undo.about}>
      <UndoWarning orderId={undo.orderId} />
      <MoneyBackList undo={undo} />
      <div className="flex gap-1.5">
        <Button size="touch" className="px-2.5" keys={counterText.keys.escape} onClick={undoing.dismiss}>
          {tenderText.undoKeep}
        </Button>
        <Button
          kind="danger"
          size="touch"
          className="px-2.5"
          keys={counterText.keys.enter}
          onClick={() => void undoing.confirm()}
        >
          {tenderText.undoDo}
        </Button>
      </div>
    </Strip>
  )
}

function Done({ undo }: { undo: Undo }) {
  return (
    <Strip title={tenderText.undone(undo.number)}>
      <Button kind="quiet" size="touch" onClick={undoing.dismiss}>
        {tenderText.done}
      </Button>
      <MoneyBackList undo={undo} />
    </Strip>
  )
}

/** The money to return to the customer, shown both before and after the undo. */
function MoneyBackList({ undo: { back, currency } }: { undo: Undo }) {
  return (
    <ul className="w-full basis-full">
      {back.map(({ method, amountMinor }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one step have no names and keep their order.
        <li key={`${at} ${method}`} className="text-title">
          {moneyBackText(method, amountMinor, currency)}
        </li>
      ))}
      {back.length === 0 && <li className="text-ink-soft">{tenderText.nothingBack}</li>}
    </ul>
  )
}

function Strip(props: {
  root?: RefObject<HTMLElement | null>
  title: string
  detail?: string | undefined
  children: ReactNode
}) {
  const { root, title, detail, children } = props
  return (
    <section
      ref={root}
      role="status"
      aria-label={title}
      className="flex min-h-12 shrink-0 flex-wrap items-center gap-x-3 gap-y-1.5 border-warn-line border-b bg-warn-soft px-4 py-2"
    >
      <Undo2 size={16} aria-hidden className="shrink-0 text-warn" />
      <p className="min-w-0 grow basis-40">
        <span className="block font-semibold text-meta text-warn">{title}</span>
        {detail && <span className="block text-ink-soft text-meta">{detail}</span>}
      </p>
      {children}
    </section>
  )
}
