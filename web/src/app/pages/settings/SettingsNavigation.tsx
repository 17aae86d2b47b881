import { Link } from '@tanstack/react-router'
import { ChevronDown, ExternalLink } from 'lucide-react'
import { useState } from 'react'
import type { SettingsGroup } from './sectionGroups.ts'

interface Props {
  readonly groups: readonly SettingsGroup[]
  readonly currentPath: string | null
}

/** The section list. On a narrow screen it collapses behind a button. */
export function SettingsNavigation({ groups, currentPath }: Props) {
  const [expanded, setExpanded] = useState(false)
  return (
    <nav className="settings-nav" aria-label="Settings" data-expanded={expanded}>
      <button
        type="button"
        className="btn settings-nav-toggle"
        aria-expanded={expanded}
        onClick={() => setExpanded(!expanded)}
      >
        All settings <ChevronDown size={14} />
      </button>
      {groups.map((group) => (
        <div key={group.title} className="settings-nav-group">
          <p>{group.title}</p>
          <ul aria-label={`${group.title} settings`}>
            {group.links.map(({ title, path, external }) => (
              <li key={path}>
                {external ? (
                  <a href={path} target="_blank" rel="noreferrer">
                    {title} <ExternalLink size={12} />
                  </a>
                ) : (
                  <Link
                    to={path}
                    aria-current={path === currentPath ? 'page' : undefined}
                    onClick={() => setExpanded(false)}
                  >
                    {title}
                  </Link>
                )}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </nav>
  )
}
