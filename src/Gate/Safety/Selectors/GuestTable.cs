using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The result of a read with a selector.</summary>
/// <param name="Items">
/// The tool's results, each row with <c>cluster</c>, <c>vmid</c>, <c>guest</c> and <c>node</c>. A guest that could not be
/// read has a row with <c>error</c>, and one whose list is empty has no row.
/// </param>
/// <param name="GuestsRead">The number of guests that the rows cover.</param>
/// <param name="NotShown">The number of matching guests that the call had no time or no room for.</param>
/// <param name="Next">The selector that reads those guests, or null.</param>
/// <param name="Unread">The clusters whose guests may be missing.</param>
public sealed record GuestTable(
    IReadOnlyList<JsonObject> Items,
    int GuestsRead,
    int NotShown,
    string? Next,
    IReadOnlyList<UnreadCluster> Unread
) : IQuotingResult
{
    public static JsonElement Schema { get; } = OutputPolicy.GetResultSchema(typeof(GuestTable))!.Value;

    internal bool HasUntrustedRows { get; init; } = true;

    public bool QuotesUntrustedText() => HasUntrustedRows || Unread.Count > 0;
}
