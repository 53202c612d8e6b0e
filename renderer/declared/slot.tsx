import { Suspense } from 'react'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../stores/session'
import { inOrder, type SlotContribution, type SlotName } from './feature'
import { useDeclared } from './features'

/** Renders the parts that capabilities have declared for a slot. */
export function Slot({ name }: { name: SlotName }) {
  const role = useUser()?.role
  const parts = inOrder(useDeclared('parts')).filter(
    ({ slot, needs }) => slot === name && mayCall(needs, role),
  )
  return parts.map(part => (
    <Suspense key={part.place}>
      <Shown part={part} />
    </Suspense>
  ))
}

function Shown({ part: { Component, useIsShown = always } }: { part: SlotContribution }) {
  return useIsShown() && <Component />
}

const always = () => true
