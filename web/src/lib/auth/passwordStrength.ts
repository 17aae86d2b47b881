export const MIN_PASSWORD_LENGTH = 8
export const MAX_PASSWORD_LENGTH = 1_024

export interface PasswordStrength {
  /** From 0 (rejected) to 4 (strong). */
  readonly score: 0 | 1 | 2 | 3 | 4
  readonly label: string
}

const LABELS = ['Too short', 'Easy to guess', 'Weak', 'Good', 'Strong'] as const
const COMMON_PATTERNS =
  /password|passwort|qwert|asdf|letmein|welcome|admin|proxmox|jarvis|12345|abcde|iloveyou/i
const CHARACTER_CLASSES = [/[a-z]/, /[A-Z]/, /\d/, /[^a-zA-Z\d]/]
/** Indexed by the number of character classes in use. */
const BITS_PER_CHARACTER = [0, 4, 4.6, 5.2, 5.7]

function getScore(password: string, user: string): PasswordStrength['score'] {
  if (password.length < MIN_PASSWORD_LENGTH) {
    return 0
  }
  const classCount = CHARACTER_CLASSES.filter((pattern) => pattern.test(password)).length
  const effectiveLength = Math.min(password.length, new Set(password).size * 1.5)
  const containsUser = user.length > 2 && password.toLowerCase().includes(user.toLowerCase())
  const penalty = containsUser || COMMON_PATTERNS.test(password) ? 0.5 : 1
  const bits = effectiveLength * (BITS_PER_CHARACTER[classCount] ?? 0) * penalty
  if (bits < 34) {
    return 1
  }
  if (bits < 52) {
    return 2
  }
  return bits < 72 ? 3 : 4
}

/** Estimates a password's strength from its length and variety. The result is only a hint. */
export function getPasswordStrength(password: string, user = ''): PasswordStrength {
  const score = getScore(password, user)
  return { score, label: LABELS[score] }
}
