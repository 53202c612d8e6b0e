import { createContext, use, useMemo } from 'react'
import type { Feature } from './feature'

/** The declarations of all capabilities, provided by the application. */
export const Features = createContext<readonly Feature[]>([])

/** All items of one kind that the capabilities declare. */
export function useDeclared<Sort extends keyof Feature>(sort: Sort) {
  const features = use(Features)
  type Thing = NonNullable<Feature[Sort]>[number]
  return useMemo(() => features.flatMap((feature): readonly Thing[] => feature[sort] ?? []), [features, sort])
}
