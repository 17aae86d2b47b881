using System.Collections.Frozen;
using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Describes a kind of recommendation. The rows are in <c>recommendation-kinds.tsv</c>.</summary>
/// <param name="Kind">The stored identifier.</param>
/// <param name="Topic">The area, such as Backups.</param>
/// <param name="Rank">The priority, from 1 (highest) to 9 (lowest).</param>
/// <param name="Title">The problem in a few words.</param>
/// <param name="Impact">Why the problem matters.</param>
/// <param name="Fix">How to fix it.</param>
internal sealed record RecommendationKind(string Kind, string Topic, int Rank, string Title, string Impact, string Fix)
{
    public static FrozenDictionary<string, RecommendationKind> All { get; } = Load();

    /// <summary>The symptoms that the diagnosis may explain with such a recommendation.</summary>
    public IReadOnlyList<string> Symptoms { get; private init; } = [];

    /// <summary>Kinds with one remedy have the same group, and are shown together.</summary>
    public string Group { get; private init; } = Kind;

    /// <summary>The row's position in the file. The checks run in this order.</summary>
    public int Position { get; private init; }

    private static FrozenDictionary<string, RecommendationKind> Load() =>
        EmbeddedText
            .ReadTable(typeof(RecommendationKind), "recommendation-kinds.tsv")
            .Select(row => new RecommendationKind(
                row[0],
                row[1],
                int.Parse(row[2], CultureInfo.InvariantCulture),
                row[3],
                row[4],
                row[5]
            )
            {
                Symptoms = row.Length > 6 ? row[6].Split(' ', StringSplitOptions.RemoveEmptyEntries) : [],
                Group = row.ElementAtOrDefault(7) ?? row[0],
            })
            .Select((kind, position) => kind with { Position = position })
            .ToFrozenDictionary(kind => kind.Kind, StringComparer.Ordinal);
}
