import type { Catalogue } from '../..'

export const seatCardText: Catalogue['seatCardText'] = {
  whoHas: seat => `Zeigen, wer ${seat} hat`,
  parkedAt: terminalId => `An ${terminalId} geparkt`,
  showParked: 'Geparkten Warenkorb zeigen',
  walkUp: 'Verkauf ohne Namen',
  toPay: amount => `${amount} offen`,
  invoiced: 'auf Rechnung',
  noOrder: 'Zu diesem Platz wurde kein Auftrag gefunden. Vielleicht wurde er gerade zurückgegeben.',
  openOrder: 'Auftrag öffnen',
  takeExpired: 'Freigeben und in den Warenkorb',
  showHolds: 'Sperren dieser Vorstellung zeigen',
  close: 'Schließen',
}
