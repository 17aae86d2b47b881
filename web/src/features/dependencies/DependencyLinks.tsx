import { Link } from '@tanstack/react-router'
import { Fragment } from 'react'
import type { DependencyItem } from '../../contract/rest.gen.ts'
import { targetHref } from '../../lib/routing/paths.ts'

interface Props {
  readonly cluster: string
  readonly items: readonly DependencyItem[]
}

const PREFIXES: Partial<Record<DependencyItem['type'], string>> = {
  storage: 'storage ',
  pool: 'pool ',
  disk: 'disk ',
  app: 'app ',
  ups: 'UPS ',
}

export const DependencyLinks = ({ cluster, items }: Props) =>
  items.map(({ type, name, target }, index) => (
    <Fragment key={`${type} ${name}`}>
      {index > 0 && ', '}
      {PREFIXES[type]}
      {target === null ? (
        name
      ) : (
        <Link className="link" to={targetHref(cluster, target)}>
          {name}
        </Link>
      )}
    </Fragment>
  ))

export const DependencyGaps = ({ sentences }: { readonly sentences: readonly string[] }) =>
  sentences.length > 0 && (
    <details>
      <summary>Not everything is known</summary>
      <p className="dim">{sentences.join(' ')}</p>
    </details>
  )
