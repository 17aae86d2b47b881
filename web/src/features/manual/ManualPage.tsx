import { useQuery } from '@tanstack/react-query'
import { useLocation } from '@tanstack/react-router'
import { useEffect, useRef } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { api } from '../../lib/api/request.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import Markdown from '../chat/messages/Markdown.tsx'
import './manual.css'

/** The table of contents is a page of the manual. */
const CONTENTS_ID = 'README'
const breadcrumb = [{ label: 'Manual', to: '/manual' }]

/** The fragment that links to a heading, as on GitHub. */
const getAnchor = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\w\- ]/g, '')
    .replaceAll(' ', '-')

export default function ManualPage({ params }: PageProps) {
  const id = params.page ?? CONTENTS_ID
  const query = useQuery({
    queryKey: ['manual', '', id],
    queryFn: () => api.get('/api/manual/{page}', { path: { page: id } }),
  })
  const { hash } = useLocation()
  return (
    <Page title={query.data?.title ?? 'Manual'} breadcrumb={id === CONTENTS_ID ? [] : breadcrumb}>
      <QueryBoundary subject="the manual" query={query} lines={8}>
        {({ markdown }) => <ArticleText key={id} markdown={markdown} hash={hash} />}
      </QueryBoundary>
    </Page>
  )
}

function ArticleText({ markdown, hash }: { readonly markdown: string; readonly hash: string }) {
  const article = useRef<HTMLElement>(null)
  useEffect(() => {
    const headings = [...(article.current?.querySelectorAll('h2, h3, h4') ?? [])]
    headings.find(({ textContent }) => getAnchor(textContent) === hash)?.scrollIntoView()
  }, [hash])
  return (
    <article ref={article} className="chat-text manual-article">
      {/* The page's header shows the title. */}
      <Markdown text={markdown.replace(/^# .*/, '')} />
    </article>
  )
}
