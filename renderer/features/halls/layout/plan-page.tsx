import type { ReactNode } from 'react'
import type { HallRow, VersionRow } from '#shared/halls/contract'
import { useHalls } from '../../../stores/shown-states'
import { Callout } from '../../../ui/banner'
import { Page } from '../../../ui/page'
import { hallsText as text } from '../../../ui/text/later'
import { BackLink } from '../../settings/parts/back-link'
import { WidePage } from '../../settings/parts/wide-page'
import { hallsPath, type LayoutId } from '../paths'
import { VersionTag } from '../version-tag'

export interface FoundLayout {
  hall: HallRow
  layout: HallRow['layouts'][number]
}

/** Renders its children with a layout from the live hall list, or a not-found message. */
export function WithLayout({
  hallId,
  layoutId,
  children,
}: LayoutId & { children(found: FoundLayout): ReactNode }) {
  const list = useHalls()
  const hall = list?.halls.find(one => one.hallId === hallId)
  const layout = hall?.layouts.find(one => one.layoutId === layoutId)
  if (hall && layout) return children({ hall, layout })
  return (
    <Page title={text.title} before={<BackLink href={hallsPath} label={text.back} />}>
      {list && <Callout tone="warn" title={text.notFound} />}
    </Page>
  )
}

/** The hall's name, plus the layout's name if the hall has several. */
export const titleOf = ({ hall, layout }: FoundLayout): string =>
  hall.layouts.length > 1 ? `${hall.name} · ${layout.name}` : hall.name

interface PlanPageProps {
  title: string
  /** Shown beside the title. */
  state: ReactNode
  actions: ReactNode
  /** Banners between the header and the plan. */
  banners?: ReactNode
  children: ReactNode
}

/** A page that shows a plan across the whole window, below a one-line header. */
export function PlanPage({ title, state, actions, banners, children }: PlanPageProps) {
  return (
    <WidePage {...{ title, actions }} back={{ href: hallsPath, label: text.back }} about={state}>
      {banners}
      <div className="grid min-h-0 grow grid-cols-1 grid-rows-1">{children}</div>
    </WidePage>
  )
}

/** The current plan's state, for the header. The `says` text is hidden in a narrow window. */
export function VersionState({ state, says }: Pick<VersionRow, 'state'> & { says: string }) {
  return (
    <>
      <VersionTag state={state} />
      <span className="text-ink-faint text-meta narrow:sr-only">{says}</span>
    </>
  )
}
