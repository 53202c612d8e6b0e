import { floorsWithUsers } from '../../../cluster/etcd-floor'
import type { Catalogue } from '../..'
import { count, duration, listOf } from '../format'

const share = (value: number) => `${Math.round(value * 100)} %`

const busyDisk = 'Verkäufe warten darauf. Beenden Sie, was sonst auf dieses Laufwerk schreibt.'

export const findingText: Catalogue['findingText'] = {
  full: {
    says: (nodes, _, isSingle) =>
      `${nodes || 'Der Cluster'} ${isSingle || !nodes ? 'hat' : 'haben'} keinen Speicherplatz mehr`,
    next: 'Ohne Platz ist kein Verkauf möglich. Platz schaffen hebt die Grenze an oder gibt Speicher frei, und löscht keinen Verkauf.',
  },
  silent: {
    says: (nodes, _, isSingle) => `${nodes} ${isSingle ? 'antwortet' : 'antworten'} nicht`,
    next: 'Prüfen Sie den Computer und das Netzwerk dorthin.',
  },
  certificate: {
    says: nodes => `Das Zertifikat von ${nodes} ist ungültig`,
    next: 'Vielleicht ist es abgelaufen: Erneuern Sie es dort. Prüfen Sie auch Datum und Uhrzeit dort und hier.',
  },
  corrupt: {
    says: nodes => `Die Daten von ${nodes} weichen von den anderen ab`,
    next: 'Ersetzen Sie ihn durch einen leeren Knoten, der alles von den anderen kopiert.',
  },
  'little-space': {
    says: (nodes, value) => `Die Datenbank von ${nodes} belegt ${share(value)} ihres Speichers`,
    next: 'Schaffen Sie Platz, bevor sie voll ist, sonst stoppt der Verkauf.',
  },
  'slow-disk': {
    says: (nodes, value) => `Das Laufwerk von ${nodes} braucht ${duration(value)} zum Schreiben`,
    next: busyDisk,
  },
  'slow-commit': {
    says: (nodes, value) =>
      `Das Laufwerk von ${nodes} braucht ${duration(value)} für einen Stapel Änderungen`,
    next: busyDisk,
  },
  'slow-peers': {
    says: (nodes, value) => `Nachrichten von ${nodes} an die anderen brauchen ${duration(value)}`,
    next: 'Prüfen Sie das Netzwerk zwischen den Computern.',
  },
  restless: {
    says: (_, value) => `Der Leitknoten wechselte ${count(value)}-mal in 15 Min.`,
    next: 'Der Verkauf stockt jedes Mal. Hat niemand Knoten angehalten, suchen Sie nach einem langsamen Laufwerk oder Netzwerk.',
  },
  failing: {
    says: (nodes, value) => `${count(value)} Änderungen scheiterten an ${nodes} in 15 Min.`,
    next: 'Die Kassen wiederholen sie. Suchen Sie nach einem langsamen Laufwerk oder Netzwerk.',
  },
  'old-version': {
    says: nodes => `Auf ${nodes} läuft ein etcd mit bekannten Fehlern`,
    next: 'Aktualisieren Sie es: Diese Version wird nicht mehr gepflegt.',
  },
  'users-read-too-much': {
    says: nodes => `Das etcd auf ${nodes} lässt seine Benutzer mehr lesen, als sie dürfen`,
    next: `Aktualisieren Sie es auf ${floorsWithUsers.join(', ')} oder neuer. Sie können weiter verkaufen.`,
  },
  'much-unused': {
    says: (nodes, value) => `Nur ${share(value)} der Datenbank von ${nodes} sind in Gebrauch`,
    next: 'Schaffen Sie Platz, wenn niemand verkauft.',
  },
}

export const findingSentence: Catalogue['findingSentence'] = ({ is, value = 0 }, names) =>
  findingText[is].says(listOf(names), value, names.length === 1)
