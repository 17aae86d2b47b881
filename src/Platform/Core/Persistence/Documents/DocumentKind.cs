using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Platform.Core;

/// <summary>Declares how an immutable record is stored in <see cref="Documents{T}"/>. Register it with <c>AddDocuments</c>.</summary>
/// <param name="Name">The stored name of the kind, such as <c>power-settings</c>. Only a migration can change it.</param>
/// <param name="Json">The stored format.</param>
internal sealed record DocumentKind<T>(string Name, JsonTypeInfo<T> Json)
    where T : class
{
    /// <summary>Returns the ID, which is case-sensitive. Without it, the kind has one document, whose ID is empty.</summary>
    public Func<T, string>? Id { get; init; }

    /// <summary>Returns the value for an ID that has no document.</summary>
    public Func<string, T>? Default { get; init; }

    /// <summary>Checks a user's edit. Never applies to stored data, or to what Jarvis itself saves.</summary>
    public Func<T, ApiError?>? Validate { get; init; }

    /// <summary>Whether users edit it in a form. Earlier versions are then kept, so that a stale form can be merged.</summary>
    public bool IsEditable { get; init; }

    /// <summary>
    /// The JSON paths of the fields that grant something only in combination, such as a consent and its recipient. A merge
    /// takes all of them from one side, or is refused.
    /// </summary>
    public IReadOnlyList<string> LinkedFields { get; init; } = [];

    /// <summary>False for large or numerous documents, and for those that a command writes while the server runs.</summary>
    public bool IsCached { get; init; } = true;

    public DocumentRetention<T>? Retention { get; init; }

    /// <summary>Returns the key of the cluster with which the document is deleted.</summary>
    public Func<T, string?>? Cluster { get; init; }

    /// <summary>Returns the VMID of the guest with which the document is deleted. Needs <see cref="Cluster"/>.</summary>
    public Func<T, int?>? Vmid { get; init; }

    /// <summary>Returns the name of the account with which the document is deleted.</summary>
    public Func<T, string?>? Owner { get; init; }

    /// <summary>Takes a removed cluster out of a document that stays.</summary>
    public Func<T, string, T>? WithoutCluster { get; init; }

    /// <summary>Takes a deleted guest out of a document that stays. Not called for documents of other clusters.</summary>
    public Func<T, GuestKey, T>? WithoutGuest { get; init; }

    /// <summary>Takes a deleted account out of a document that stays.</summary>
    public Func<T, string, T>? WithoutAccount { get; init; }

    /// <inheritdoc cref="IClusterData.Description"/>
    public string? ClusterLabel { get; init; }

    /// <summary>Returns the row in the plan of a guest's deletion, for a document that it deletes or changes.</summary>
    public Func<T, string>? GuestLabel { get; init; }

    /// <inheritdoc cref="IClusterData.Option"/>
    public string? RemovalOption { get; init; }

    /// <inheritdoc cref="IClusterData.IsDeletedOnAdd"/>
    public bool IsDeletedOnAdd { get; init; }

    /// <inheritdoc cref="IClusterData.IsDeletedOnDemoStart"/>
    public bool IsDeletedOnDemoStart { get; init; }

    public string GetId(T value) => Id?.Invoke(value) ?? "";
}

/// <summary>Each save deletes the oldest documents of its cluster that exceed a number.</summary>
/// <param name="MaxPerCluster">How many are kept, apart from the open ones.</param>
/// <param name="GetTime">Returns the time that decides which are the oldest.</param>
/// <param name="IsOpen">Whether a document is still in use, and so never deleted.</param>
internal sealed record DocumentRetention<T>(
    int MaxPerCluster,
    Func<T, DateTimeOffset> GetTime,
    Func<T, bool>? IsOpen = null
);

/// <summary>A value with the version of its document. Version 0 is a default that is not stored.</summary>
internal sealed record Versioned<T>(T Value, long Version);

/// <summary>Selects documents by what they belong to. Null matches everything.</summary>
internal sealed record DocumentFilter(string? Cluster = null, int? Vmid = null, string? Owner = null)
{
    public static DocumentFilter All { get; } = new();
}

/// <summary>A committed change. The value is null if the document was deleted.</summary>
internal sealed record DocumentChange<T>(string Id, T? Value)
    where T : class;
