import type { Catalogue } from '../..'
import { listOf } from '../format'

export const tillsText: Catalogue['tillsText'] = {
  title: 'Kassen',
  intro: 'Alle Kassen, die über diesen Cluster verkaufen',
  list: 'Kassen dieses Clusters',
  own: 'diese Kasse',
  running: 'läuft',
  version: (version = '0.3.0 oder älter') => `Version ${version}`,
  stopped: 'läuft nicht',
  unknown: 'unbekannt',
  shutOut: 'ausgesperrt',
  silent: 'antwortet nicht',
  waiting: 'eingeladen, noch nicht gestartet',
  invited: when => `eingeladen ${when}`,
  renewing: 'erhält ein neues Zertifikat, sobald sie läuft',
  until: day => `Zertifikat bis ${day}`,
  unreachable: (address, now) =>
    `Sie erreichte diesen Computer zuletzt unter ${address} und sucht ihn jetzt über den Namen. Verbindet sie sich nicht, geben Sie dort ${now.join(' oder ')} ein.`,
  renameTill: till => `${till} umbenennen`,
  name: 'Name',
  nameHint: 'Zum Beispiel ihr Standort',
  noName: 'Geben Sie einen Namen mit bis zu 80 Zeichen ein.',
  save: 'Speichern',
  cancel: 'Abbrechen',
  renew: till => `${till} ein neues Zertifikat geben`,
  revoke: 'Aussperren…',
  revokeTill: till => `${till} aussperren…`,
  warning: till =>
    `${till} verkauft sofort nicht mehr und braucht dann eine neue Einladung. Verkauftes bleibt verkauft. Wurde der Computer gestohlen, widerrufen Sie auch den Ticketschlüssel unter Verwaltung → Verkaufsregeln.`,
  confirm: till => `${till} aussperren`,
  keep: 'Abbrechen',
  switchOn: {
    title: 'Das Neue dieser Version einschalten?',
    why: 'Die Versionshinweise im Handbuch zählen es auf. Aktualisieren Sie zuerst alle Kassen: Danach verkauft keine Kasse mit älterer Version. Das geht auch später, unter Cluster → Kassen.',
    now: 'Einschalten',
    later: 'Später',
  },
  level: {
    title: 'Das Neue dieser Version',
    below:
      'Manches ist aus, weil eine Kasse mit älterer Version es falsch lesen würde. Schalten Sie es ein, wenn alle Kassen aktualisiert sind.',
    reached: 'Alles ist eingeschaltet.',
    above: 'Das Haus nutzt eine neuere Version. Aktualisieren Sie diese Kasse: Sie kann nicht verkaufen.',
    older: tills => `Noch mit älterer Version: ${listOf(tills)}.`,
    ask: 'Neues einschalten…',
    warning: 'Der Verkauf läuft weiter. Danach kann keine Kasse zu einer älteren Version zurück.',
    stopped: tills => `Gerade aus und vielleicht nicht aktualisiert: ${listOf(tills)}.`,
    confirm: 'Jetzt einschalten',
  },
  anotherTill: {
    title: 'Weitere Kasse auf diesem Computer',
    intro:
      'Führen Sie diesen Befehl im Ordner des Programms aus. Er öffnet eine Kasse, die verkauft, solange diese läuft.',
    folder: 'Jede Kasse hat einen eigenen Datenordner: Ersetzen Sie für eine dritte die 2 durch eine 3.',
    copy: 'Befehl kopieren',
    copied: 'Kopiert',
  },
  invite: {
    title: 'Kasse einladen',
    intro:
      'Eine Kasse auf einem anderen Computer im Netzwerk kann verschlüsselt über diese verkaufen. Sie braucht einen Code, der für eine Kasse und eine halbe Stunde gilt.',
    stays: 'Bleibt dieser Computer im Haus, am Kabel? Dann hält er eine Kopie von allem.',
    keepsData: 'Ja, der neue Computer hält eine Kopie',
    onlySells: 'Nein, er verkauft nur',
    address: 'Adresse dieses Computers',
    submit: 'Code erstellen',
    elsewhere: 'Kassen laden Sie an einem Computer ein, der die Daten hält: Öffnen Sie diese Seite dort.',
    noNetwork:
      'Dieser Computer hat kein Netzwerk. Verbinden Sie ihn zuerst mit dem Netzwerk der anderen Kassen.',
    code: 'Code',
    how: 'Geben Sie ihn am anderen Computer ein: auf der ersten Seite oder unter Cluster → Zugang.',
    left: time => `Noch ${time} gültig`,
    copy: 'Code kopieren',
    copied: 'Kopiert',
    withdraw: 'Code widerrufen',
    ended: {
      joined: { title: 'Eine Kasse ist beigetreten.', next: 'Nach ihrem Neustart kann sie verkaufen.' },
      over: {
        title: 'Der letzte Code ist abgelaufen.',
        next: 'Niemand hat ihn genutzt. Erstellen Sie einen neuen.',
      },
      guessed: {
        title: 'Der letzte Code wurde nach fünf Fehlversuchen widerrufen.',
        next: 'Erstellen Sie einen neuen, und klären Sie, wer es versucht hat.',
      },
    },
  },
}
