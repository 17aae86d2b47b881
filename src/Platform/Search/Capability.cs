using Jarvis.Safety;

namespace Jarvis.Platform.Search;

public enum CapabilityKind
{
    Tool,
    Page,
    Setting,
    Manual,
}

/// <summary>Something that Jarvis can do, show or explain.</summary>
/// <param name="Kind">The kind of the entry.</param>
/// <param name="Id">A tool's name, or the link of any other entry.</param>
/// <param name="Title">The name for users.</param>
/// <param name="Summary">A tool's description, a section's settings, or the manual's opening passage in Markdown.</param>
/// <param name="Link">The path in the web UI. For a tool, the path of its form.</param>
/// <param name="Examples">How users ask for it.</param>
internal sealed record Capability(
    CapabilityKind Kind,
    string Id,
    string Title,
    string Summary,
    string? Link,
    IReadOnlyList<string> Examples
)
{
    /// <summary>Other names that find the entry, such as those of the settings in a section.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];

    /// <summary>The heading of a section of the manual. Null for a page's introduction and for other entries.</summary>
    public string? Heading { get; init; }

    /// <summary>Further text, whose words count less than those of the title, the examples and the aliases.</summary>
    public string Text { get; init; } = "";

    public Role MinRole { get; init; }

    public ScopeAccess Scope { get; init; } = ScopeAccess.AnyScope;

    /// <summary>The integration without which the entry is of no use.</summary>
    public Integration? Requires { get; init; }

    /// <summary>Whether the entry is a tool that answers a question, and neither changes nor sends anything.</summary>
    public bool IsRead { get; init; }

    /// <summary>Whether the entry is a tool that is always refused.</summary>
    public bool IsForbidden { get; init; }
}

/// <summary>A search result.</summary>
/// <param name="Capability">The entry that was found.</param>
/// <param name="Score">From 0 to 1. An example that is typed exactly scores about 0.9.</param>
internal sealed record CapabilityMatch(Capability Capability, double Score)
{
    private const double MinRelevantScore = 0.35;

    /// <summary>
    /// Whether this is the best match, scores high and is clearly ahead of the alternatives. That is enough to run a
    /// read or to offer a change, and never enough to make a change: similarity does not understand "don't" or "if".
    /// </summary>
    public bool IsConfident { get; init; }

    /// <summary>Whether the match is worth showing as a choice. Off-topic messages rarely have such a match.</summary>
    public bool IsRelevant => Score >= MinRelevantScore;
}
