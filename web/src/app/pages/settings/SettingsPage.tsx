import { Suspense } from 'react'
import { Page } from '../../../components/layout/Page.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { ErrorBoundary } from '../../../components/status/ErrorBoundary.tsx'
import { Loading } from '../../../components/status/Notice.tsx'
import { useIsScopedUser, useSessionStore } from '../../../features/auth/store.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { SettingsNavigation } from './SettingsNavigation.tsx'
import { getRelatedLinks, groupSections } from './sectionGroups.ts'
import { type SettingsSection, sections } from './sections.ts'
import { useScrollToSection } from './useScrollToSection.ts'
import '../../../components/settings.css'
import './settings-page.css'

const getElementId = ({ id }: SettingsSection) => `settings-${id}`

export default function SettingsPage({ params }: PageProps) {
  const role = useSessionStore((session) => session.role)
  const isScoped = useIsScopedUser()
  const pages = groupSections(role, isScoped)
  const section =
    params.section === undefined ? pages[0]?.[0] : sections.find(({ id }) => id === params.section)
  const page = pages.find((candidate) => section && candidate.includes(section))
  const first = page?.[0] ?? section
  useScrollToSection(section && section !== first ? getElementId(section) : null)
  return (
    <Page
      title={first?.title ?? 'Settings'}
      documentTitle={section && `${section.title} · Settings`}
      breadcrumb={section && [{ label: 'Settings', to: '/settings' }]}
    >
      <div className="settings">
        <SettingsNavigation pages={pages} current={page} links={getRelatedLinks(role, isScoped)} />
        <div className="settings-sections">
          {page?.map((entry) => (
            <Section key={entry.id} section={entry} showTitle={entry !== first} />
          ))}
          {section && !page && (
            <EmptyState title="Access denied">
              {isScoped
                ? 'This section covers the whole server, and your account has a scope.'
                : `This section requires the ${section.role} role.`}
            </EmptyState>
          )}
          {!section && (
            <EmptyState title="Section not found">
              There is no settings section “{params.section}”.
            </EmptyState>
          )}
        </div>
      </div>
    </Page>
  )
}

function Section({ section, showTitle }: { readonly section: SettingsSection; readonly showTitle: boolean }) {
  return (
    <div id={getElementId(section)} className="settings-section">
      {showTitle && <h2 className="settings-section-title">{section.title}</h2>}
      <ErrorBoundary name={section.title}>
        <Suspense fallback={<Loading subject={section.title} />}>
          <section.view />
        </Suspense>
      </ErrorBoundary>
    </div>
  )
}
