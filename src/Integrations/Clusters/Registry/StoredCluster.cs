using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>A cluster that was added in the dashboard.</summary>
internal sealed record StoredCluster
{
    public required string Key { get; init; }
    public required string Name { get; init; }

    /// <summary>The simulator scenario; null for a real cluster.</summary>
    public string? Scenario { get; init; }

    /// <summary>Null for a demo cluster, whose address changes at each start.</summary>
    public Uri? Address { get; init; }

    /// <summary>
    /// The fingerprint that the user trusted; null if the certificate is validated against public CAs.
    /// </summary>
    public string? Fingerprint { get; init; }
    public IReadOnlyList<Uri> LearnedEndpoints { get; init; } = [];
    public IReadOnlyList<string> LearnedFingerprints { get; init; } = [];
    public string? LearnedCaPem { get; init; }
    public string? LearnedPublicNames { get; init; }
    public bool Paused { get; init; }

    /// <summary>Null for a demo cluster.</summary>
    public ConnectionSecret? Token { get; init; }

    /// <summary>Why the stored settings are unusable; null if they are valid.</summary>
    public string? LoadError { get; init; }

    public ClusterOptions ToOptions() =>
        new()
        {
            Key = Key,
            Name = Name,
            Endpoints = [Address!],
            Fingerprints = Fingerprint is { } fingerprint ? [fingerprint] : [],
            TokenFile = AppDb.Name,
            IsTokenStored = true,
            ReadTokenFile = _ =>
                Token?.Value
                ?? throw new SecretUnavailableException(
                    "Cannot decrypt the stored API token. Enter it again under Settings → Clusters."
                ),
            LearnedEndpoints = LearnedEndpoints,
            LearnedFingerprints = LearnedFingerprints,
            LearnedCaPem = LearnedCaPem,
            LearnedPublicNames = LearnedPublicNames,
        };
}
