using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>One answer for each cluster, node or guest. <c>NotShown</c> counts the answers that did not fit.</summary>
public sealed record ApiReadResult(
    IReadOnlyList<ApiAnswer> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread,
    IReadOnlyList<string> Warnings
);

/// <summary>An answer without its secrets. <c>NotShown</c> counts the rows and fields of <c>Data</c> that did not fit.</summary>
public sealed record ApiAnswer(
    string Cluster,
    string? Node,
    [Unit(UnitKind.GuestId)] int? Vmid,
    string? Name,
    JsonElement Data,
    [Unit(UnitKind.Count)] int NotShown
);
