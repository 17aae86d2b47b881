export const MIN_PASSWORD_LENGTH = 8
export const MAX_PASSWORD_LENGTH = 1_024

export interface PasswordStrength {
  /** 0 is not legal, 4 is strong. */
  readonly score: 0 | 1 | 2 | 3 | 4
  readonly label: string
}

const words = ['too short', 'easy to guess', 'weak', 'good', 'strong'] as const
const common = /password|passwort|qwert|asdf|letmein|welcome|admin|proxmox|jarvis|12345|abcde|iloveyou/i

/** A hint, not a gate: how many guesses the password's length and variety would cost. */
export function getPasswordStrength(password: string, user = ''): PasswordStrength {
  const of = (score: PasswordStrength['score']) => ({ score, words: words[score] })
  if (password.length < MIN_PASSWORD_LENGTH) {
    return of(0)
  }
  const classes = [/[a-z]/, /[A-Z]/, /\d/, /[^a-zA-Z\d]/].filter((kind) => kind.test(password)).length
  const distinct = new Set(password).size
  const named = user.length > 2 && password.toLowerCase().includes(user.toLowerCase())
  const bits = Math.min(password.length, distinct * 1.5) * ([0, 4, 4.6, 5.2, 5.7][classes] ?? 0)
  const worth = bits * (named || common.test(password) ? 0.5 : 1)
  if (worth < 34) {
    return of(1)
  }
  if (worth < 52) {
    return of(2)
  }
  return of(worth < 72 ? 3 : 4)
}
