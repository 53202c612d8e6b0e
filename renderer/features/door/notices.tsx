import { DoorOpen } from 'lucide-react'
import { Link, useLocation } from 'wouter'
import { KeyedButton } from '../../ui/keyed-button'
import { doorPath, useNotice } from './notice'
import { text } from './words'

/** A link to the door screen, shown while no user is signed in. */
export function DoorOffer() {
  const [, navigate] = useLocation()
  return (
    <aside aria-label={text.name} className="fixed right-3 bottom-3">
      <KeyedButton
        keys="F8"
        size="touch"
        className="shadow-floating"
        icon={<DoorOpen size={16} aria-hidden />}
        onPress={() => navigate(doorPath)}
      >
        {text.offer}
      </KeyedButton>
    </aside>
  )
}

/** Warns the cashier that tickets sold here count as admitted immediately, so they scan as "already in" at every door. */
export function AdmitsSalesStrip() {
  return (
    <aside
      aria-label={text.name}
      className="flex items-center gap-2 border-accent-line border-b bg-accent-soft px-4 py-0.5 text-meta print:hidden"
    >
      <DoorOpen size={14} aria-hidden className="shrink-0" />
      {text.admitsSales(useNotice().admitsSalesTo)}
      <Link href={doorPath} className="shrink-0 text-accent underline">
        {text.offer}
      </Link>
    </aside>
  )
}
