import { Suspense } from 'react'
import type { PageProps } from '../../lib/pageDefinition.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { hasRole, useSessionStore } from '../auth/store.ts'
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx'
import { NotFound } from '../../components/NotFound.tsx'
import { Loading, Notice } from '../../components/Notice.tsx'
import { sections } from './sections.ts'
import './settings.css'

export default function SettingsPage({ params }: PageProps) {
  const role = useSessionStore((session) => session.role)
  const open = sections.filter((section) => hasRole(role, section.role))
  const wanted = params.section
  const section = wanted === undefined ? open[0] : open.find((each) => each.id === wanted)
  const closed = !section && sections.find((each) => each.id === wanted)
  useDocumentTitle(section?.title, 'Settings')
  return (
    <div className="settings">
      <nav className="settings-nav" aria-label="Settings">
        {open.map(({ id, title }) => (
          <a key={id} href={`/settings/${id}`} aria-current={section?.id === id ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
      <div className="settings-section">
        <h1>{section?.title ?? 'Settings'}</h1>
        {section && (
          <ErrorBoundary key={section.id} name={section.title}>
            <Suspense fallback={<Loading subject={section.title.toLowerCase()} />}>
              <section.view />
            </Suspense>
          </ErrorBoundary>
        )}
        {closed && (
          <Notice title="Not for this account" tone="warn">
            <p>
              “{closed.title}” is for accounts with the role {closed.role}.
            </p>
          </Notice>
        )}
        {!section && !closed && (
          <NotFound subject="settings" href="/settings" linkLabel="the settings">
            <p>There is no “{wanted}” among the settings.</p>
          </NotFound>
        )}
      </div>
    </div>
  )
}
