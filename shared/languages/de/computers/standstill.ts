import type { Catalogue } from '../..'
import { isOne, listOf } from '../format'

export const standstillText: Catalogue['standstillText'] = {
  stopped: 'Der Verkauf steht.',
  starting: 'Die Computer suchen einander. Der Verkauf beginnt dann von selbst.',
  switchOn: names => `Schalten Sie ${listOf(names)} ein. Der Verkauf beginnt dann von selbst.`,
  switchOnSome: (names, needed) =>
    `Schalten Sie ${names.join(' oder ')} ein. ${isOne(needed) ? 'Einer genügt' : `${needed} genügen`}.`,
  ifOn: 'Läuft der Computer schon, prüfen Sie sein Netzwerkkabel, und öffnen Sie dort das Programm.',
  onlyCopy: 'Die Daten liegen nur dort.',
  asking: (names, since) =>
    `${listOf(names)} ${isOne(names.length) ? 'antwortet' : 'antworten'} nicht. Hat dort jemand${since ? ` seit ${since}` : ''} ohne diesen Computer weitergemacht?`,
  askingWhy: 'Warten Sie im Zweifel: Eine falsche Antwort verkauft Plätze doppelt.',
  wait: names => `Auf ${listOf(names)} warten`,
  askAgain: 'Neu antworten',
  sellHere: 'Nein: hier verkaufen',
  damaged: names => `Die Daten auf ${listOf(names)} sind verloren oder beschädigt.`,
  damagedNext: 'Die Leitung muss übernehmen oder eine Sicherung einspielen.',
  takingOver: 'Dieser Computer wird zum Hauptcomputer. Lassen Sie ihn eingeschaltet.',
  'shut-out': 'Ein Admin hat diesen Computer ausgesperrt.',
  clone: 'Die Festplatte dieses Computers ist die Kopie eines anderen.',
  needsCode: 'Er braucht einen neuen Code, den ein Admin an einem anderen Computer erstellt.',
  enterCode: 'Code eingeben…',
  broken: names => `${listOf(names)} ${isOne(names.length) ? 'ist' : 'sind'} defekt oder weg…`,
  stuck: 'Ein Computer ist defekt oder weg…',
  title: 'Den Verkauf wieder aufnehmen',
  back: 'Zurück',
  unlock: {
    title: 'Die Leitung entscheidet',
    about: 'Übernahme, Sicherung und neuer Code brauchen ein Passwort der Leitung oder eines Admins.',
    submit: 'Möglichkeiten zeigen',
  },
  takeOver: {
    title: 'Übernehmen',
    look: names =>
      `Sehen Sie nach. ${isOne(names.length) ? 'Ist' : 'Sind'} ${listOf(names)} ausgeschaltet und vom Netzwerk getrennt?`,
    twice: names =>
      `${isOne(names.length) ? 'Läuft der' : 'Laufen die'} Computer noch, werden Plätze doppelt verkauft.`,
    has: until => `Dieser Computer hat alles bis ${until ?? 'zum letzten Kontakt'}.`,
    missing: names =>
      `Was danach nur dort verkauft wurde, fehlt, bis ${listOf(names)} zurück ${isOne(names.length) ? 'ist' : 'sind'}.`,
    go: names => `${listOf(names)} ${isOne(names.length) ? 'ist' : 'sind'} aus: hier weitermachen`,
    goOn: 'Hier weitermachen',
    there: name =>
      `Übernehmen Sie an ${name}: Dort liegen die neuesten Daten. Diese Kasse folgt dann von selbst.`,
    nobody:
      'Kein laufender Computer hat eine Kopie der Daten. Schalten Sie einen mit Kopie ein, oder spielen Sie eine Sicherung ein.',
  },
  restore: {
    title: 'Sicherung einspielen',
    about:
      'Falls kein Computer die Daten mehr hat. Dieser wird zum Hauptcomputer. Lassen Sie den alten ausgeschaltet, sonst werden Plätze doppelt verkauft.',
    go: 'Sicherung wählen…',
  },
  addressHint:
    'Jener Computer zeigt sie auf dieser Seite. Cluster → Zustand zeigt sie, wenn Sie ihn auswählen.',
  ownAddress: address => `Die Adresse dieses Computers ist ${address}.`,
  found: 'Dieser Computer antwortet.',
}
