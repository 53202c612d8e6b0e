import type { Catalogue } from '..'

export const accountText: Catalogue['accountText'] = {
  username: 'Benutzername',
  password: 'Passwort',
  own: { name: 'Ihr Name', usernameHint: 'Damit melden Sie sich an.', passwordHint: 'Mindestens 8 Zeichen.' },
  another: {
    name: 'Name',
    usernameHint: undefined,
    passwordHint: 'Mindestens 8 Zeichen, für die Anmeldung.',
  },
  problems: {
    nameMissing: 'Geben Sie den Namen ein.',
    usernameMissing: 'Wählen Sie einen Benutzernamen.',
    missing: 'Bitte ausfüllen.',
    tooLong: atMost => `Höchstens ${atMost} Zeichen.`,
    passwordShort: 'Mindestens 8 Zeichen.',
    passwordLong: 'Höchstens 200 Zeichen.',
  },
}

export const ownPasswordText: Catalogue['ownPasswordText'] = {
  present: 'Ihr aktuelles Passwort',
  missing: 'Geben Sie das Passwort ein, mit dem Sie sich anmelden.',
  ofDemo: password => `In der Demonstration lautet es „${password}“, sofern Sie es nicht geändert haben.`,
}

export const pinText: Catalogue['pinText'] = {
  pin: 'PIN',
  pinHint: 'Vier bis acht Ziffern. Fünf Fehlversuche sperren sie; eine neue PIN hebt das auf.',
  wrong: 'Geben Sie vier bis acht Ziffern ein.',
}

export const pathText: Catalogue['pathText'] = {
  browse: 'Durchsuchen…',
  example: path => `Zum Beispiel ${path}`,
}
