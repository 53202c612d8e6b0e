import { z } from 'zod'

// The content security policy forbids `eval`. Import this file first: a schema reads the setting when it is created.
z.config({ jitless: true })
