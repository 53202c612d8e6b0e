import type { CollectionList } from '#shared/pick-ups/contract'
import { isToPrint } from '#shared/pick-ups/pick-up'
import { usePaper } from '../../stores/paper'
import { terminal } from '../../transport'
import { KeyedButton } from '../../ui/keyed-button'
import { laterText } from '../../ui/text/later'
import { usePageKeys } from '../../ui/use-page-keys'
import type { CollectionAction } from './acts'

const { acts: text, cannotPrint } = laterText.pickUpsText

/** The button that starts or stops printing the envelopes. When the button is hidden, its shortcut explains why. */
export function Printing({
  eventId,
  list,
  run,
}: {
  eventId: string
  list: CollectionList
  run(act: CollectionAction): void
}) {
  const hasPrinter = usePaper(paper => paper.known && paper.printer.state !== 'none')
  const missing = list.rows.filter(isToPrint).length
  const { print, stopPrinting } = terminal.pickUps
  const pressing = (work: () => Promise<unknown>) => () => run(async () => void (await work()))
  const whyNot = missing === 0 ? cannotPrint.nothing : !hasPrinter && cannotPrint.noPrinter
  usePageKeys(
    { 'Alt+P': whyNot !== false && (() => run(async () => ({ tone: 'warn', title: whyNot }))) },
    { keepsFocus: true },
  )
  if (list.isPrinting)
    return (
      <KeyedButton keys="Alt+S" onPress={pressing(() => stopPrinting({ eventId }))}>
        {text.stop(missing)}
      </KeyedButton>
    )
  if (whyNot) return null
  return (
    <KeyedButton keys="Alt+P" onPress={pressing(() => print({ eventId }))}>
      {text.print(missing)}
    </KeyedButton>
  )
}
