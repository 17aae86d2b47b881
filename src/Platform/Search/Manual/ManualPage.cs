namespace Jarvis.Platform.Search;

/// <summary>A page of the manual.</summary>
/// <param name="Id">The file's path below <c>docs</c> without the extension, with two hyphens for each slash.</param>
/// <param name="Title">The first heading.</param>
/// <param name="Markdown">The content without comments. Links to other pages are paths of the web UI.</param>
/// <param name="IsIndexed">Whether the search finds the page.</param>
/// <param name="Sections">The introduction, followed by one section per heading.</param>
internal sealed record ManualPage(
    string Id,
    string Title,
    string Markdown,
    bool IsIndexed,
    IReadOnlyList<ManualSection> Sections
);

/// <summary>The text between two headings.</summary>
/// <param name="Heading">The heading above the text.</param>
/// <param name="Anchor">The fragment of the section's link. Empty for the introduction.</param>
/// <param name="Text">The whole text, in Markdown.</param>
/// <param name="Passage">The opening blocks of the text, short enough for an answer in the chat.</param>
/// <param name="Examples">The questions that the section answers.</param>
internal sealed record ManualSection(
    string Heading,
    string Anchor,
    string Text,
    string Passage,
    IReadOnlyList<string> Examples
);
