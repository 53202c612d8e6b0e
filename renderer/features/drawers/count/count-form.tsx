import { type KeyboardEvent, type ReactNode, useLayoutEffect } from 'react'
import type { ToCount } from '#shared/drawers/contract'
import type { CountedCash } from '#shared/drawers/shift'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Money } from '../../../ui/money'
import { drawerPaperText, drawerText } from '../../../ui/text/later'
import { type FormProblems, useChecked } from '../../../ui/use-form'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { countedOf, figureOf, groupsOf, isBlank, isRare, linesOf } from '../rules/typed-count'
import { CountLine, lineGrid } from './count-line'
import type { CountDraft } from './use-count-draft'

const text = drawerText.counting

interface CountFormProps {
  toCount: ToCount
  draft: CountDraft
  busy: boolean
  onType(part: Partial<CountDraft>): void
  onCounted(counted: CountedCash): void
  /** Shown beside the column. */
  children: ReactNode
}

/** The form for counting notes and coins. Enter moves to the next line, or submits the count on the last line. */
export function CountForm({
  toCount,
  draft: { typed, isSum },
  busy,
  onType,
  onCounted,
  children,
}: CountFormProps) {
  const lines = linesOf(toCount, isSum)
  const counted = countedOf(lines, typed)
  const unreadable = lines.filter(line => figureOf(line, typed) === undefined)
  const { problems, submit } = useChecked(
    (): FormProblems =>
      isBlank(lines, typed)
        ? { [lines[0]?.name ?? '']: text.blank }
        : Object.fromEntries(unreadable.map(({ name }) => [name, ''])),
    () => onCounted(counted),
  )
  const toggle = () => onType({ isSum: !isSum })
  const root = useOwnKeys<HTMLFormElement>({ F2: toggle })
  const fields = () => [...(root.current?.querySelectorAll('input') ?? [])]
  const focus = (field: HTMLInputElement | undefined) => {
    field?.focus()
    field?.select()
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: the other way to count has other fields
  useLayoutEffect(() => focus(fields()[lines.findIndex(line => !isRare(line))]), [isSum])

  function onKeyDown(event: KeyboardEvent) {
    const by = event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' || event.key === 'Enter' ? 1 : 0
    const at = fields().indexOf(event.target as HTMLInputElement)
    if (by === 0 || at < 0) return
    event.preventDefault()
    if (event.key !== 'Enter') focus(fields()[at + by])
    else if (unreadable.some(line => line === lines[at])) focus(fields()[at])
    else if (event.ctrlKey || at === lines.length - 1) root.current?.requestSubmit()
    else focus(fields()[at + 1])
  }

  return (
    <form
      ref={root}
      data-keeps-draft
      onSubmit={submit}
      onKeyDown={onKeyDown}
      noValidate
      autoComplete="off"
      aria-label={text.form}
      className="grid grid-cols-[minmax(0,2fr)_minmax(0,1fr)] items-start gap-3"
    >
      <div className="grid grid-cols-2 items-start gap-3">
        {groupsOf(lines).map(({ name, own }) => (
          <Card key={own[0]?.name} title={text.groups[name]} className={name === 'other' ? 'col-span-2' : ''}>
            <div className="grid gap-1 px-3 py-2">
              {name !== 'other' && (
                <p aria-hidden className={`${lineGrid} text-right text-ink-faint text-meta`}>
                  <span className="col-start-2">{text.quantity}</span>
                  <span>{text.value}</span>
                </p>
              )}
              {own.map(line => (
                <CountLine
                  key={line.name}
                  line={line}
                  typed={typed}
                  readOnly={busy}
                  problem={problems[line.name]}
                  onValue={value => onType({ typed: { ...typed, [line.name]: value } })}
                />
              ))}
            </div>
          </Card>
        ))}
      </div>
      <div className="sticky top-0 grid gap-3">
        <Card className="gap-2 p-4">
          <p className="text-ink-soft text-meta">{drawerPaperText.counted}</p>
          {Object.entries(counted.cash).map(([currency, minor]) => (
            <p key={currency} className="text-right text-figure">
              <Money minor={minor} currency={currency} />
            </p>
          ))}
          <p className="text-ink-soft">{isSum ? text.howSum : text.how}</p>
          <div className="flex flex-wrap justify-end gap-1.5">
            <Button size="touch" keys="F2" onClick={toggle}>
              {isSum ? text.byPieces : text.asSum}
            </Button>
            <Button type="submit" kind="primary" size="touch" keys="Ctrl Enter" busy={busy}>
              {text.compare}
            </Button>
          </div>
        </Card>
        {children}
      </div>
    </form>
  )
}
