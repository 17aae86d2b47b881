import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import type { Tier } from '../../contract/hubs.gen.ts'

export const tierMeanings: Readonly<Record<Tier, string>> = {
  green: 'Read-only',
  yellow: 'Runs immediately',
  red: 'Needs confirmation',
  orange: 'Needs passphrase',
  black: 'Blocked',
}

const tones: Readonly<Record<Tier, BadgeTone>> = {
  green: 'ok',
  yellow: 'info',
  red: 'warn',
  orange: 'bad',
  black: 'neutral',
}

interface Props {
  readonly tier: Tier
  /** False for a call that the gate does not ask the passphrase for, such as one in the demo. */
  readonly needsPassphrase?: boolean
}

export function TierBadge({ tier, needsPassphrase = true }: Props) {
  const shownTier = tier === 'orange' && !needsPassphrase ? 'red' : tier
  return (
    <Badge tone={tones[shownTier]} title={`Safety tier ${tier.toUpperCase()}`}>
      {tierMeanings[shownTier]}
    </Badge>
  )
}
