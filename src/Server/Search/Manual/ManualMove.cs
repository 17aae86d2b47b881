using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Search.Manual;

/// <summary>A row of <c>docs/moved.tsv</c>: a page or section that has another address now.</summary>
internal sealed record ManualMove(ManualAddress From, ManualAddress To);

/// <summary>A page of the manual, or one of its sections.</summary>
/// <param name="PageId">The page's ID.</param>
/// <param name="Anchor">The section's anchor. Empty for the whole page.</param>
internal sealed record ManualAddress(string PageId, string Anchor)
{
    /// <summary>The path in the web UI.</summary>
    public string Link => DashboardLinks.Manual(PageId) + (Anchor.Length == 0 ? "" : $"#{Anchor}");

    /// <summary>Parses a path below <c>docs</c>, such as <c>guide/users.md#roles</c>.</summary>
    public static ManualAddress Parse(string text)
    {
        var parts = text.Split('#', 2);
        return new(ManualParser.GetId(parts[0]), parts.Length == 2 ? parts[1] : "");
    }
}
