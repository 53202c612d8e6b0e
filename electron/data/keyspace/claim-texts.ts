import { claim } from './inventory'

type OwnedClaim = Exclude<Parameters<typeof claim.encode>[0], { state: 'block' }>
type ClaimOwner = OwnedClaim extends infer C ? Omit<C, 'ticketType' | 'priceType'> : never

/**
 * Encodes one owner's claims and caches the texts, which differ only in ticket type and price type.
 * @param owner the fields that all these claims have in common
 */
export function claimTextsOf(owner: ClaimOwner): (kind: { ticketType: string; priceType: string }) => string {
  const written = new Map<string, string>()
  return ({ ticketType, priceType }) => {
    const kind = `${ticketType}:${priceType}`
    const text = written.get(kind) ?? claim.encode({ ...owner, ticketType, priceType } as OwnedClaim)
    written.set(kind, text)
    return text
  }
}
