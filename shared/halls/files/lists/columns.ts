import { joined } from '../../../base/folded'

/**
 * The headings for each column, normalised by `joined`, most specific first. A heading is assigned to the first column
 * that has no better match. For example, `Zone` normally means the price zone, but it means the section if there is also
 * a `Category` heading.
 */
const headings = {
  guid: 'seatid seatguid guid platzid sitzid sitzplatzid',
  row: 'row rowlabel rowname rownumber rowno rownr rowletter rows reihe sitzreihe reihennummer reihenr reihennr reihen',
  table: 'table tablenumber tableno tisch tischnummer tischnr',
  first: `firstseat seatfrom fromseat startseat seatstart lowseat first from start ersterplatz vonplatz platzvon sitzvon
    erstersitz von`,
  last: `lastseat seatto toseat endseat seatend highseat seatthru last to thru end letzterplatz bisplatz platzbis sitzbis
    letztersitz bis`,
  quantity: `quantity qty numberofseats noofseats numseats seatcount seatsperrow count capacity anzahl anzahlplatze
    anzahlderplatze anzahlsitze platzanzahl platzzahl kapazitat menge seats places platze plaetze sitze sitzplatze`,
  seat: `seat seatnumber seatno seatnr seatnum seatlabel seatname seatnumbers platz platznummer platznr sitz sitzplatz
    sitznummer sitznr sitzplatznummer platznummern number nummer no nr`,
  zone: `pricezone preiszone pricecategory preiskategorie category kategorie seatcategory pricelevel priceband pricecode
    preisgruppe preisstufe preisklasse platzgruppe platzkategorie kat pk band zone`,
  section: `section sectionname block sector sektor area bereich abschnitt saalbereich sec zone tribune stand rang level
    tier ebene`,
  level: 'level floor tier ebene etage stockwerk rang',
  price: 'price preis',
  x: 'x posx xpos positionx xposition',
  y: 'y posy ypos positiony yposition',
  kind: 'kind seatkind seattype platzart platztyp type art typ',
  isWheelchair:
    'wheelchair wheelchairs wheelchairspace wheelchairspaces wheelchairplace wheelchairseat rollstuhl rollstuhlplatz',
  isCompanion: 'companion companionseat carer carerseat begleitplatz begleitung',
  isRestricted: 'restrictedview restricted obstructedview sichtbehindert sichtbehinderung sichteingeschrankt',
  isHouse: 'houseseat houseseats household hausplatz dienstplatz',
  companionOf: 'companionof begleitungvon begleitplatzzu',
  door: 'door entrance gate tur tuer eingang einlass',
  hold: 'hold heldfor sperre gesperrt gesperrtfur',
  note: 'viewnote note notes comment comments remarks sichthinweis hinweis hinweise bemerkung bemerkungen notiz',
  grade: 'grade gute',
}
export type SeatListColumn = keyof typeof headings

export interface SeatListColumns {
  at: Partial<Record<SeatListColumn, number>>
  /** Unrecognised headings. */
  unread: string[]
}

const spellings = Object.entries(headings).map(
  ([column, all]) => [column as SeatListColumn, all.split(/\s+/)] as const,
)

/** @returns undefined unless the cells are the headings of a list of seats, rows or blocks */
export function columnsOf(cells: readonly string[]): SeatListColumns | undefined {
  // A heading may name its unit: `Price (EUR)`.
  const names = cells.map(cell => joined(cell.replace(/\(.*\)|\[.*\]/, '')))
  const at: SeatListColumns['at'] = {}
  for (const [column, all] of spellings) {
    const name = all.find(one => names.includes(one))
    if (name === undefined) continue
    at[column] = names.indexOf(name)
    names[names.indexOf(name)] = ''
  }
  const has = (...columns: SeatListColumn[]) => columns.some(column => column in at)
  if (!has('row', 'table', 'section') || !has('seat', 'first', 'quantity')) return undefined
  return { at, unread: cells.filter((_, n) => names[n]) }
}
