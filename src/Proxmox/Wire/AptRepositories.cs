using System.Text.Json.Serialization;

namespace Jarvis.Proxmox.Wire;

/// <summary>The response of <c>GET /nodes/{node}/apt/repositories</c>.</summary>
public sealed record AptRepositories
{
    /// <summary>Changes with every write to a source file.</summary>
    public required string Digest { get; init; }

    public IReadOnlyList<AptSourceFile>? Files { get; init; }

    /// <summary>The source files that cannot be parsed.</summary>
    public IReadOnlyList<AptSourceError>? Errors { get; init; }

    /// <summary>The repositories that the node can add by their handle.</summary>
    [JsonPropertyName("standard-repos")]
    public IReadOnlyList<AptStandardRepository>? StandardRepositories { get; init; }
}

public sealed record AptSourceFile
{
    public required string Path { get; init; }

    public IReadOnlyList<AptSourceEntry>? Repositories { get; init; }
}

public sealed record AptSourceEntry
{
    [JsonPropertyName("Types")]
    public IReadOnlyList<string>? Types { get; init; }

    [JsonPropertyName("URIs")]
    public IReadOnlyList<string>? Uris { get; init; }

    [JsonPropertyName("Suites")]
    public IReadOnlyList<string>? Suites { get; init; }

    [JsonPropertyName("Components")]
    public IReadOnlyList<string>? Components { get; init; }

    [JsonPropertyName("Enabled")]
    public bool? Enabled { get; init; }
}

public sealed record AptSourceError
{
    public string? Path { get; init; }

    public string? Error { get; init; }
}

public sealed record AptStandardRepository
{
    /// <summary>Such as <c>no-subscription</c> or <c>ceph-squid-enterprise</c>.</summary>
    public required string Handle { get; init; }
}
