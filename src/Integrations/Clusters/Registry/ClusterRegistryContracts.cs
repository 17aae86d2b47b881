using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>A cluster's connection and polling settings. Never includes the token's secret.</summary>
public sealed record ClusterSettings(
    string Key,
    string Name,
    ClusterOrigin Origin,
    bool Paused,
    IReadOnlyList<string> Endpoints,
    IReadOnlyList<string> Fingerprints,
    string? TokenId,
    double CadenceSeconds
);

public sealed record ProbeRequest
{
    [Required, MaxLength(300)]
    public required string Address { get; init; }
}

/// <summary>
/// The certificate that an address presents, for comparison with the certificate shown on the node. <c>Version</c> is
/// the Proxmox VE version on its login page, or null.
/// </summary>
public sealed record ProbeResponse(
    string Address,
    string Fingerprint,
    string Subject,
    string Issuer,
    IReadOnlyList<string> Names,
    DateTimeOffset NotBefore,
    DateTimeOffset NotAfter,
    bool PubliclyTrusted,
    string? Version,
    TokenSetup TokenSetup
);

public sealed record ConnectionTestRequest
{
    [Required, MaxLength(300)]
    public required string Address { get; init; }

    [CertificateFingerprint]
    public string? Fingerprint
    {
        get;
        init => field = CertificateFingerprint.NormalizeOptional(value);
    }

    [Required, MaxLength(ApiToken.MaxTextLength)]
    public required string Token { get; init; }
}

/// <summary>
/// What a token can see of a cluster; a value is null if the token cannot see it. <c>fixCommands</c> lists the commands that
/// grant the missing privileges.
/// </summary>
public sealed record ConnectionTestResponse(
    string Name,
    string Version,
    string TokenId,
    bool? Quorate,
    IReadOnlyList<ConnectionTestNode> Nodes,
    int? Guests,
    int? Storages,
    bool CanSeeNodes,
    bool CanSeeGuests,
    bool CanSeeStorage,
    IReadOnlyList<string> Missing,
    IReadOnlyList<string> FixCommands,
    TokenAccess Access
)
{
    /// <summary>How many of the guests are templates.</summary>
    public int Templates { get; init; }
}

/// <summary>A node as listed in the cluster's membership.</summary>
public sealed record ConnectionTestNode(string Name, string? Address, string? Fingerprint, bool Online);

public sealed record AddClusterRequest
{
    [
        Required,
        Pattern(
            ClusterOptions.KeyPattern,
            ErrorMessage = "The key must be lower-case letters, digits and dashes, at most 32 characters."
        )
    ]
    public required string Key { get; init; }

    [MaxLength(64)]
    public string? Name { get; init; }

    [Required, MaxLength(300)]
    public required string Address { get; init; }

    [CertificateFingerprint]
    public string? Fingerprint
    {
        get;
        init => field = CertificateFingerprint.NormalizeOptional(value);
    }

    [Required, MaxLength(ApiToken.MaxTextLength)]
    public required string Token { get; init; }
}

/// <summary>Changes to a cluster. Null values are left unchanged.</summary>
public sealed record ChangeClusterRequest
{
    [MaxLength(64)]
    public string? Name { get; init; }
    public bool? Paused { get; init; }

    [MaxLength(ApiToken.MaxTextLength)]
    public string? Token { get; init; }

    [CertificateFingerprint]
    public string? Fingerprint
    {
        get;
        init => field = CertificateFingerprint.NormalizeOptional(value);
    }

    [MaxLength(300)]
    public string? Address { get; init; }

    /// <summary>
    /// Confirms that the new address belongs to this cluster, although none of its certificates is known.
    /// </summary>
    public bool SameCluster { get; init; }

    /// <summary>Whether the request changes more than the paused state.</summary>
    internal bool ChangesSettings => Name is not null || ChangesConnection;

    internal bool ChangesConnection => Token is not null || Fingerprint is not null || Address is not null;
}

public sealed record DemoRequest
{
    [
        Required,
        Pattern("^(?:homelab|three-nodes|fleet)$", ErrorMessage = "The scenario must be homelab, three-nodes or fleet.")
    ]
    public required string Scenario { get; init; }
}
