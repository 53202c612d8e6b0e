import type { Catalogue } from '../..'

const when = {
  happened_at: 'Der Zeitpunkt in UTC.',
  day: 'Der Geschäftstag: Ein Verkauf um ein Uhr nachts gehört zum Vorabend.',
  weekday: 'Der Wochentag des Geschäftstags: 1 ist Montag, 7 ist Sonntag.',
  hour: 'Die Stunde in der Zeit des Hauses, 0 bis 23.',
}

const who = {
  terminal_id: 'Die Kasse des Vorgangs, etwa T03.',
  seller: 'Der Benutzername der handelnden Person.',
}

const ofOrder = {
  order_id: 'Der zugehörige Auftrag.',
  currency: 'Die Währung des Auftrags, etwa EUR. Beträge zweier Währungen werden nie addiert.',
}

const booked = {
  day: 'Der Geschäftstag der Buchung.',
  currency: 'Die Währung.',
}

const tickets = {
  ...ofOrder,
  movement:
    '„sale“, „refund“ oder „exchange“. Ein Umtausch hat je eine Zeile für das alte und das neue Ticket.',
  quantity: 'Änderung der Ticketzahl: 1 oder -1. 0, wenn nur Geld floss, etwa bei späterer Auszahlung.',
  ...when,
  ...who,
  customer: 'Der Benutzername des Kunden, falls es einen gibt.',
  event_id: 'Wofür das Ticket gilt.',
  area_id: 'Der Bereich des Hauses.',
  slot: 'Die Nummer des Platzes in seinem Bereich.',
  place: 'Die gespeicherte Bezeichnung des Platzes mit Reihe und Nummer.',
  ticket_type: 'Die Ticketart: ticket_types hat den Namen.',
  price_type: 'Die Kennung der Preisart.',
  price_name: 'Dasselbe in Worten, wie auf dem Ticket.',
  price_key: 'Veranstaltung, Ticketart und Preisart, durch Doppelpunkte getrennt: gut zum Gruppieren.',
  is_comp: 'Ob es eine Freikarte war.',
  listed_minor: 'Der Listenpreis.',
  face_minor: 'Der Listenpreis des Tickets, auch wenn nur Geld floss. Zum Gruppieren, nicht zum Addieren.',
  price_minor: 'Der verlangte Preis vor Rabatten und Gebühren.',
  discount_minor: 'Der Abzug durch Rabatte und Gutscheine.',
  fee_minor: 'Die Gebühr darauf.',
  tax_minor: 'Die Steuer in paid_minor + due_minor.',
  tax_rate: 'Der Steuersatz des Auftrags in Hundertstel Prozent.',
  due_minor:
    'Negativ, wenn eine Erstattung fällig wurde; positiv bei ihrer Auszahlung. paid_minor + due_minor ist der Erlös.',
  paid_minor: 'Die Einnahme mit Steuer und Gebühr; negativ bei Erstattung.',
  refunded_minor: 'paid_minor bei einer Erstattung, sonst 0: Die Summe ist das Erstattete.',
  owed_minor: 'Wie viel mehr bis zur Vorstellung in Tickets geschuldet ist, ohne Gebühren.',
  cause: 'Der Anlass, etwa sale, refund, exchange oder cancellation.',
  added_tax_minor: 'Der Teil von tax_minor, der auf Preis und Gebühren aufgeschlagen wurde.',
  extras_minor: 'Die Gebühren und aufgeschlagenen Steuern, die die Tabelle extras nennt.',
  extras_tax_minor: 'Der Teil von tax_minor, der in extras_minor steckt.',
  event_day: 'Der Geschäftstag der Vorstellung laut Ticket.',
}

const payments = {
  ...ofOrder,
  payment_id: 'Die Kennung der Zahlung.',
  direction: '„in“, oder „out“ bei Erstattung.',
  method: '„cash“, „card“, „gift“, „voucher“, „transfer“ oder „invoice“.',
  method_name: 'Der Name einer eigenen Zahlart. Ihre Kennung beginnt mit own:.',
  provider: 'stripe bei Kartenzahlungen und Erstattungen über Stripe.',
  ...when,
  ...who,
  receipt: 'Die Belegnummer.',
  cause: 'Der Anlass, etwa sale, refund, exchange oder cancellation.',
  rounding_minor: 'Was die Kassenlade durch Rundung mehr hat als amount_minor.',
  amount_minor: 'Der beglichene Betrag; negativ bei Erstattung.',
  shift: 'Die Nummer der Schicht.',
}

export const tablesText: Catalogue['tablesText'] = {
  sales: {
    about: 'Wie tickets, aber mit allen aktuellen Namen. Die meisten Abfragen beginnen hier.',
    columns: {
      ...tickets,
      event: 'Der Name der Veranstaltung.',
      event_type: 'Konzert, Theater…',
      starts_at: 'Der Beginn der Veranstaltung in UTC.',
      ticket: 'Der Name der Ticketart.',
      seller_name: 'Der Name der verkaufenden Person.',
      terminal: 'Der Name der Kasse.',
    },
  },
  tickets: {
    about:
      'Jedes verkaufte, erstattete oder umgetauschte Ticket, je Vorgang eine Zeile. Die Summen sind die Einnahmen.',
    columns: tickets,
  },
  payments: {
    about:
      'Jeder eingenommene oder erstattete Betrag an seinem Tag. Er bezahlt Tickets, Waren und Anzahlungen.',
    columns: payments,
  },
  stray_charges: {
    about: 'Kartenzahlungen ohne Kauf und ihre Erstattung. Sie stehen nicht in payments.',
    columns: payments,
  },
  goods: {
    about: 'Jeder verkaufte oder zurückgegebene Artikel und jede Geschenkkarte.',
    columns: {
      ...ofOrder,
      ...when,
      ...who,
      kind: 'article für Artikel, gift für Geschenkkarten.',
      name: 'Der Name.',
      quantity: '1, oder -1 bei einer Rückgabe.',
      tax_rate: 'Der Steuersatz in Hundertstel Prozent.',
      tax_minor: 'Die Steuer in paid_minor.',
      paid_minor: 'Der beglichene Betrag; negativ bei Erstattung.',
      added_tax_minor: 'Der Teil von tax_minor, der auf den Preis aufgeschlagen wurde.',
    },
  },
  extras: {
    about:
      'Die aufgeschlagenen Steuern und einzeln geführten Gebühren jedes Auftrags. Sie sind in tickets und goods enthalten.',
    columns: {
      ...ofOrder,
      day: when.day,
      cause: 'Der Anlass, etwa sale, refund, exchange oder cancellation.',
      account: 'fees oder fees2 für eine Gebühr; tax, tax2 oder tax3 für eine Steuer.',
      name: 'Der Name der Gebühr oder Steuer.',
      amount_minor: 'Der erhobene Betrag; negativ bei Erstattung.',
      tax_rate: 'Bei einer Gebühr der Satz der enthaltenen Steuer in Hundertstel Prozent.',
      tax_minor: 'Die in einer Gebühr enthaltene Steuer.',
      added_rate: 'Bei einer Steuer ihr Satz in Millionsteln.',
      taxable_minor: 'Der Betrag, auf den eine Steuer erhoben wurde.',
      exempt_minor: 'Der Betrag, für den eine Steuer entfiel.',
    },
  },
  deposits: {
    about: 'Jede angenommene, verrechnete oder erstattete Anzahlung.',
    columns: {
      ...ofOrder,
      ...when,
      ...who,
      held_minor: 'Wie viel mehr das Haus an Anzahlungen hält.',
      due_minor: 'Negativ, was zu erstatten wurde; positiv bei der Auszahlung.',
      cancelled_event:
        'Die Veranstaltung, deren Absage die Reservierung ganz oder teilweise freigegeben hat.',
    },
  },
  reservations: {
    about: 'Plätze, die für einen unbezahlten Auftrag belegt sind. Kein Umsatz.',
    columns: {
      ...ofOrder,
      event_id: 'Die Kennung der Veranstaltung.',
      area_id: 'Der Bereich des Hauses.',
      slot: 'Die Nummer des Platzes in seinem Bereich.',
      price_minor: 'Der verlangte Preis.',
    },
  },
  orders: {
    about: 'Jeder Auftrag nach aktuellem Stand.',
    columns: {
      order_id: 'Die Kennung.',
      number: 'Die Nummer, wie sie auf dem Beleg steht: T03-000123.',
      status: '„sold“, „reserved“, „paying“, „released“ oder „void“.',
      ...when,
      ...who,
      customer: 'Der Benutzername des Kunden, falls es einen gibt.',
      currency: 'Die Währung.',
      started_at: 'Wann der Warenkorb geöffnet wurde.',
      seconds: 'Vom Öffnen des Warenkorbs bis zum Auftrag.',
      ticket_count: 'Wie viele Tickets er noch hat.',
      total_minor: 'Der Preis der Tickets und Waren nach Rabatten, mit Gebühren.',
      reserved_until: 'Wann die Reservierung endet.',
      name: 'Der Name auf Reservierung oder Rechnung.',
      phone: 'Die Telefonnummer auf der Reservierung.',
      blank_of: 'Bei einem erfassten Blankoticket: seine Veranstaltung.',
      rebooked_in: 'Der Auftrag, mit dem der Gast einen anderen Termin bekam.',
      is_blank_in_use:
        'Ob der Gast sein Blankoticket behalten hat. Eine Absage oder Verschiebung ändert das nicht.',
      goods_minor: 'Der Teil seiner Summe, der auf Artikel, Geschenkkarten und Spenden entfällt.',
      blank_day: 'Der Tag der Vorstellung, für den dieses Blankoticket verkauft wurde.',
      mischarged_minor: 'Kartenzahlungen ohne Ticket, die noch nicht erstattet sind.',
      invoice: 'Die Rechnungsnummer.',
      due_day:
        'Bei einem unbezahlten Auftrag das Zahlungsziel der Rechnung oder der Ablauftag der Reservierung.',
    },
  },
  holds: {
    about:
      'Der letzte Inhalt jedes Warenkorbs nach Veranstaltung und Ticketart, seit es diese Kopie gibt: Der Cluster vergisst Warenkörbe.',
    columns: {
      basket_key:
        'Kasse und Warenkorb zusammen. Nach einer Übergabe ändert sich der Wert, der Auftrag bleibt.',
      order_id: 'Der geplante Auftrag. Fehlt er in orders, kam er nicht zustande.',
      currency: 'Die Währung.',
      ...when,
      ...who,
      event_id: 'Die Kennung der Veranstaltung.',
      ticket_type: 'Der Inhalt: ticket_types hat den Namen.',
      quantity: 'Die Anzahl.',
      price_minor: 'Der verlangte Preis für alle zusammen.',
      open_until: 'Wann seine Zeit ablief, falls er nicht vorher endete.',
      ended_at: 'Sein Ende; leer, solange er offen ist.',
      moved_from: 'Der Warenkorb, den er fortsetzt, etwa ein geparkter.',
    },
  },
  events: {
    about: 'Die Veranstaltungen mit ihren aktuellen Namen.',
    columns: {
      event_id: 'Die Kennung der Veranstaltung.',
      production_id: 'Die Produktion. Bei einem einzelnen Termin steht hier dessen Kennung.',
      name: 'Der Name.',
      presenter: 'Der Veranstalter.',
      type: 'Konzert, Theater…',
      venue_id: 'Die Spielstätte: venues hat ihren Namen.',
      location: 'Der Ort, wie auf dem Ticket.',
      status: '„draft“, „on-sale“, „closed“, „cancelled“ oder „archived“.',
      currency: 'Die Währung der Preise.',
      starts_at: 'Der Beginn in UTC.',
      day: 'Der Geschäftstag der Vorstellung.',
      weekday: 'Der Wochentag: 1 ist Montag.',
      hour: 'Die Stunde des Beginns, in der Zeit des Hauses.',
    },
  },
  venues: {
    about: 'Die Spielstätten.',
    columns: {
      venue_id: 'Die Kennung der Spielstätte.',
      name: 'Der Name.',
      city: 'Der Ort.',
      capacity: 'Wie viele Personen hineinpassen.',
    },
  },
  areas: {
    about: 'Die Bereiche jeder Veranstaltung.',
    columns: {
      area_key: 'Veranstaltung und Bereich zusammen.',
      event_id: 'Die Kennung der Veranstaltung.',
      area_id: 'Die Kennung des Bereichs.',
      name: 'Der Name.',
      capacity: 'Die Zahl der Plätze.',
      section_id: 'Die Kennung des Blocks mit den Sitzen.',
      section_key: 'Spielstätte und Block zusammen.',
    },
  },
  replaced_seats: {
    about: 'Sitze, die entfallen, solange der Rollstuhlplatz an ihrer Stelle belegt ist.',
    columns: {
      section_key: 'Spielstätte und Block zusammen.',
      section_id: 'Die Kennung des Blocks mit den Sitzen.',
      slot: 'Die Nummer des Platzes in seinem Bereich.',
      wheelchair_slot: 'Die Nummer des Rollstuhlplatzes.',
    },
  },
  zones: {
    about: 'Die Sitze jeder Preiszone, in Folgen von Nummern.',
    columns: {
      section_key: 'Spielstätte und Block zusammen.',
      zone: 'Die Kennung der Preiszone.',
      first_slot: 'Die erste Nummer der Folge.',
      last_slot: 'Die letzte Nummer der Folge.',
      capacity: 'Die Zahl der Plätze.',
      is_access: 'Ob es barrierefreie Plätze sind, etwa Rollstuhl- und Begleitplätze.',
    },
  },
  ticket_types: {
    about: 'Die Ticketarten jeder Veranstaltung.',
    columns: {
      type_key: 'Veranstaltung und Ticketart zusammen.',
      event_id: 'Die Kennung der Veranstaltung.',
      ticket_type: 'Die Kennung der Ticketart.',
      name: 'Der Name.',
      first_price_minor: 'Der Listenpreis.',
      top_price_minor: 'Der höchste Preis für eine Person.',
      rank: 'Die Stelle in der Liste der Veranstaltung, ab 0.',
    },
  },
  offers: {
    about: 'Was jede Ticketart verkauft: einen Bereich oder Preiszonen.',
    columns: {
      type_key: 'Veranstaltung und Ticketart zusammen.',
      area_id: 'Die Kennung des Bereichs.',
      zone: 'Die Kennung der Preiszone.',
    },
  },
  blocks: {
    about: 'Plätze, die gerade gesperrt sind.',
    columns: {
      claim_key: 'Der Platz: Veranstaltung, Bereich und Nummer zusammen.',
      event_id: 'Die Kennung der Veranstaltung.',
      area_id: 'Die Kennung des Bereichs.',
      slot: 'Die Nummer des Platzes in seinem Bereich.',
      kind: 'Der Zweck der Sperre, etwa Presse oder Begleitung.',
      reason: 'Der angegebene Grund der Sperre.',
    },
  },
  passages: {
    about: 'Jeder Ein- und Auslass an einer Tür.',
    columns: {
      entry_key: 'Veranstaltung, Tag, Auftrag und Ticket zusammen.',
      event_id: 'Die Kennung der Veranstaltung.',
      day: 'Der Geschäftstag, an dem das Ticket zählt.',
      order_id: 'Die Kennung des Auftrags; ein Strich bei Gästen ohne Ticket.',
      ticket: 'Der erste Platz des Tickets in seinem Auftrag.',
      way: 'Die Richtung: hinein oder hinaus.',
      happened_at: 'Der Zeitpunkt.',
      terminal_id: 'Die Kennung der Kasse.',
      door: 'Die Tür des Plans, falls eine gewählt war.',
      stray_number: 'Die Auftragsnummer, wenn das Ticket für eine andere Vorstellung war.',
      usher: 'Wer angemeldet war oder den Einlass geöffnet hat.',
      objection: 'Was dagegen sprach, etwa ein zweiter Eintritt.',
      is_arrival: 'Ob es der erste Eintritt des Tickets an diesem Tag ist.',
    },
  },
  gone_tickets: {
    about: 'Abgegebene Tickets, wie der Einlass sie kennt.',
    columns: {
      order_id: 'Die Kennung des Auftrags.',
      event_id: 'Die Kennung der Veranstaltung.',
      ticket: 'Der erste Platz des Tickets in seinem Auftrag.',
      is_refunded: 'Ob es zurückgegeben und nicht umgetauscht wurde.',
      reseated_after: 'Nur bei einem Platzwechsel: der letzte Einlass der Gruppe vor dem Wechsel.',
    },
  },
  people: {
    about: 'Personal und Kunden mit Namen.',
    columns: {
      username: 'Der Benutzername.',
      name: 'Der Name der Person.',
      phone: 'Die Telefonnummer der Person.',
      role: '„cashier“, „manager“, „admin“ oder „customer“.',
      merged_into: 'Bei einer Dublette der Benutzername, mit dem sie zusammengeführt wurde.',
      is_erased: 'Ob der Kunde gelöscht wurde.',
      agrees_to: 'Die Einwilligungen der Person, durch Leerzeichen getrennt.',
      email: 'Die E-Mail-Adresse der Person.',
      imported_as: 'Nach einem Import der Benutzername in TickETCD.',
    },
  },
  terminals: {
    about: 'Die Kassen des Hauses.',
    columns: {
      terminal_id: 'Die Kennung, etwa T03.',
      name: 'Die Bezeichnung.',
      hosted_by: 'Bei einer Kasse ohne Bedienung: die Kasse, auf der sie läuft.',
    },
  },
  movements: {
    about: 'Bargeld, das ohne Verkauf floss.',
    columns: {
      movement_key: 'Tag und Nummer zusammen.',
      number: 'Die Nummer.',
      ...booked,
      kind: 'Die Art: float, drop, petty-cash, bank-bag…',
      from_account: 'Das Konto, von dem es kam: cash, safe…',
      to_account: 'Das Konto, auf das es ging.',
      reason: 'Der angegebene Grund.',
      reverses: 'Die Nummer der Bewegung, die sie zurücknimmt, oder 0.',
      amount_minor: 'Der Betrag.',
    },
  },
  counts: {
    about: 'Die Zählung jeder abgeschlossenen Schicht, nach Währung.',
    columns: {
      closing_key: 'Tag und Nummer zusammen.',
      z: 'Die Nummer des Z-Berichts.',
      shift: 'Die Nummer der Schicht.',
      ...booked,
      account: 'cash für eine Kassenlade, safe für den Tresor.',
      found_minor: 'Das gezählte Bargeld ohne Anfangsbestand und Bewegungen.',
    },
  },
  payouts: {
    about: 'Abrechnungen mit Veranstaltern, die per Überweisung bezahlt werden.',
    columns: {
      settlement_key: 'Nummer und Nachtrag zusammen.',
      paper: '#3 ist Abrechnung 3, und #3.1 ihr erster Nachtrag.',
      ...booked,
      amount_minor: 'Was der Veranstalter erhält; negativ, was er schuldet.',
    },
  },
  payees: {
    about: 'Mit wem jede Abrechnung geschlossen wurde.',
    columns: {
      settlement_key: 'Nummer und Nachtrag zusammen.',
      paper: 'Ihre gedruckte Nummer.',
      payee: 'Der Veranstalter.',
    },
  },
  closed_months: {
    about: 'Die für die Buchhaltung abgeschlossenen Monate.',
    columns: {
      month: 'Etwa 2026-11.',
      last_day: 'Sein letzter Geschäftstag.',
      closed_at: 'Wann er abgeschlossen wurde.',
      username: 'Wer ihn abschloss.',
    },
  },
  closed_lines: {
    about: 'Die Buchungszeilen der abgeschlossenen Monate.',
    columns: {
      month: 'Etwa 2026-11.',
      report: 'journal oder bookings; jedes enthält den ganzen Monat.',
      ...booked,
      account: 'Das Konto.',
      tax_rate: 'In Hundertstelprozent.',
      amount_minor: 'Mit Steuer; Soll ist positiv.',
      what: 'Der Anlass.',
      detail: 'Was die Zeile nennt.',
      tax_minor: 'Im Journal: die Steuer im Betrag.',
      corrects: 'Der abgeschlossene Tag, den die Zeile korrigiert.',
    },
  },
  earlier_dates: {
    about: 'Die Termine, die Veranstaltungen vor einer Verlegung oder Änderung hatten.',
    columns: {
      audit_key: 'Kasse und Nummer des Protokolleintrags zusammen.',
      event_id: 'Die Kennung der Veranstaltung.',
      day: 'Der Geschäftstag der Vorstellung vor der Änderung.',
      changed_at: 'Wann der Termin geändert wurde, in UTC.',
      changed_on: 'Der Geschäftstag der Änderung.',
    },
  },
  issued_gifts: {
    about: 'Geschenkkarten, die die Leitung ohne Verkauf ausgab oder stornierte.',
    columns: {
      audit_key: 'Kasse und Nummer des Protokolleintrags zusammen.',
      ...booked,
      amount_minor: 'Der aufgeladene Betrag; negativ, was abgezogen wurde.',
      is_in_books: 'Ein importiertes Guthaben, das schon in der Buchhaltung stand und nicht gebucht wird.',
    },
  },
}
