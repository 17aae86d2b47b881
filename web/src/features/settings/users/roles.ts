import type { Role } from '../../../contract/rest.gen.ts'

export const roleOptions: readonly { readonly role: Role; readonly words: string }[] = [
  { role: 'device', words: 'A microphone in a room: speaks with the assistant, and sees nothing.' },
  { role: 'viewer', words: 'May look at everything and change nothing.' },
  { role: 'operator', words: 'May also act: start, stop and look after guests.' },
  { role: 'admin', words: 'May also change settings, accounts and clusters.' },
]
