import type { PlacesLeft, RefusalData, TakenPlace } from '../../errors/refusals'
import type { Catalogue } from '..'
import { maintenanceText } from './cluster/maintenance'
import { commonText, stateWords } from './common'
import { count, counted, duration, formatMoney, isOne, listOf, seats } from './format'

const says = (what: string, next: string) => ({ what, next })

const unchanged = 'Nichts wurde geändert.'

const unsold = 'Nichts wurde verkauft.'

const offerOther = 'Bieten Sie ein anderes Ticket oder eine andere Veranstaltung an.'

const notOnSale = {
  cancelled: 'ist abgesagt',
  closed: 'ist für den Verkauf geschlossen',
  'not-yet': 'ist noch nicht im Verkauf',
  ended: 'ist nicht mehr im Verkauf',
}

const unusable = {
  unknown: 'existiert nicht',
  'used-up': 'ist schon aufgebraucht',
  'not-yet': 'gilt noch nicht',
  ended: 'gilt nicht mehr',
  'other-event': 'gilt nur für andere Veranstaltungen',
}

const unusableInvitation = {
  mistyped: says(
    'Dieser Code ist unvollständig oder falsch.',
    'Vergleichen Sie ihn Gruppe für Gruppe mit der anderen Kasse.',
  ),
  own: says('Dieser Code wurde an dieser Kasse erstellt.', 'Geben Sie ihn am anderen Computer ein.'),
  silent: says(
    'Der Computer, der diesen Code erstellt hat, antwortet nicht.',
    'Prüfen Sie, ob das Programm dort läuft, beide im selben Netzwerk sind und keine Firewall die Verbindung sperrt.',
  ),
  over: says(
    'Dieser Code ist verbraucht oder abgelaufen.',
    'Erstellen Sie an der anderen Kasse unter Cluster → Kassen einen neuen.',
  ),
  revoked: says(
    'Der Zugang dieser Kasse wurde widerrufen.',
    'Bitten Sie einen Admin um einen neuen Code von der anderen Kasse, unter Cluster → Kassen.',
  ),
  stranger: says(
    'Es hat nicht der Computer geantwortet, der den Code erstellt hat. Er hat keine Daten erhalten.',
    'Erstellen Sie einen neuen Code. Passiert das wieder, hört vielleicht jemand dieses Netzwerk ab.',
  ),
}

const notMoved = ({ count: n, names }: RefusalData<'NOT_MOVED'>) => {
  const whose = names.length > 5 ? `${names.slice(0, 5).join(', ')} …` : listOf(names)
  const places = counted(n, 'betroffener Platz', 'betroffene Plätze')
  return {
    held: says(
      `${places} ${isOne(n) ? 'wird' : 'werden'} gerade an ${whose} verkauft.`,
      'Warten Sie, bis dieser Verkauf beendet ist.',
    ),
    'missing-sale': says(
      `${places} ${isOne(n) ? 'ist' : 'sind'} für einen fehlenden Verkauf zurückgelegt.`,
      'Ein Admin muss zuerst unter Cluster → Sicherungen darüber entscheiden.',
    ),
    standing: says(
      `In ${whose} ${isOne(n) ? 'ist' : 'sind'} ${counted(n, 'Platz', 'Plätze')} vergeben, mehr als der neue Plan dort hat.`,
      'Tauschen Sie diese Tickets zuerst um oder erstatten Sie sie, oder geben Sie dem Bereich mehr Plätze.',
    ),
    'no-seats': says(
      `Für ${counted(n, 'Gast', 'Gäste')} ist kein Platz mehr frei: ${whose}.`,
      'Entsperren Sie Plätze, oder tauschen Sie diese Tickets zuerst um oder erstatten Sie sie.',
    ),
    changed: says(
      'Ein Verkauf oder jemand anderes hat diese Vorstellung inzwischen geändert.',
      `${unchanged} Prüfen Sie sie noch einmal.`,
    ),
    'too-many': says(
      'Es würden sich zu viele Plätze auf einmal ändern.',
      `${unchanged} Geben Sie einen Teil der Änderung frei, ziehen Sie um, und wiederholen Sie das.`,
    ),
    moving: says('Die Gäste des letzten Umzugs werden noch umgesetzt.', 'Warten Sie einige Sekunden.'),
    cancelled: says('Diese Vorstellung ist abgesagt.', 'Sie bleibt auf ihrem Plan.'),
    retired: says('Diese Fassung ist nicht mehr freigegeben.', 'Wählen Sie die freigegebene Fassung.'),
  }
}

const notBroughtBack = (places: readonly string[]) => ({
  taken: says(
    `Inzwischen anderweitig vergeben: ${places.join('; ')}.`,
    'Verkaufen Sie dem Kunden andere Plätze, ohne erneut zu kassieren.',
  ),
  event: says(
    'Die Veranstaltung ist abgesagt, oder Plätze oder Preise gibt es nicht mehr.',
    'Geben Sie das Geld zurück, oder verkaufen Sie dem Kunden etwas anderes.',
  ),
  code: says(
    'Dieser Verkauf nutzte einen Gutschein oder eine Geschenkkarte.',
    'Verkaufen Sie dieselben Plätze mit diesem Code, ohne erneut zu kassieren.',
  ),
  card: says(
    'Die Kartenzahlung wurde nie bestätigt.',
    'Prüfen Sie am Terminal, ob die Karte belastet wurde. Wenn ja, verkaufen Sie dieselben Plätze erneut.',
  ),
  group: says(
    'Dieser Verkauf hat über hundert Plätze.',
    'Verkaufen Sie dieselben Plätze, ohne erneut zu kassieren.',
  ),
  till: says(
    'Die Kasse dieses Verkaufs wurde seit dem Verlust nicht gestartet.',
    'Starten Sie sie, und versuchen Sie es erneut.',
  ),
})

const basketEnds = {
  'put-aside': says('geparkt', 'Holen Sie ihn, um fortzufahren.'),
  recalled: says('geholt', 'Er kann dort verkauft werden.'),
  'handed-over': says('übergeben', 'Er kann dort verkauft werden.'),
  'taken-over': says('übernommen', 'Fragen Sie dort nach, oder beginnen Sie neu.'),
  moved: says('erneuert', 'Fahren Sie mit dem neuen Warenkorb fort.'),
  freed: says('freigegeben', 'Halten Sie die Plätze erneut, wenn sie noch frei sind.'),
}

const tasks: Partial<Record<string, { name: string }>> = {
  ...maintenanceText.tasks,
  restore: { name: 'Sicherung einspielen' },
}

const claimedIn = (name: string, claimed: number) =>
  `In ${name} ${isOne(claimed) ? 'ist' : 'sind'} ${seats(claimed)} verkauft, reserviert, gehalten oder gesperrt.`

export const refusalText: Catalogue['refusalText'] = {
  NOT_SIGNED_IN: () =>
    says('Sie sind nicht mehr angemeldet.', 'Melden Sie sich an, und versuchen Sie es erneut.'),
  SIGN_IN_FAILED: () =>
    says('Benutzername oder Passwort ist falsch.', 'Prüfen Sie die Schreibweise und die Feststelltaste.'),
  SIGN_IN_PAUSED: ({ retryAfterMs }) =>
    says(
      'Zu viele falsche Passwörter für diesen Benutzer.',
      `Versuchen Sie es in ${counted(Math.max(1, Math.ceil(retryAfterMs / 1_000)), 'Sekunde', 'Sekunden')} erneut.`,
    ),
  ACCOUNT_DISABLED: () => says('Dieses Konto ist gesperrt.', 'Bitten Sie einen Admin, es zu entsperren.'),
  PASSWORD_WRONG: () =>
    says(
      'Das ist nicht Ihr aktuelles Passwort.',
      'Prüfen Sie die Feststelltaste, und geben Sie es erneut ein.',
    ),
  OWN_ACCOUNT: () =>
    says(
      'Das ist Ihr eigenes Konto.',
      'Nur ein anderer Admin kann die Rolle ändern oder es sperren, damit immer ein Admin bleibt.',
    ),
  FORBIDDEN: ({ needs }) =>
    says('Das dürfen Sie nicht.', `Fragen Sie jemanden mit der Rolle ${commonText.roles[needs]}.`),
  ALREADY_SET_UP: () =>
    says(
      'Dieses Haus ist schon eingerichtet, vielleicht an einer anderen Kasse.',
      'Melden Sie sich als einer seiner Benutzer an.',
    ),
  EMAIL_TAKEN: ({ email, usedBy }) =>
    says(
      `${usedBy ? usedBy.name : 'Ein anderer Kunde'} hat schon die E-Mail-Adresse „${email}“.`,
      'Wählen Sie diesen Kunden, oder lassen Sie die Adresse weg.',
    ),
  USERNAME_TAKEN: ({ username }) =>
    says(`Der Benutzername „${username}“ ist schon vergeben.`, 'Wählen Sie einen anderen.'),
  APPROVAL_NEEDED: () => says('Eine Aufsicht muss zustimmen.', 'Bitten Sie sie, hier ihre PIN einzugeben.'),
  PIN_WRONG: ({ left }) =>
    says('Die PIN ist falsch.', `Noch ${counted(left, 'Versuch', 'Versuche')} bis zur Sperre.`),
  PIN_LOCKED: ({ name }) =>
    says(
      `Die PIN von ${name} ist nach zu vielen Fehlversuchen gesperrt.`,
      'Fragen Sie eine andere Aufsicht. Eine neue PIN hebt die Sperre auf.',
    ),
  PIN_NOT_SET: ({ name }) =>
    says(
      `${name} hat noch keine PIN.`,
      'Fragen Sie eine andere Aufsicht, oder lassen Sie eine PIN festlegen.',
    ),
  BAD_REQUEST: ({ issues }) =>
    says(
      `Eine Angabe ist ungültig${issues[0]?.path ? ` (${issues[0].path})` : ''}.`,
      'Korrigieren Sie sie, und versuchen Sie es erneut.',
    ),
  NOT_FOUND: ({ what, id }) =>
    says(
      `Nicht gefunden: ${what} „${id}“.`,
      'Vielleicht wurde der Eintrag gerade entfernt. Wählen Sie einen anderen.',
    ),
  EDITED_MEANWHILE: ({ what }) =>
    says(
      `Jemand anderes hat „${what}“ zur selben Zeit geändert.`,
      'Prüfen Sie den neuen Stand, und versuchen Sie es erneut.',
    ),
  SEAT_TAKEN: ({ taken }) =>
    says(takenText(taken), 'Für Sie wurde nichts gehalten. Wählen Sie andere Plätze.'),
  SOLD_OUT: ({ areaName, left, where = [], wheelchairPlaces }) =>
    says(
      `${areaName} ${remainderText(left, wheelchairPlaces)}.${where.length > 1 ? ` ${leftText(where)}` : ''}`,
      left === 0 ? offerOther : 'Wählen Sie weniger.',
    ),
  NOT_ON_SALE: ({ name, reason }) => says(`${name} ${notOnSale[reason]}.`, `${unsold} ${offerOther}`),
  PRICE_CHANGED: ({ expectedMinor, actualMinor, currency }) =>
    says(
      `Der Preis hat sich geändert: jetzt ${formatMoney(actualMinor, currency)} statt ${formatMoney(expectedMinor, currency)}.`,
      `${unsold} Sagen Sie es dem Kunden, und verkaufen Sie erneut.`,
    ),
  HOLD_EXPIRED: ({ why, stillFree, gone }) =>
    says(
      why === 'gone'
        ? 'Dieser Warenkorb ist nicht mehr hier: Er wurde freigegeben oder übernommen.'
        : 'Die Zeit ist abgelaufen, und die Plätze sind wieder im Verkauf.',
      gone.length === 0
        ? 'Alle sind noch frei: Halten Sie sie erneut.'
        : stillFree.length === 0
          ? `${takenText(gone)} Wählen Sie andere Plätze.`
          : `Noch frei: ${seats(stillFree.length)}. ${takenText(gone)}`,
    ),
  BASKET_CHANGED: () =>
    says(
      'Dieser Warenkorb wurde zugleich in einem anderen Fenster geändert.',
      'Prüfen Sie seinen Inhalt, und versuchen Sie es erneut.',
    ),
  BASKET_TAKEN: ({ how, byName, terminalId }) =>
    says(`${byName} hat diesen Warenkorb an ${terminalId} ${basketEnds[how].what}.`, basketEnds[how].next),
  HELD_LONG_ENOUGH: ({ limit }) =>
    says(
      `Dieser Warenkorb wurde schon ${count(limit)}-mal verlängert; öfter geht es nicht.`,
      'Verkaufen Sie jetzt, oder geben Sie die Plätze frei.',
    ),
  TERMINAL_GONE: ({ terminalId }) =>
    says(`${terminalId} läuft nicht.`, 'Der Warenkorb bleibt, wo er ist. Wählen Sie eine andere Kasse.'),
  GROUP_NOT_HELD: ({ asked, held, left, taken }) =>
    says(
      [
        `Nicht alle ${count(asked)} Plätze lassen sich halten.`,
        ...(taken.length > 0 ? [takenText(taken)] : []),
        leftText(left),
      ].join(' '),
      held === 0
        ? 'Für Sie wurde nichts gehalten. Wählen Sie weniger oder andere Plätze.'
        : `Im Warenkorb: ${seats(held)}. Ergänzen Sie andere, oder geben Sie sie frei.`,
    ),
  PAYMENT_WRONG: ({ dueMinor, paidMinor, currency }) =>
    says(
      `${formatMoney(dueMinor, currency)} sind fällig, doch ${formatMoney(paidMinor, currency)} wurden bezahlt.`,
      `${unsold} Korrigieren Sie den Betrag, und kassieren Sie erneut.`,
    ),
  LIMIT_EXCEEDED: ({ name, limit }) =>
    says(
      `Die Grenze für ${name} liegt bei ${count(limit)}.`,
      'Wählen Sie weniger, oder erledigen Sie den Rest getrennt.',
    ),
  ONE_CURRENCY: () =>
    says(
      'Ein Warenkorb hat nur eine Währung.',
      'Verkaufen Sie erst diesen, und beginnen Sie dann einen neuen.',
    ),
  ORDER_ABANDONED: () =>
    says(
      'Die Antwort ging verloren, und der Verkauf kam nicht zustande.',
      'Geben Sie das Geld zurück, oder verkaufen Sie erneut.',
    ),
  ORDER_IS: ({ number, status }) =>
    says(`Auftrag ${number} hat den Status „${stateWords[status]}“.`, `${unchanged} Prüfen Sie den Auftrag.`),
  INVOICED: ({ number, invoice }) =>
    says(
      `Auftrag ${number} steht auf Rechnung ${invoice}: Die Plätze bleiben bis zur Zahlung belegt.`,
      `${unchanged} Die Leitung kann die Rechnung stornieren.`,
    ),
  NOT_ITS_TICKETS: ({ number, places }) =>
    says(
      isOne(places.length)
        ? `Eines dieser Tickets gehört nicht zu Auftrag ${number} oder ist schon zurück.`
        : `${count(places.length)} dieser Tickets gehören nicht zu Auftrag ${number} oder sind schon zurück.`,
      `${unchanged} Prüfen Sie den Auftrag, und wählen Sie aus seinen Tickets.`,
    ),
  REFUND_TOO_HIGH: ({ askedMinor, atMostMinor, currency }) =>
    says(
      `Höchstens ${formatMoney(atMostMinor, currency)} lassen sich erstatten, nicht ${formatMoney(askedMinor, currency)}.`,
      'Nichts wurde erstattet. Korrigieren Sie den Betrag.',
    ),
  TOO_LATE: ({ limitMs }) =>
    says(
      `Das geht nur bis ${duration(limitMs)} nach dem Verkauf.`,
      'Die Leitung kann den Auftrag stattdessen erstatten.',
    ),
  IN_THE_PAST: () => says('Diese Zeit ist vorbei.', 'Wählen Sie eine spätere.'),
  GIFT_TOO_LOW: ({ balanceMinor }) =>
    says(
      balanceMinor === 0
        ? 'Diese Geschenkkarte ist leer.'
        : 'Das Guthaben dieser Geschenkkarte reicht nicht.',
      'Nichts wurde abgebucht. Prüfen Sie das Guthaben, und kassieren Sie den Rest anders.',
    ),
  VOUCHER_UNUSABLE: ({ code, reason }) =>
    says(
      `Der Gutschein „${code}“ ${unusable[reason]}.`,
      `${unsold} Entfernen Sie den Gutschein, oder nutzen Sie einen anderen.`,
    ),
  GIFT_SPENT: ({ code }) =>
    says(
      `Mit der Geschenkkarte „${code}“ wurde schon bezahlt; sie kann nicht zurück.`,
      'Nichts wurde erstattet. Erstatten Sie den Rest des Auftrags ohne sie.',
    ),
  GIFT_IS_SOLD: ({ code }) =>
    says(
      `Die Geschenkkarte „${code}“ wurde an einer Kasse verkauft.`,
      'Erstatten Sie sie in ihrem Auftrag, damit auch das Geld zurückgeht.',
    ),
  ARTICLE_CHANGED: ({ name }) =>
    says(
      name
        ? `Der Preis von „${name}“ hat sich geändert.`
        : 'Ein Artikel im Warenkorb wird nicht mehr verkauft.',
      'Nichts wurde verkauft. Entfernen Sie ihn, und wählen Sie aus der aktuellen Liste.',
    ),
  DEPOSIT_TOO_HIGH: ({ restMinor, currency }) =>
    says(
      `Nur noch ${formatMoney(restMinor, currency)} sind offen.`,
      'Nehmen Sie eine kleinere Anzahlung, oder kassieren Sie alles und händigen Sie aus.',
    ),
  CODE_TAKEN: ({ code }) =>
    says(
      `Eine andere Karte hat schon den Code „${code}“.`,
      'Wählen Sie einen anderen Code, oder prüfen Sie das Guthaben dieser Karte.',
    ),
  ORDER_EXISTS: ({ number }) =>
    says(
      `Dieser Verkauf ist schon mit anderen Tickets gebucht: Auftrag ${number}.`,
      'Nichts wurde doppelt verkauft. Beginnen Sie für die übrigen Tickets neu.',
    ),
  NOT_BLOCKED: ({ places, done = [], left = [] }) =>
    says(
      `${counted(places.length, 'dieser Plätze ist', 'dieser Plätze sind')} nicht gesperrt.`,
      done.length === 0
        ? `${unchanged} Prüfen Sie, wer sie jetzt hat, und wählen Sie neu.`
        : `Entsperrt: ${count(done.length)}; noch gesperrt: ${count(left.length)}. Prüfen Sie die Sperren, und wählen Sie neu.`,
    ),
  CAPACITY_CLAIMED: ({ areaName, claimed }) =>
    says(
      claimedIn(areaName, claimed),
      `${areaName} kann nicht kleiner werden. Geben Sie eine höhere Zahl ein.`,
    ),
  STILL_CLAIMED: ({ name, claimed }) =>
    says(claimedIn(name, claimed), `${unchanged} Schließen Sie stattdessen den Verkauf.`),
  STILL_SOLD_BY: ({ name, ticketNames }) =>
    says(
      `${listOf(ticketNames)} ${isOne(ticketNames.length) ? 'gilt' : 'gelten'} für Plätze in ${name}.`,
      `${unchanged} Entfernen Sie zuerst die Ticketart.`,
    ),
  PRICE_NOT_MET: ({ name, rule, needs, has }) =>
    says(
      rule === 'party'
        ? `${name} ist ein Preis für ${needs} Personen; im Warenkorb sind ${has}.`
        : `${name} gilt ab ${needs} Tickets; im Warenkorb sind ${has}.`,
      'Es wurde nichts verkauft. Fügen Sie Tickets hinzu, oder wählen Sie einen anderen Preis.',
    ),
  HALL_TAKEN: ({ name }) =>
    says(
      name ? `${name} bearbeitet gerade diesen Saal.` : 'Ein anderes Fenster hat diesen Saal übernommen.',
      'Es wurde nichts gespeichert. Übernehmen Sie den Saal, um weiterzumachen.',
    ),
  HALL_IN_USE: ({ name, performances }) =>
    says(
      `${performances} ${isOne(performances) ? 'Vorstellung nutzt' : 'Vorstellungen nutzen'} ${name}.`,
      `${unchanged} Ziehen Sie stattdessen seine freigegebenen Fassungen zurück.`,
    ),
  PLAN_UNFIT: () =>
    says('Dieser Plan kann so nicht freigegeben werden.', 'Die Zeile unter dem Plan sagt, was nicht stimmt.'),
  NOT_MOVED: obstacle => notMoved(obstacle)[obstacle.kind],
  RESCUE_FAILED: ({ detail }) => says(`Das hat nicht geklappt. ${unchanged}`, detail),
  NOT_OWN_CLUSTER: ({ runBy }) =>
    says(
      'Diese Kasse betreibt den Cluster nicht.',
      `${unchanged} Tun Sie das an der Kasse, die ${runBy === 'inviting-till' ? 'diese eingeladen hat' : 'ihn betreibt, oder an den Computern seiner Knoten'}.`,
    ),
  NOT_BROUGHT_BACK: ({ why, places }) => notBroughtBack(places)[why],
  STARTING: () => says('Diese Kasse startet noch.', 'Warten Sie kurz, und versuchen Sie es erneut.'),
  QUERY_FAILED: ({ detail }) => says('Diese Abfrage ist gescheitert.', detail),
  REPORTS_NOT_READY: () =>
    says(
      'Die Berichte sind noch nicht bereit.',
      'Sie können weiter verkaufen. Sehen Sie gleich wieder nach.',
    ),
  NO_QUORUM: () =>
    says(
      'Verkauf gestoppt: Zu wenige Knoten antworten.',
      `${unchanged} Es geht von selbst weiter; versuchen Sie es dann erneut.`,
    ),
  OUTCOME_UNKNOWN: () =>
    says(
      'Die Antwort ging verloren: Ob es gebucht wurde, ist offen.',
      'Prüfen Sie die Anzeige, bevor Sie es erneut versuchen.',
    ),
  DISK_FAILED: () =>
    says(
      'Diese Kasse kann nicht auf ihr Laufwerk schreiben und daher nicht verkaufen.',
      `${unsold} Verkaufen Sie an einer anderen Kasse, und rufen Sie einen Admin: Vielleicht ist das Laufwerk voll.`,
    ),
  NO_SHIFT: ({ why }) =>
    says(
      why === 'none' ? 'In dieser Kasse ist keine Lade.' : 'Der Geschäftstag dieser Lade ist vorbei.',
      'Öffnen Sie eine Schicht, um Bargeld anzunehmen oder auszuzahlen.',
    ),
  SHIFT_IS: ({ drawer, state, terminalId }) =>
    says(
      `${drawer === 0 ? 'Der Tresor' : `Lade ${drawer}`} ${
        {
          open: terminalId ? `ist in Kasse ${terminalId}` : 'ist nicht gezählt',
          paused: 'hat eine unterbrochene Schicht',
          counting: 'wird gerade gezählt',
          closed: 'wurde inzwischen abgeschlossen',
          over: 'hat die Schicht eines früheren Tages',
        }[state]
      }.`,
      'Sehen Sie unter Lade nach.',
    ),
  WITNESS_NEEDED: () =>
    says('Dafür braucht es einen Zeugen.', 'Bitten Sie eine andere Aufsicht um ihre PIN.'),
  NO_PRINTER: () =>
    says(
      'Diese Kasse hat keinen Drucker.',
      'Öffnen Sie die Tickets als PDF, oder lassen Sie die Leitung einen Drucker einrichten.',
    ),
  TICKET_KEY_REVOKED: () =>
    says(
      'Der Ticketschlüssel dieser Kasse wurde widerrufen.',
      'Drucken Sie an einer anderen Kasse. Ein Admin erstellt hier unter Verwaltung → Einstellungen einen neuen.',
    ),
  ALREADY_PRINTED: ({ number }) =>
    says(
      `Die Tickets von ${number} sind schon gedruckt.`,
      'Drucken Sie sie nach: Am Einlass gelten dann nur die neuen.',
    ),
  STORAGE_FULL: () =>
    says('Der Cluster ist voll und kann nichts speichern.', `${unchanged} Rufen Sie einen Admin.`),
  CLUSTER_REFUSED: ({ why }) =>
    says(
      why === 'not-allowed'
        ? 'Das Konto dieser Kasse darf das im Cluster nicht.'
        : 'Der Cluster hat das nicht angenommen.',
      `${unchanged} Geht es an einer anderen Kasse, verkaufen Sie dort, und rufen Sie einen Admin: Die Logdatei dieser Kasse nennt Einzelheiten.`,
    ),
  CLUSTER_BUSY: ({ other }) =>
    other
      ? says(
          `${other.username} arbeitet an Kasse ${other.terminalId} am Cluster: ${tasks[other.task]?.name ?? 'eine andere Aufgabe'}.`,
          `${unchanged} Warten Sie das Ende ab.`,
        )
      : says(
          'Der Cluster ist mit einer anderen Aufgabe beschäftigt.',
          'Warten Sie das Ende ab: Cluster → Zustand zeigt den Fortschritt.',
        ),
  NODE_SILENT: ({ node }) =>
    says(
      `Der Verkauf könnte stoppen: ${node} antwortet nicht, und die anderen wären je eine Weile weg.`,
      `${unchanged} Starten oder entfernen Sie zuerst ${node}.`,
    ),
  NODE_EXISTS: ({ node, peerUrl }) =>
    says(
      `${node} gehört schon zum Cluster, unter ${peerUrl}.`,
      `${unchanged} Prüfen Sie die Adresse des neuen Computers; ersetzt er ${node}, entfernen Sie diesen zuerst.`,
    ),
  ADDRESS_UNUSABLE: ({ address }) =>
    says(
      `Dieser Computer kann unter ${address} keine Verbindungen annehmen: Er hat die Adresse nicht, oder ein anderes Programm nutzt den Port.`,
      'Prüfen Sie sein Netzwerk, oder wählen Sie eine andere Adresse.',
    ),
  INVITATION_UNUSABLE: ({ reason }) => unusableInvitation[reason],
  QUORUM_AT_RISK: ({ answering, needed }) =>
    says(
      `Das würde den Verkauf stoppen: Nur ${counted(answering, 'Knoten antwortet', 'Knoten antworten')}, und ${needed} sind nötig.`,
      `${unchanged} Holen Sie zuerst die stummen Knoten zurück, oder fügen Sie neue hinzu.`,
    ),
  UPDATE_NEEDED: ({ key }) =>
    says(
      `„${key}“ wurde von einer neueren Version gespeichert.`,
      'Aktualisieren Sie diese Kasse, oder nutzen Sie eine aktuelle.',
    ),
  HOUSE_NOT_RAISED: () =>
    says(
      'Kassen mit älterer Version könnten das nicht lesen; es wurde nicht gespeichert.',
      'Aktualisieren Sie alle Kassen. Ein Admin hebt dann die Stufe des Hauses unter Cluster → Kassen.',
    ),
  OLDER_TILLS: ({ terminalIds }) =>
    says(
      `An ${listOf(terminalIds)} läuft noch eine ältere Version.`,
      'Aktualisieren oder beenden Sie sie dort, und versuchen Sie es erneut.',
    ),
  UNREADABLE: ({ key }) =>
    says(
      `Der Wert von „${key}“ im Cluster ist unlesbar.`,
      `${unchanged} Rufen Sie einen Admin: Die Seite Admin zeigt den Fehler.`,
    ),
}

function remainderText(left: number, wheelchairPlaces = false): string {
  if (wheelchairPlaces)
    return left === 0
      ? 'hat keinen Rollstuhlplatz mehr'
      : `hat nur noch ${counted(left, 'Rollstuhlplatz', 'Rollstuhlplätze')}`
  return left === 0 ? 'ist ausverkauft' : `hat nur noch ${seats(left)}`
}

function takenText([first, ...others]: readonly TakenPlace[]): string {
  if (!first) return 'Diese Plätze sind nicht mehr frei.'
  return `${first.placeLabel} ist ${stateText(first)}${others.length === 0 ? '' : `, dazu ${count(others.length)} weitere`}.`
}

function leftText(left: readonly PlacesLeft[]): string {
  const open = left.filter(area => area.left > 0).map(area => `${count(area.left)} in ${area.areaName}`)
  return open.length === 0 ? 'Nichts ist mehr frei.' : `Frei: ${listOf(open)}.`
}

function stateText({ state, terminalId, sellerName, reason }: TakenPlace): string {
  if (state === 'block') return `vom Haus gesperrt${reason ? `: ${reason}` : ''}`

  const what = { hold: 'gehalten', reservation: 'reserviert', sale: 'verkauft' }[state]
  return terminalId ? `von ${terminalId}${sellerName ? ` (${sellerName})` : ''} ${what}` : what
}
