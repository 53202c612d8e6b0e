import type { ImportEntry } from './entries'

type PricedEventEntry = ImportEntry<'events'>

/** Whether a file names a price that the venue's performance does not have. */
export function hasOtherPrice(said: PricedEventEntry, here: PricedEventEntry): boolean {
  const priceFor = ({ partPrices: parts, priceMinor }: PricedEventEntry, name: string) =>
    parts?.find(part => part.name === name)?.priceMinor ?? priceMinor
  const isHere = ({ priceMinor, part }: NonNullable<PricedEventEntry['otherPrices']>[number]) =>
    here.otherPrices?.some(
      otherPrice => otherPrice.priceMinor === priceMinor && (otherPrice.part ?? part) === part,
    )
  if (said.otherPrices?.some(otherPrice => !isHere(otherPrice))) return true
  if (!said.partPrices) return said.priceMinor !== undefined && said.priceMinor !== here.priceMinor
  return [...said.partPrices, ...(here.partPrices ?? [])].some(
    ({ name }) => priceFor(said, name) !== priceFor(here, name),
  )
}
