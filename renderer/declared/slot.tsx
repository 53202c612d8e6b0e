import { Suspense } from 'react'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../stores/session'
import { inOrder, type Part, type SlotName } from './feature'
import { useDeclared } from './features'

/**
 * The parts that capabilities have declared for a place.
 * @param props.together they appear when all have loaded, so that none moves another
 */
export function Slot({ name, together }: { name: SlotName; together?: true }) {
  const role = useUser()?.role
  const parts = inOrder(useDeclared('parts')).filter(
    ({ slot, needs }) => slot === name && mayCall(needs, role),
  )
  const shown = parts.map(part => <Shown key={part.place} part={part} />)
  return together ? <Suspense>{shown}</Suspense> : shown.map(one => <Suspense key={one.key}>{one}</Suspense>)
}

function Shown({ part: { Component, useIsShown = always } }: { part: Part }) {
  return useIsShown() && <Component />
}

const always = () => true
