import { formatDate, formatTimestamp } from '../format.ts'

interface TokenDates {
  readonly usedAt: string | null
  readonly expiresAt: string | null
}

function formatExpiry(expiresAt: string | null, now: number): string {
  if (expiresAt === null) {
    return 'Never expires'
  }
  return `${Date.parse(expiresAt) > now ? 'Expires' : 'Expired'} ${formatDate(expiresAt)}`
}

/** The last use and the expiry of an API key or a wall display token. */
export function formatTokenLifetime({ usedAt, expiresAt }: TokenDates, now: number): string {
  const lastUse = usedAt === null ? 'Never used' : `Last used ${formatTimestamp(usedAt)}`
  return `${lastUse} · ${formatExpiry(expiresAt, now)}`
}
