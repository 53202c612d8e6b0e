import type { Entry } from './entries'

type Performance = Entry<'events'>

/** Whether a file names a price that the venue's performance does not have. */
export function hasOtherPrice(said: Performance, here: Performance): boolean {
  const priceFor = ({ partPrices: parts, priceMinor }: Performance, name: string) =>
    parts?.find(own => own.name === name)?.priceMinor ?? priceMinor
  const isHere = ({ priceMinor, part }: NonNullable<Performance['otherPrices']>[number]) =>
    here.otherPrices?.some(own => own.priceMinor === priceMinor && (own.part ?? part) === part)
  if (said.otherPrices?.some(own => !isHere(own))) return true
  if (!said.partPrices) return said.priceMinor !== undefined && said.priceMinor !== here.priceMinor
  return [...said.partPrices, ...(here.partPrices ?? [])].some(
    ({ name }) => priceFor(said, name) !== priceFor(here, name),
  )
}
