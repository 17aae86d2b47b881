using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>
/// The part of the infrastructure that a user or API key can access. A guest is in scope if it matches an entry of
/// every list that is not empty. A scope without any entry contains nothing; unrestricted access is a null scope.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AccessScope
{
    [Limit("Entries in each list of a scope")]
    public const int MaxEntries = 100;
    public const int MaxEntryLength = 128;

    /// <summary>The scope that contains nothing.</summary>
    public static AccessScope Nothing { get; } = new();

    /// <summary>Cluster keys.</summary>
    public IReadOnlyList<string> Clusters
    {
        get => field ?? [];
        init;
    }

    /// <summary>Node names.</summary>
    public IReadOnlyList<string> Nodes
    {
        get => field ?? [];
        init;
    }

    /// <summary>Pool IDs. A pool includes the pools nested in it.</summary>
    public IReadOnlyList<string> Pools
    {
        get => field ?? [];
        init;
    }

    /// <summary>Guest tags.</summary>
    public IReadOnlyList<string> Tags
    {
        get => field ?? [];
        init;
    }

    /// <summary>Reads a stored scope. Unreadable text yields <see cref="Nothing"/>, never full access.</summary>
    [return: NotNullIfNotNull(nameof(json))]
    public static AccessScope? FromJson(string? json)
    {
        try
        {
            return json is null ? null : JsonSerializer.Deserialize(json, SafetyJson.Default.AccessScope) ?? Nothing;
        }
        catch (JsonException)
        {
            return Nothing;
        }
    }

    /// <summary>Returns a scope that contains nothing outside either scope. Null means unrestricted.</summary>
    public static AccessScope? Intersect(AccessScope? first, AccessScope? second)
    {
        if (first is null || second is null)
        {
            return first ?? second;
        }

        if (
            first.IsEmpty()
            || second.IsEmpty()
            || Intersect(first.Clusters, second.Clusters, IsSame) is not { } clusters
            || Intersect(first.Nodes, second.Nodes, IsSame) is not { } nodes
            || Intersect(first.Pools, second.Pools, IsInPool) is not { } pools
            || Intersect(first.Tags, second.Tags, IsSame) is not { } tags
        )
        {
            return Nothing;
        }

        return new()
        {
            Clusters = clusters,
            Nodes = nodes,
            Pools = pools,
            Tags = tags,
        };
    }

    public string ToJson() => JsonSerializer.Serialize(this, SafetyJson.Default.AccessScope);

    /// <summary>Returns the reason why this scope cannot be saved, or null.</summary>
    public string? Validate()
    {
        if (IsEmpty())
        {
            return "A scope must list at least one cluster, node, pool or tag. Use null for unrestricted access.";
        }

        foreach (var (name, entries) in GetLists())
        {
            if (entries.Count > MaxEntries)
            {
                return $"A scope can list at most {MaxEntries} {name}.";
            }

            if (!entries.All(IsValidEntry))
            {
                return $"Each entry in scope.{name} must be 1 to {MaxEntryLength} letters, digits or . _ - + /";
            }
        }

        return null;
    }

    /// <summary>Whether any part of the cluster can be in scope.</summary>
    public bool IncludesCluster(string cluster) => !IsEmpty() && Matches(Clusters, cluster, IsSame);

    /// <summary>Whether the node is visible. This does not imply access to its guests or control over it.</summary>
    public bool IncludesNode(string cluster, string? node) => IncludesCluster(cluster) && Matches(Nodes, node, IsSame);

    public bool IncludesGuest(string cluster, string? node, string? pool, IReadOnlyList<string> tags) =>
        IncludesNode(cluster, node)
        && Matches(Pools, pool, IsInPool)
        && (Tags.Count == 0 || tags.Any(tag => Matches(Tags, tag, IsSame)));

    /// <summary>Whether the scope lists only clusters, and so contains everything in them.</summary>
    public bool HasWholeClusters() => Clusters.Count > 0 && Nodes.Count + Pools.Count + Tags.Count == 0;

    /// <summary>Whether everything in the other scope is also in this one. Null means unrestricted.</summary>
    public bool Contains(AccessScope? other) =>
        other is not null
        && !IsEmpty()
        && Contains(Clusters, other.Clusters, IsSame)
        && Contains(Nodes, other.Nodes, IsSame)
        && Contains(Pools, other.Pools, IsInPool)
        && Contains(Tags, other.Tags, IsSame);

    public bool Equals(AccessScope? other) =>
        other is not null
        && GetLists().Zip(other.GetLists()).All(pair => pair.First.Entries.SequenceEqual(pair.Second.Entries));

    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);

    /// <summary>Returns text such as <c>pools: media, lab; tags: dev</c>.</summary>
    public override string ToString() =>
        IsEmpty()
            ? "nothing"
            : string.Join(
                "; ",
                GetLists()
                    .Where(list => list.Entries.Count > 0)
                    .Select(list => $"{list.Name}: {string.Join(", ", list.Entries)}")
            );

    private bool IsEmpty() => Clusters.Count + Nodes.Count + Pools.Count + Tags.Count == 0;

    private (string Name, IReadOnlyList<string> Entries)[] GetLists() =>
        [("clusters", Clusters), ("nodes", Nodes), ("pools", Pools), ("tags", Tags)];

    private static bool IsValidEntry(string? entry) =>
        entry is { Length: > 0 and <= MaxEntryLength }
        && entry.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' or '+' or '/');

    private static bool IsSame(string value, string entry) => value == entry;

    private static bool IsInPool(string pool, string entry) =>
        pool == entry || pool.StartsWith(entry + "/", StringComparison.Ordinal);

    private static bool Matches(IReadOnlyList<string> entries, string? value, Func<string, string, bool> matches) =>
        entries.Count == 0 || (value is not null && entries.Any(entry => matches(value, entry)));

    private static bool Contains(
        IReadOnlyList<string> outer,
        IReadOnlyList<string> inner,
        Func<string, string, bool> matches
    ) => outer.Count == 0 || (inner.Count > 0 && inner.All(entry => Matches(outer, entry, matches)));

    // Returns null if the lists exclude each other, because an empty list would mean no limit.
    private static List<string>? Intersect(
        IReadOnlyList<string> first,
        IReadOnlyList<string> second,
        Func<string, string, bool> matches
    )
    {
        var common = first
            .Where(entry => Matches(second, entry, matches))
            .Union(second.Where(entry => Matches(first, entry, matches)), StringComparer.Ordinal)
            .ToList();
        return common.Count == 0 && first.Count + second.Count > 0 ? null : common;
    }
}
