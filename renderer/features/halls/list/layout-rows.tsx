import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { dayAndYear } from '../../../ui/dates'
import { planText } from '../../../ui/text'
import { hallsText as text } from '../../../ui/text/later'
import type { FoundLayout } from '../layout/plan-page'
import { layoutPath, movePath, newEventPath } from '../paths'
import { VersionTag } from '../version-tag'
import { ActionPanel, ActionsMenu } from './actions-menu'
import { type LayoutAction, LayoutActionForm } from './layout-actions'

/** A layout with its versions. Retired versions that no performance uses are collapsed. */
export function LayoutRows({ hall, layout }: FoundLayout) {
  const { name, versions } = layout
  const id = { hallId: hall.hallId, layoutId: layout.layoutId }
  const [action, setAction] = useState<LayoutAction>()
  const [showsAll, setShowsAll] = useState(false)
  const [, navigate] = useLocation()
  const timeZone = useTimeZone()
  const has = (state: string) => versions.some(version => version.state === state)
  const shown = versions.filter(
    (one, n) => showsAll || n === 0 || one.state !== 'retired' || one.performances > 0,
  )
  const close = () => setAction(undefined)
  return (
    <div className="border-line not-last:border-b">
      <div className="flex flex-wrap items-center gap-1.5 px-4 py-2">
        <h3 dir="auto" className="min-w-24 flex-1 text-left text-label narrow:basis-full">
          {name}
        </h3>
        {layout.behind > 0 && (
          <Button size="small" onClick={() => navigate(movePath(id))}>
            {text.move}
          </Button>
        )}
        {has('published') && (
          <Button size="small" onClick={() => navigate(newEventPath(id))}>
            {text.putOnSale}
          </Button>
        )}
        <Button size="small" onClick={() => navigate(layoutPath(id))}>
          {text.open}
        </Button>
        <ActionsMenu
          label={text.moreFor(`${hall.name}, ${name}`)}
          actions={{
            copy: text.layoutActions.copy,
            rename: text.layoutActions.rename,
            move: has('published') && text.move,
            discard: has('draft') && text.layoutActions.discard,
            retire: has('published') && text.layoutActions.retire,
          }}
          onAction={chosen => (chosen === 'move' ? navigate(movePath(id)) : setAction(chosen))}
        />
      </div>
      {action && (
        <ActionPanel key={action} onClose={close}>
          <LayoutActionForm {...{ hall, layout, action }} onDone={close} />
        </ActionPanel>
      )}
      <ul className="grid gap-1 px-4 pb-3 text-ink-soft text-meta">
        {shown.map(({ version, state, places, performances, savedAt }, n) => (
          <li key={version} className="flex flex-wrap items-center gap-x-3">
            <Link
              href={n === 0 ? layoutPath(id) : `${layoutPath(id)}/${version}`}
              className="min-w-16 rounded-key text-accent hover:underline"
            >
              {text.version(version)}
            </Link>
            <span className="min-w-26">
              <VersionTag state={state} />
            </span>
            <span className="figures min-w-20 text-right">{planText.places(places)}</span>
            <span className="grow">{performances > 0 && text.performances(performances)}</span>
            <span className="text-ink-faint narrow:hidden">{dayAndYear(savedAt, timeZone)}</span>
          </li>
        ))}
        {versions.length === 0 && <li>{text.noPlan}</li>}
        {shown.length < versions.length && (
          <li>
            <button
              type="button"
              className="rounded-key text-accent hover:underline"
              onClick={() => setShowsAll(true)}
            >
              {text.earlier(versions.length - shown.length)}
            </button>
          </li>
        )}
      </ul>
    </div>
  )
}
