import { Link } from '@tanstack/react-router'
import { Page } from '../../components/layout/Page.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { CreateButtons } from '../actions/buttons/CreateButtons.tsx'
import { DeletedGuestsLink } from '../backups/deleted/DeletedGuestsLink.tsx'
import { GuestTable } from './GuestTable.tsx'

export default function GuestsPage({ cluster }: PageProps) {
  return (
    <Page
      title="Guests"
      actions={
        <>
          <Link className="btn btn-bare" to="/lab">
            Lab record
          </Link>
          <DeletedGuestsLink cluster={cluster} />
          <CreateButtons cluster={cluster} />
        </>
      }
    >
      <GuestTable key={cluster} cluster={cluster} />
    </Page>
  )
}
