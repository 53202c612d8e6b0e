import type { PrinterView, PrintJobStatus } from '../../../paper/contract'
import type { Catalogue } from '../..'
import { count, counted, isOne, listOf, tickets } from '../format'

const papers = (job: PrintJobStatus) =>
  listOf(
    [
      job.tickets && tickets(job.tickets),
      job.gifts && counted(job.gifts, 'Geschenkkarte', 'Geschenkkarten'),
      job.receipt && 'Beleg',
    ].flatMap(part => part || []),
  )

const all = (job: PrintJobStatus) => job.tickets + (job.gifts ?? 0) + (job.receipt ? 1 : 0)

const problems: Record<NonNullable<PrintJobStatus['problem']>, string> &
  Partial<Record<PrinterView['state'], string>> = {
  off: 'Der Drucker ist aus oder nicht angeschlossen.',
  slow: 'Der Drucker ist langsam.',
  'out-of-paper': 'Der Drucker hat kein Papier. Legen Sie Papier ein: Er druckt von selbst weiter.',
  'cover-open': 'Der Deckel des Druckers ist offen. Schließen Sie ihn: Er druckt von selbst weiter.',
  fault: 'Der Drucker meldet eine Störung.',
  'no-printer': 'Unter der Adresse des Druckers antwortet kein Bondrucker. Lassen Sie die Adresse prüfen.',
  unconfirmed: 'Der Drucker hat den Druck nicht bestätigt.',
  'no-order': 'Der Auftrag lässt sich gerade nicht lesen.',
  'key-revoked':
    'Der Ticketschlüssel dieser Kasse wurde widerrufen. Ein Admin erstellt in den Einstellungen einen neuen; drucken Sie dann.',
  gone: 'Der Computer kennt den Drucker nicht mehr. Prüfen Sie das Kabel und den Druckdienst des Computers, oder lassen Sie in den Einstellungen einen anderen wählen.',
  stopped:
    'Der Drucker ist angehalten. Setzen Sie ihn in den Einstellungen des Computers fort: Er druckt von selbst weiter.',
  refused: 'Der Drucker nimmt nichts an. Prüfen Sie ihn in den Einstellungen des Computers.',
  'needs-desktop': 'Nur die Desktop-Anwendung druckt auf dem Drucker dieser Kasse.',
}

const drawerPapers = {
  z: 'Z-Bericht',
  x: 'X-Bericht der Schicht',
  provisional: 'Zählung der Schicht',
  slip: 'Geldbewegung',
}
const drawerPaperIs = {
  waiting: 'wartet auf den Drucker',
  printing: 'wird gedruckt',
  printed: 'ist gedruckt',
  unsure: 'ist vielleicht unvollständig',
  failed: 'ist nicht gedruckt',
}

const documentNames = {
  tickets: 'Tickets',
  receipt: 'Beleg',
  reservation: 'Reservierung',
  invoice: 'Rechnung',
}

export const printingText: Catalogue['printingText'] = {
  label: 'Druck',
  left: 'Hinterlegt',
  again: 'Drucken',
  leave: 'Nicht drucken',
  all: n => `Alle ${count(n)} drucken`,
  leaveAll: 'Keinen drucken',
  several: n => `${count(n)} Verkäufe sind nicht gedruckt`,
  others: n =>
    `Sehen Sie auch für ${isOne(n) ? 'einen weiteren Verkauf' : `${count(n)} weitere Verkäufe`} am Drucker nach.`,
  alsoWaiting: numbers => `Wartet ebenfalls: ${numbers}`,
  shareUnreachable:
    'Der freigegebene Drucker ist nicht erreichbar. Prüfen Sie seinen Namen, ob der andere Computer eingeschaltet ist und ob der Drucker freigegeben ist.',
  document: 'PDF',
  mail: 'Per E-Mail senden',
  asDocument: what => `${documentNames[what]} als PDF`,
  ticketsOf: number => `Tickets von ${number} als PDF`,
  noJob: (what, hasPrinter) =>
    what !== 'tickets' ? documentNames[what] : hasPrinter ? 'Nicht automatisch gedruckt' : 'Kein Drucker',
  title: job => {
    const { number, state, sent, printed } = job
    if (job.drawerPaper) return `${drawerPapers[job.drawerPaper.is]} ${number} ${drawerPaperIs[state]}`
    if (state === 'printed') return `${papers(job)} gedruckt · ${number}`
    if (state === 'waiting') return `${papers(job)} zu drucken · ${number}`
    if (state === 'printing') return `Druckt ${Math.min(printed + 1, all(job))} von ${all(job)} · ${number}`
    if (state === 'failed') return `Nicht gedruckt: ${papers(job)} · ${number}`
    return `${counted(sent - printed, 'Ausdruck', 'Ausdrucke')} von ${number} vielleicht schon gedruckt`
  },
  problem: state => problems[state],
  detail: ({ state, problem, sent, printed, drawerPaper }, advice) => {
    const why = state === 'printed' || !problem ? undefined : (advice ?? problems[problem])
    if (state !== 'unsure') return why
    const check = drawerPaper
      ? 'Sehen Sie am Drucker nach. Ein weiterer Druck ist eine Kopie.'
      : printed > 0
        ? `Sicher gedruckt: ${printed}, vielleicht bis zu ${sent}. Sehen Sie zuerst am Drucker nach.`
        : 'Sehen Sie am Drucker nach: Drucken Sie nur, wenn nichts herauskam.'
    return why ? `${why}\n${check}` : check
  },
}
