import type { Catalogue } from '../..'
import { count, counted, formatMoney, listOf } from '../format'

export const restoreText: Catalogue['restoreText'] = {
  title: 'Sicherung einspielen',
  open: 'Sicherung einspielen…',
  stages: { choose: 'Auswählen', preview: 'Was geschehen wird', progress: 'Einspielen', result: 'Ergebnis' },
  keep: 'Alles so lassen',
  hide: 'Im Hintergrund weiterlaufen lassen',
  another: 'Andere Sicherung wählen',
  choose: {
    title: 'Welche Sicherung?',
    about:
      'Meist ist die neueste die richtige, auch wenn sie noch nicht geprüft ist. Die Auswahl prüft sie und ändert nichts. Danach können Sie sie testen oder einspielen.',
    path: 'Ordner oder Datei',
    hint: 'Liegt die Sicherung auf einem anderen Laufwerk oder einem USB-Stick, geben Sie den vollständigen Pfad ein.',
    look: 'Anzeigen',
    none: 'In diesem Ordner liegt keine Sicherung.',
    from: 'Kasse oder Datei',
    go: 'Wählen',
    goOf: taken => `Sicherung von ${taken} wählen`,
  },
  preview: {
    looking: 'Die Sicherung wird geprüft. Noch ändert sich nichts.',
    backup: (venue, orders, last) =>
      `${venue ? `Sicherung von „${venue}“` : 'Sicherung'}: ${counted(orders, 'Auftrag', 'Aufträge')}${last ? `, letzte Änderung ${last}` : ''}`,
    foreign: venue => `Diese Sicherung gehört zu einem anderen Haus${venue ? `: „${venue}“` : ''}`,
    foreignMore: venueName =>
      `Sie ersetzt ${venueName ? `„${venueName}“` : 'dieses Haus'} an allen Kassen und übernimmt weder Verkäufe noch Personen oder Kassen. ` +
      'Sie brauchen ein Admin-Passwort des anderen Hauses, auch für den Weg zurück. Spielen Sie dafür die neueste Sicherung dieses Hauses ein.',
    running: computers => `Dieses Haus läuft noch auf ${listOf(computers)}`,
    runningMore:
      'Nach dem Einspielen liefe das Haus doppelt, und beide Seiten könnten dieselben Plätze verkaufen. Zum gefahrlosen Ausprobieren gibt es „Diese Sicherung testen“. Wollen Sie jene Computer ersetzen, schalten Sie sie aus, und wählen Sie die Sicherung erneut.',
    evenIfRunning: 'Trotzdem einspielen. Die Administration muss danach wählen, welche Seite bleibt.',
    faulty: errors => `Die Prüfung hat in dieser Sicherung ${count(errors)} Fehler gefunden`,
    faultyMore: 'Wählen Sie möglichst eine frühere.',
    newer: taken => `In diesem Ordner liegt eine neuere Sicherung: ${taken}`,
    newerMore:
      'Wählen Sie möglichst diese. Was nur sie enthält, geht sonst verloren, und die Plätze können erneut verkauft werden.',
    aside: baskets =>
      `${counted(baskets, 'seit der Sicherung geparkter Warenkorb kommt', 'seit der Sicherung geparkte Warenkörbe kommen')} nicht zurück`,
    asideMore: baskets =>
      `${listOf(baskets.map(one => `${one.customerName} (${counted(one.tickets, 'Ticket', 'Tickets')})`))}. Um die Plätze zu behalten, holen und reservieren Sie sie vorher.`,
    asideUnknown: 'Seit der Sicherung geparkte Warenkörbe kommen nicht zurück.',
    before: 'Bevor Sie beginnen',
    noUndo: {
      changes:
        'Das Einspielen macht nichts rückgängig, was das Personal getan hat: Auch ein falscher Verkauf, Preis oder Import kommt aus den Journalen zurück. Berichtigen Sie ihn auf seiner Seite.',
      sales:
        'Das Einspielen macht keinen Verkauf rückgängig: Auch ein falscher kommt aus den Journalen zurück. Erstatten Sie ihn stattdessen.',
    },
    stands:
      'Solange kann keine Kasse verkaufen: eine Minute lang, bei Tausenden von Änderungen mehrere. Offene Warenkörbe werden geleert: Schließen Sie diese Verkäufe vorher ab.',
    oneComputer:
      'Hat bisher ein anderer Computer das Haus betrieben, lassen Sie ihn aus, bis Sie ihn neu einladen können. Sonst verkaufen beide dieselben Plätze.',
    wayBack: 'Nichts wird gelöscht. Scheitert das Einspielen, kommt der jetzige Stand von selbst zurück.',
    word: 'einspielen',
    confirm: word => `Zur Bestätigung „${word}“ eingeben`,
    go: 'Einspielen',
    goForeign: 'Dieses Haus ersetzen',
  },
  lacks: {
    title: 'Was der Sicherung fehlt',
    outlooks: {
      complete: {
        what: 'Der Sicherung fehlt nichts',
        more: 'Seitdem hat keine Kasse etwas verkauft oder geändert.',
      },
      all: {
        what: 'Alles kommt von selbst zurück',
        more: 'Das Journal dieser Kasse hat alles, was seitdem geschah.',
      },
      known: {
        what: 'Was diese Kasse kennt, kommt von selbst zurück',
        more: 'Ihr Journal hat, was alle Kassen taten, bis sie zuletzt verbunden war.',
      },
      clash: {
        what: 'Manches kann der Sicherung widersprechen',
        more: 'Die Sicherung hat Verkäufe oder andere Änderungen, die dem Haus jetzt fehlen. Betreffen beide denselben Platz oder dieselbe Sache, gilt die Sicherung, und Sie entscheiden danach über das andere.',
      },
      part: {
        what: 'Vielleicht kommt nicht alles zurück',
        more: 'Das Journal dieser Kasse hat Lücken. Was auch keine andere Kasse hat, geht verloren.',
      },
      sales: {
        what: 'Nur Verkäufe kommen zurück',
        more: 'Zur Zeit der Sicherung notierten die Kassen nur ihre Verkäufe, samt Erstattungen und anderen Schritten an Aufträgen. Alles andere geht auf diesen Stand zurück.',
      },
      nothing: {
        what: 'Von diesem Computer kommt nichts zurück',
        more: 'Er hat kein Journal des gesicherten Hauses und weiß nicht, was seitdem geschah. Was keine andere Kasse mitbringt, geht verloren.',
      },
    },
    allButBaskets: 'Bis auf die Warenkörbe kommt alles von selbst zurück',
    again:
      'Prüfen Sie danach, wer seitdem gelöscht und welche Schlüssel widerrufen wurden, und wiederholen Sie beides.',
    on: tills => `Eingeschaltet: ${listOf(tills)}.`,
    off: tills => `Ausgeschaltet: ${listOf(tills)}. Schalten Sie vorher möglichst alle ein.`,
    elsewhere: tills => `Weitere Kassen in der Sicherung: ${listOf(tills)}.`,
    replaced: 'Ersetzt dieser Computer den Hauptcomputer, braucht jede davon einen neuen Einladungscode.',
    brings: {
      changes: 'Jede Kasse, die sich wieder verbindet, bringt mit, was ihr Journal hat.',
      sales: 'Jede Kasse, die sich wieder verbindet, bringt nur ihre eigenen Verkäufe mit.',
    },
    since: 'Seit der Sicherung',
    count: 'Anzahl',
    money: 'Geld',
    back: 'Kommt zurück',
    sums: money => listOf(Object.entries(money).map(([currency, minor]) => formatMoney(minor, currency))),
    all: 'alles',
    unlessClashing: 'außer bei Widerspruch',
    some: (back, mayGrow) => `${back > 0 ? count(back) : 'nichts'}${mayGrow ? ' von dieser Kasse' : ''}`,
    kinds: {
      orders: 'Aufträge',
      steps: 'Erstattungen und andere Schritte',
      'z-reports': 'Z-Berichte',
      shifts: 'Begonnene Schichten',
      movements: 'Ein- und Auszahlungen in Schichten',
      settlements: 'Abrechnungen',
      customers: 'Neue oder geänderte Kunden',
      erasures: 'Gelöschte Kunden',
      keys: 'Neue oder widerrufene Schlüssel',
      events: 'Änderungen an Veranstaltungen, Preisen und Sälen',
      other: 'Andere Änderungen',
    },
  },
  progress: {
    about: 'Lassen Sie diesen Computer eingeschaltet. Das kann einige Minuten dauern.',
    steps: {
      checking: 'Die Sicherung wird geprüft',
      saving: 'Der jetzige Stand wird aufbewahrt',
      preparing: 'Die Sicherung wird entpackt',
      replacing: 'Sie wird eingesetzt. Der Verkauf pausiert',
      returning: 'Was seitdem geschah, wird zurückgeholt',
    },
  },
  result: {
    title: 'Die Sicherung ist eingespielt',
    counts: (back, open, isWaiting) =>
      `${counted(back, 'Änderung kam', 'Änderungen kamen')} ${open > 0 ? `zurück, ${count(open)} noch zu entscheiden` : isWaiting ? 'bisher zurück' : 'zurück, nichts zu entscheiden'}`,
    sell: 'Alle Kassen können wieder verkaufen.',
    locked:
      'Sie können verkaufen. Nur was die offenen Änderungen betreffen, ist gesperrt, bis ein Admin entschieden hat.',
    awaited: tills =>
      `Noch nicht gemeldet: ${listOf(tills)}. Dort verkaufte Plätze können frei aussehen. Sehen Sie in die Liste, bevor Sie einen alten Computer einschalten. Nach dem Einspielen auf einem anderen Computer braucht jeder alte einen neuen Einladungscode und darf erst verkaufen, wenn er wieder beigetreten ist.`,
    paper:
      'Bleibt eine Kasse fort, halten Sie den neuesten Z-Bericht und alle späteren Belege bereit. Das Formular „Letzte Nummern auf Papier“ fragt vor der nächsten Schicht danach, an einem neuen Computer vor dem ersten Verkauf.',
    signIn: 'Melden Sie sich als Nächstes als Admin des eingespielten Hauses an.',
    mail: messages => `${counted(messages, 'E-Mail wurde', 'E-Mails wurden')} vielleicht nicht gesendet`,
    mailMore:
      'Nichts geht von selbst zweimal hinaus. Entscheiden Sie im Postausgang, was erneut gesendet wird.',
    toOutbox: 'Postausgang öffnen',
    toList: 'Zeigen, was noch zu tun ist',
    close: 'Schließen',
    failed: 'Das Einspielen hat nicht geklappt. Alles ist wie vorher',
    stopped:
      'Das Einspielen hat nicht geklappt, und diese Kasse kann nicht verkaufen. Es wurden keine Daten gelöscht',
  },
}
