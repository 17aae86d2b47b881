import { Link } from '@tanstack/react-router'
import { type ComponentProps, useRef, useState } from 'react'
import ReactMarkdown from 'react-markdown'
import remarkGfm from 'remark-gfm'
import './markdown.css'

function CodeBlock({ children }: ComponentProps<'pre'>) {
  const block = useRef<HTMLPreElement>(null)
  const [label, setLabel] = useState('Copy')
  const copy = () =>
    navigator.clipboard.writeText(block.current?.textContent ?? '').then(
      () => setLabel('Copied'),
      () => setLabel('Copy failed'),
    )
  return (
    <div className="chat-code">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
      <pre ref={block} tabIndex={0}>
        {children}
      </pre>
      {'clipboard' in navigator && (
        <button type="button" onClick={() => void copy()}>
          {label}
        </button>
      )}
    </div>
  )
}

// Loading an image would leak data to its host, so only the alt text is shown.
const ImagePlaceholder = ({ alt = '' }: ComponentProps<'img'>) => <em>[image{alt && `: ${alt}`}]</em>

const MarkdownLink = ({ href = '', children }: ComponentProps<'a'>) => {
  // The server renders /docs and /api itself, so the router cannot open them.
  const isAppRoute = /^\/(?![/\\]|(?:docs|api)\b)/.test(href)
  return isAppRoute ? (
    <Link to={href} href={href}>
      {children}
    </Link>
  ) : (
    <a href={href} title={href} target="_blank" rel="noreferrer noopener nofollow">
      {children}
    </a>
  )
}

const Table = ({ children }: ComponentProps<'table'>) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
  <div className="chat-table" tabIndex={0}>
    <table>{children}</table>
  </div>
)

const plugins = [remarkGfm]
const components = { pre: CodeBlock, img: ImagePlaceholder, a: MarkdownLink, table: Table }

/** Renders a model's Markdown. Raw HTML is dropped and no external resource is loaded. */
export default function Markdown({ text }: { text: string }) {
  return (
    <ReactMarkdown remarkPlugins={plugins} components={components} skipHtml>
      {text}
    </ReactMarkdown>
  )
}
