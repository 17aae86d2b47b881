import { Link } from '@tanstack/react-router'
import { ExternalLink } from 'lucide-react'
import { Badge } from '../../components/status/Badge.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { AppItem } from '../../contract/rest.gen.ts'
import type { QueryParams } from '../../hooks/useQueryParams.ts'
import { capitalize } from '../../lib/format.ts'
import { AppIcon } from './AppIcon.tsx'
import { formatUpdate, getAppStatus, hasUpdate } from './appDisplay.ts'

interface Props {
  readonly app: AppItem
}

/** Opens the app's details. */
export const AppName = ({ app, note }: Props & { readonly note: string }) => (
  <Link
    className="app-name"
    to="."
    search={(current: QueryParams) => ({ ...current, app: app.id })}
    replace
    resetScroll={false}
  >
    <AppIcon app={app} />
    <span>
      <bdi>{app.title}</bdi> {note && <small className="dim">{note}</small>}
    </span>
  </Link>
)

export const AppStatus = ({ app }: Props) => (
  <span className="app-status" title={app.detail ?? undefined}>
    <StatusIcon {...statusAppearance(getAppStatus(app))} />
    {capitalize(getAppStatus(app))}
  </span>
)

export function AppHealth({ app: { health, state, kind } }: Props) {
  if (health === 'healthy' || health === 'unhealthy') {
    return <Badge tone={health === 'healthy' ? 'ok' : 'bad'}>{capitalize(health)}</Badge>
  }
  if (health !== 'none') {
    return <span className="dim">{capitalize(health)}</span>
  }
  // Only a running container reports whether it has a health check.
  const lacksCheck = state === 'running' && (kind === 'docker' || kind === 'podman')
  return (
    <span className="dim" title={lacksCheck ? 'The container has no health check of its own.' : undefined}>
      {lacksCheck ? 'No check' : '—'}
    </span>
  )
}

export function AppUpdate({ app }: Props) {
  const title = app.updateNote ?? undefined
  if (hasUpdate(app)) {
    return (
      <Badge tone="info" title={title}>
        {formatUpdate(app)}
      </Badge>
    )
  }
  return (
    <span className={app.update === 'upToDate' ? undefined : 'dim'} title={title}>
      {formatUpdate(app)}
    </span>
  )
}

export const OpenAppLink = ({ app, iconOnly }: Props & { readonly iconOnly: boolean }) =>
  app.url && (
    <a
      className={iconOnly ? 'btn btn-bare btn-icon' : 'btn'}
      href={app.url}
      target="_blank"
      rel="noopener noreferrer"
      title={app.url}
      aria-label={iconOnly ? `Open ${app.title}` : undefined}
    >
      <ExternalLink size={14} />
      {!iconOnly && 'Open app'}
    </a>
  )
