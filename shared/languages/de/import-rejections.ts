import type { Catalogue } from '..'

export const rejected: Catalogue['importsText']['rejected'] = {
  cut: () => 'Die Datei bricht in dieser Zeile ab. Speichern oder laden Sie sie noch einmal.',
  'more-cells': value => `Sie hat mehr Zellen, als es Überschriften gibt, etwa „${value}“.`,
  'no-name': () => 'Sie hat keinen Namen.',
  'no-code': () => 'Sie hat keinen Code.',
  'no-time': value => `„${value}“ hat keine lesbare Uhrzeit. Schreiben Sie 19:30, oder 15:00 und 19:30.`,
  date: value =>
    value
      ? `„${value}“ ist kein vollständiges Datum. Schreiben Sie es als 6. März 2027.`
      : 'Sie hat kein Datum.',
  run: name =>
    `„${name}“ ist eine Serie von über 100 Tagen. Geben Sie jeder Vorstellung eine Zeile, oder legen Sie die Serie unter Veranstaltungen an.`,
  'no-year': value =>
    `Das Haus hat am „${value}“ keine solche Vorstellung. Ist sie vorbei, ergänzen Sie das Jahr.`,
  future: value => `Das Datum der Einwilligung, „${value}“, liegt in der Zukunft.`,
  weekday: value => `In „${value}“ passt der Wochentag nicht zum Datum.`,
  'time-order': value => `„${value}“ liegt auf der falschen Seite des Beginns.`,
  'no-issue': value =>
    `„${value}“ zählt ab dem Tag der Ausstellung, und der fehlt in der Zeile, oder seine Spalte ist nicht als „Ausgestellt am“ gewählt.`,
  'several-codes': value =>
    `„${value}“ ist kein einzelner Code. Geben Sie jedem Code eine Zeile und jeder Bemerkung eine Spalte.`,
  'no-balance': () =>
    'Das Guthaben ist leer. Tragen Sie ein, was auf der Karte übrig ist, auch wenn das 0 ist.',
  left: value =>
    `„${value}“ wird nicht als eingelöster Betrag gelesen. Tragen Sie das Restguthaben in eine Spalte „Guthaben“ ein.`,
  'only-for': value =>
    `„${value}“ gilt als Einschränkung, die ein Import nicht übernehmen kann. Von Hand können Sie einen für bestimmte Veranstaltungen anlegen; sonst begrenzen ihn nur Zeitraum und Anzahl.`,
  sum: value =>
    value
      ? `„${value}“ ist nicht als Betrag in dieser Währung zu lesen, wie etwa 12,50.`
      : 'Sie hat keinen Betrag.',
  minus: value => `„${value}“ liegt unter null; das kann dieser Betrag nicht.`,
  percent: value =>
    `„${value}“ lässt sich nicht als Prozentsatz lesen. Schreiben Sie nur eine Zahl über 0 und bis 100, etwa 15 %.`,
  'no-discount': value =>
    `„${value}“ ist kein Prozentsatz, Betrag oder Festpreis. Importieren Sie Geschenkkarten und Guthaben als eigene Liste.`,
  'other-time': value =>
    `„${value}“ ist keine Uhrzeit für Einlass oder Ende. Schreiben Sie 19:00, oder lassen Sie die Zelle leer.`,
  'skipped-time': value => `${value} gibt es in dieser Nacht nicht, weil die Uhr vorgestellt wird.`,
  number: value => `„${value}“ ist keine ganze Zahl.`,
  'yes-no': value => `„${value}“ ist weder ja noch nein.`,
  'seat-date': value =>
    `Eine Tabelle hat aus den Plätzen das Datum „${value}“ gemacht. Tippen Sie sie neu, mit Kommas dazwischen.`,
  spoiled: value =>
    `Eine Tabelle hat den Code „${value}“ verdorben. Exportieren Sie die Datei neu, und öffnen Sie sie nicht.`,
  'other-values': value =>
    `Mehrere verschiedene Zeilen haben den Code „${value}“, wenn Großbuchstaben, Leerzeichen und Bindestriche nicht zählen. Behalten Sie eine, mit dem Rest.`,
  'no-performance': value =>
    value ? `Das Haus hat keine Vorstellung „${value}“.` : 'Sie nennt keine Vorstellung.',
  'which-date': value => `„${value}“ hat mehrere Termine oder Zeiten, und keine Spalte sagt, welchen.`,
  'no-seat': value => `Der Plan hat keinen Platz „${value}“, oder mehrere.`,
  'unclear-seats': value => `„${value}“ sagt nicht, welche Plätze es sind. Nennen Sie jeden, etwa C7, C8.`,
  'which-tickets': () =>
    'Sie nimmt einen anderen Betrag zurück, als ihre Tickets kosten, oder sagt nicht, welche es sind. Ziehen Sie ihren Betrag vom Preis des Auftrags ab, oder nennen Sie deren Plätze oder Anzahl.',
  'how-many': value => `„${value}“ können mehrere Gäste sein. Geben Sie der Zeile ihre Zahl der Tickets.`,
  'seat-count': value =>
    `„${value}“ lässt sich nicht als ein Platz je Ticket der Zeile lesen. Nennen Sie jeden, mit Kommas und nach seinem Bereich, etwa Parkett C7, C8, Rang A1.`,
  'only-deposit': () =>
    'Sie nennt die Anzahlung einer Reservierung, aber nicht, was die Tickets kosten. Fügen Sie eine Spalte „Summe“ hinzu.',
  'part-cancelled': value =>
    `Nur ein Teil ihrer Tickets ist storniert: „${value}“. Lassen Sie in der Zeile nur die übrigen Tickets mit ihrer Summe, oder geben Sie den stornierten eine eigene Zeile.`,
  unbalanced: value => `Gezahltes und Offenes, ${value}, ergibt zusammen nicht, was die Tickets kosten.`,
  counts: value =>
    `Ihre Strichcodes passen nicht zu ${value} Tickets. Jedes braucht eigene, und eine Zeile fasst bis zu 2.000.`,
  'order-discount': value =>
    `„${value}“ mindert einen ganzen Auftrag. Ziehen Sie es in der Datei von dessen Preisen ab, und löschen Sie die Zeile.`,
  'seat-taken': (seat, buyer, other) =>
    `${seat}: bestimmt für ${buyer}, aber belegt von ${other}. Soll der Gast woanders sitzen, tragen Sie einen freien Platz in die Zeile ein.`,
  'seat-held': (seat, buyer, other) =>
    `${seat}: für ${buyer} gewünscht, aber im Kontingent von ${other}. Tragen Sie einen freien Platz ein, oder nehmen Sie das Kontingent zurück.`,
  'in-basket': (seat, buyer, other) =>
    `${seat}: für ${buyer} gewünscht, aber im Warenkorb von ${other} und noch nicht verkauft. Lassen Sie den Platz herausnehmen, und versuchen Sie die Datei erneut.`,
  'code-taken': (code, buyer, other) =>
    `Der Strichcode „${code}“ von ${buyer} steht auch auf einem Ticket von ${other}.`,
  full: (place, buyer) => `${place}: Für ${buyer} ist kein Platz frei.`,
  'no-places': place =>
    `${place}: Diesen Platz hat die Vorstellung nicht. Geben Sie ihr zuerst einen Plan oder Stehplätze.`,
  'called-off': place => `${place}: Die Vorstellung ist abgesagt.`,
  currency: place => `${place}: Die Vorstellung wird in einer anderen Währung verkauft.`,
  unfit: value => `„${value}“ ist zu lang, oder hier nicht erlaubt.`,
}
