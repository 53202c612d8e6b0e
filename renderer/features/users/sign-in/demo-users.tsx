import { ArrowRight } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { useLocation } from 'wouter'
import { isRefusal } from '#shared/contract/refusals'
import { inOrder, useProgramme } from '../../../stores/events'
import { signIn } from '../../../stores/session'
import { Callout } from '../../../ui/banner'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { Spinner } from '../../../ui/spinner'
import { commonText, signInText as text } from '../../../ui/text'
import { laterText } from '../../../ui/text/later'
import { type DemoUser, type Tour, toursOf } from '../../../ui/tours'
import { type ActionState, useAction } from '../../../ui/use-action'

/** Shows the demo's three user cards, and a link for each of the other users. A single click signs the user in. */
export function DemoUsers({ users }: { users: readonly DemoUser[] }) {
  const [, navigate] = useLocation()
  const programme = useProgramme()
  const [chosen, setChosen] = useState<DemoUser>()
  const { state, busy, run } = useAction(async (user: DemoUser, path: string) => {
    setChosen(user)
    navigate(path)
    await signIn(user.username, user.password)
  })
  const tours = toursOf(users)
  const others = users.filter(user => !tours.some(tour => tour.user === user))
  return (
    <section aria-label={text.who} className="mt-5 low:mt-3 grid shrink-0 gap-2">
      <ul className="grid grid-cols-3 gap-3 narrow:gap-2">
        {tours.map(tour => (
          <li key={tour.role} className="grid">
            <TourCard
              tour={tour}
              disabled={busy}
              onPress={() => void run(tour.user, tour.path(inOrder(programme)))}
            >
              {busy && chosen === tour.user ? <Spinner /> : <ArrowRight size={16} aria-hidden />}
            </TourCard>
          </li>
        ))}
      </ul>
      <p className="flex flex-wrap justify-between gap-x-4 text-ink-faint text-meta">
        {text.demo}
        {others.map(user => (
          <button
            key={user.username}
            type="button"
            disabled={busy}
            onClick={() => void run(user, '/')}
            className="min-h-6 text-ink-soft underline enabled:hover:text-accent"
          >
            {laterText.tourText.signInAs(user.name)}, {commonText.roles[user.role]}
          </button>
        ))}
      </p>
      <Failure state={state} name={chosen?.name ?? ''} />
    </section>
  )
}

const tints: Record<Tour['role'], string> = {
  cashier: 'bg-accent-fill text-on-accent',
  manager: 'bg-zone-a text-on-zone-a',
  admin: 'bg-zone-b text-on-zone-b',
}

function TourCard(props: { tour: Tour; disabled: boolean; onPress(): void; children: ReactNode }) {
  const { role, Icon, user } = props.tour
  const { title, says } = laterText.tourText.tours[role]
  return (
    <button
      type="button"
      disabled={props.disabled}
      onClick={props.onPress}
      className={classes(
        'group flex min-w-0 flex-col rounded-card border border-line bg-surface p-4 narrow:p-3 text-left shadow-raised transition',
        'enabled:hover:border-accent-line enabled:hover:shadow-floating disabled:cursor-default',
      )}
    >
      <span className={classes('grid low:size-8 size-10 place-items-center rounded-card', tints[role])}>
        <Icon size={20} aria-hidden />
      </span>
      <b className="mt-3 low:mt-2 narrow:text-tender text-title">{title}</b>
      <span className="mt-1 mb-3 low:mb-2 grow narrow:text-meta text-ink-soft">{says}</span>
      <span className="flex w-full items-center gap-1 border-line border-t pt-3 low:pt-2 text-accent">
        <span className="min-w-0 grow">
          <span className="block narrow:text-meta text-label [overflow-wrap:anywhere]">
            {laterText.tourText.signInAs(user.name)}
          </span>
          <span className="block text-ink-faint text-meta">{commonText.roles[role]}</span>
        </span>
        {props.children}
      </span>
    </button>
  )
}

/** The page knows only a demo user's original password, which may have been changed. */
function Failure({ state, name }: { state: ActionState; name: string }) {
  if (state.status !== 'failed' || !isRefusal(state.failure, 'SIGN_IN_FAILED'))
    return <FailureCallout state={state} />
  return (
    <Callout tone="warn" title={laterText.tourText.typeIt(name)}>
      {laterText.tourText.typeItNext}
    </Callout>
  )
}
