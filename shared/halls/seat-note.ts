import type { Catalogue } from '../languages/index'

type Kinds = Catalogue['planText']['kinds']

/** What a customer must know about a seat, such as `Restricted view: pillar`. Empty for an ordinary seat. */
export function seatNoteOf(
  { seatKind = 'seat', viewNote = '' }: { seatKind?: string | undefined; viewNote?: string | undefined },
  kinds: Kinds,
  named: (stored: string) => string,
): string {
  const kind: string | undefined = seatKind === 'seat' ? undefined : kinds[seatKind as keyof Kinds]
  return [kind, viewNote && named(viewNote)].filter(Boolean).join(': ')
}
