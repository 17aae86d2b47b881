const make = (name: string): HTMLElement => Document.prototype.createElement.call(document, name)

/** xterm writes style elements and attributes, which the policy of the page refuses; a sheet made by script is no such thing. */
function styleElement(): HTMLElement {
  const element = make('span')
  const sheet = new CSSStyleSheet()
  element.hidden = true
  document.adoptedStyleSheets.push(sheet)
  Object.defineProperty(element, 'textContent', { set: (css: string) => sheet.replaceSync(css) })
  element.remove = () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet)
    Element.prototype.remove.call(element)
  }
  return element
}

function spanElement(): HTMLElement {
  const element = make('span')
  element.setAttribute = (name, value) => {
    if (name === 'style') {
      element.style.cssText = value
    } else {
      Element.prototype.setAttribute.call(element, name, value)
    }
  }
  return element
}

function createElement(name: string): HTMLElement {
  if (name === 'style') {
    return styleElement()
  }
  return name === 'span' ? spanElement() : make(name)
}

/** The document as xterm is to see it. */
export const documentForXterm: Document = new Proxy(document, {
  get: (real, name) => {
    if (name === 'createElement') {
      return createElement
    }
    const value: unknown = Reflect.get(real, name, real)
    return typeof value === 'function' ? value.bind(real) : value
  },
  set: (real, name, value) => Reflect.set(real, name, value, real),
})

/** Runs what sets xterm up, which asks the real document for one of its sheets in any case. */
export function withCspSafeStyles(work: () => void): void {
  Object.defineProperty(document, 'createElement', { value: createElement, configurable: true })
  try {
    work()
  } finally {
    Reflect.deleteProperty(document, 'createElement')
  }
}

/** Where no card draws, xterm asks the real document for the spans of each line that it writes, for as long as it lives. */
export function enableCspSafeSpans(): void {
  const value = (name: string) => (name === 'span' ? spanElement() : make(name))
  Object.defineProperty(document, 'createElement', { value, configurable: true })
}
