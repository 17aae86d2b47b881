import { Link } from '@tanstack/react-router'
import { ChevronDown, ExternalLink } from 'lucide-react'
import { useState } from 'react'
import { getSectionPath, type SettingsLink } from './sectionGroups.ts'
import type { SettingsSection } from './sections.ts'

interface Props {
  readonly pages: readonly (readonly SettingsSection[])[]
  readonly current: readonly SettingsSection[] | undefined
  readonly links: readonly SettingsLink[]
}

/** The pages, each with the names of its further sections. On a narrow screen the list collapses behind a button. */
export function SettingsNavigation({ pages, current, links }: Props) {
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
      <ul className="settings-nav-pages" aria-label="Settings pages">
        {pages.map((page) => {
          const [first, ...others] = page
          return (
            first && (
              <li key={first.id}>
                <Link
                  to={getSectionPath(first)}
                  aria-current={page === current ? 'page' : undefined}
                  onClick={() => setExpanded(false)}
                >
                  {first.title}{' '}
                  {others.length > 0 && <small>{others.map(({ title }) => title).join(' · ')}</small>}
                </Link>
              </li>
            )
          )
        })}
      </ul>
      <ul className="settings-nav-links" aria-label="Related pages">
        {links.map(({ title, path, external }) => (
          <li key={path}>
            {external ? (
              <a href={path} target="_blank" rel="noreferrer">
                {title} <ExternalLink size={12} />
              </a>
            ) : (
              <Link to={path}>{title}</Link>
            )}
          </li>
        ))}
      </ul>
    </nav>
  )
}
