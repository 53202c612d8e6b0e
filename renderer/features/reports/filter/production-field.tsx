import { useMemo } from 'react'
import type { ProductionChoice } from '../rules/choices'
import { ChoiceField } from './choice-field'

export function ProductionField(props: {
  label: string
  /** The text shown while no production is selected. */
  none: string
  productions: readonly ProductionChoice[]
  productionId: string | undefined
  onProduction(productionId: string | undefined): void
}) {
  const { productions, productionId, onProduction, ...field } = props
  const choices = useMemo(
    () => productions.map(({ productionId: id, name, when, label }) => ({ id, name, when, label })),
    [productions],
  )
  return <ChoiceField {...field} choices={choices} id={productionId} onId={onProduction} />
}
