import { useLayoutEffect, useRef } from 'react'

/** A ref for a `details` that opens when one of its fields has a problem. Only the user closes it again. */
export function useOpensAt(hasProblem: boolean) {
  const details = useRef<HTMLDetailsElement>(null)
  useLayoutEffect(() => {
    if (hasProblem && details.current) details.current.open = true
  }, [hasProblem])
  return details
}
