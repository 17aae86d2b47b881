using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Like <see cref="Rows{T}"/>. If rows are omitted, <c>TotalsByStatus</c> counts all rows by status.</summary>
public sealed record CountedRows<T>(
    IReadOnlyList<T> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread,
    [Unit(UnitKind.Count)] IReadOnlyDictionary<string, int>? TotalsByStatus
);

internal static class CountedRows
{
    public static CountedRows<T> Create<T>(
        IReadOnlyList<T> all,
        IReadOnlyList<UnreadSource> unread,
        Func<T, string> getStatus,
        int maxRows = FanOutQuery.MaxRows
    )
    {
        var notShown = Math.Max(0, all.Count - maxRows);
        var totals = notShown > 0 ? all.CountBy(getStatus).ToDictionary() : null;
        return new([.. all.Take(maxRows)], notShown, unread, totals);
    }
}
