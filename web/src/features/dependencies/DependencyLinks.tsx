import { Link } from '@tanstack/react-router'
import type { DependencyItem } from '../../contract/rest.gen.ts'
import { targetHref } from '../../lib/routing/paths.ts'
import './dependencies.css'

interface Props {
  readonly cluster: string
  readonly items: readonly DependencyItem[]
}

const GROUPS: readonly (readonly [DependencyItem['type'], string])[] = [
  ['guest', 'Guests'],
  ['storage', 'Storages'],
  ['app', 'Apps'],
  ['node', 'Nodes'],
  ['ups', 'UPS'],
  ['pool', 'Pools'],
  ['disk', 'Disks'],
]

/** One row for each type of resource. */
export function DependencyLinks({ cluster, items }: Props) {
  const groups = GROUPS.map(([type, label]) => ({
    label,
    members: items.filter((item) => item.type === type),
  }))
  return (
    <dl className="dependencies">
      {groups
        .filter(({ members }) => members.length > 0)
        .map(({ label, members }) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>
              {members.map(({ name, target }) =>
                target === null ? (
                  <span key={name}>{name}</span>
                ) : (
                  <Link key={name} className="link" to={targetHref(cluster, target)}>
                    {name}
                  </Link>
                ),
              )}
            </dd>
          </div>
        ))}
    </dl>
  )
}

export const DependencyGaps = ({ sentences }: { readonly sentences: readonly string[] }) =>
  sentences.length > 0 && (
    <details>
      <summary>Not everything is known</summary>
      <p className="dim">{sentences.join(' ')}</p>
    </details>
  )
