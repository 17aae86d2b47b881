using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>The objects that a setting can refer to, other than guests.</summary>
public enum ReferenceKind
{
    Channel,
    Cluster,
    Ups,
    BackupServer,
    Model,
    Pool,
    Storage,
    User,
}

/// <summary>An object that a setting refers to.</summary>
/// <param name="Kind">The kind of the object.</param>
/// <param name="Id">The key of a cluster or UPS, and otherwise the name.</param>
internal sealed record ReferenceTarget(ReferenceKind Kind, string Id)
{
    private const int MaxIdLength = 100;

    /// <summary>The keys of the clusters that a pool or storage can be in. Empty for any cluster.</summary>
    public IReadOnlyList<string> Clusters { get; init; } = [];

    /// <summary>Returns the targets of one kind. A null or empty ID refers to nothing.</summary>
    public static IEnumerable<ReferenceTarget> From(
        ReferenceKind kind,
        IEnumerable<string?>? ids,
        params IEnumerable<string?> clusters
    ) =>
        (ids ?? [])
            .OfType<string>()
            .Where(id => id.Length > 0)
            .Select(id => new ReferenceTarget(kind, id) { Clusters = [.. clusters.OfType<string>()] });

    /// <summary>An invalid scope has no targets, because its own error is more precise.</summary>
    public static IEnumerable<ReferenceTarget> From(AccessScope? scope) =>
        scope is null || scope.Validate() is not null
            ? []
            :
            [
                .. From(ReferenceKind.Cluster, scope.Clusters),
                .. From(ReferenceKind.Pool, scope.Pools, scope.Clusters),
            ];

    public bool IsSame(ReferenceTarget other) =>
        Kind == other.Kind
        && Id.Equals(
            other.Id,
            Kind is ReferenceKind.Channel or ReferenceKind.BackupServer or ReferenceKind.Model
                ? StringComparison.OrdinalIgnoreCase
                : StringComparison.Ordinal
        );

    /// <summary>Returns text such as <c>pool 'media'</c>.</summary>
    public string Describe()
    {
        var kind = Kind switch
        {
            ReferenceKind.Ups => "UPS",
            ReferenceKind.BackupServer => "backup server",
            _ => Kind.ToString().ToLowerInvariant(),
        };
        return $"{kind} '{PlainText.Shown(Id, MaxIdLength)}'";
    }
}

/// <summary>A stored setting that refers to an object.</summary>
/// <param name="Target">The object.</param>
/// <param name="Setting">Names the setting for administrators, such as "Routing rule Night".</param>
/// <param name="Effect">A sentence about what the removal of the object does to the setting.</param>
internal sealed record Reference(ReferenceTarget Target, string Setting, string Effect)
{
    /// <summary>Names the setting for viewers and models, which must not learn the names of accounts or keys.</summary>
    public string PublicSetting { get; init; } = Setting;
}
