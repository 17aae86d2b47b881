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

export function TierBadge({ tier }: { readonly tier: Tier }) {
  return (
    <Badge tone={tones[tier]} title={`Safety tier ${tier.toUpperCase()}`}>
      {tierMeanings[tier]}
    </Badge>
  )
}
