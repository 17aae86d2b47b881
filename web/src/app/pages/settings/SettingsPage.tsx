import { Suspense } from 'react'
import { Page } from '../../../components/layout/Page.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { ErrorBoundary } from '../../../components/status/ErrorBoundary.tsx'
import { Loading } from '../../../components/status/Notice.tsx'
import { hasRole, useIsScopedUser, useSessionStore } from '../../../features/auth/store.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { SettingsNavigation } from './SettingsNavigation.tsx'
import { groupSections } from './sectionGroups.ts'
import type { SettingsSection } from './sections.ts'
import { sections } from './sections.ts'
import '../../../components/settings.css'
import './settings-page.css'

export default function SettingsPage({ params }: PageProps) {
  const role = useSessionStore((session) => session.role)
  const isScoped = useIsScopedUser()
  const section =
    params.section === undefined
      ? sections.find((candidate) => hasRole(role, candidate.role))
      : sections.find((candidate) => candidate.id === params.section)
  return (
    <Page
      title={section?.title ?? 'Settings'}
      documentTitle={section && `${section.title} · Settings`}
      breadcrumb={section && [{ label: 'Settings', to: '/settings' }]}
    >
      <div className="settings">
        <SettingsNavigation
          groups={groupSections(sections, role, isScoped)}
          currentPath={section ? `/settings/${section.id}` : null}
        />
        <div className="settings-section">
          {section ? (
            <SectionContent section={section} allowed={hasRole(role, section.role)} />
          ) : (
            <EmptyState title="Section not found">
              There is no settings section “{params.section}”.
            </EmptyState>
          )}
        </div>
      </div>
    </Page>
  )
}

function SectionContent({ section, allowed }: { section: SettingsSection; allowed: boolean }) {
  if (!allowed) {
    return <EmptyState title="Access denied">This section requires the {section.role} role.</EmptyState>
  }
  return (
    <ErrorBoundary key={section.id} name={section.title}>
      <Suspense fallback={<Loading subject={section.title} />}>
        <section.view />
      </Suspense>
    </ErrorBoundary>
  )
}
