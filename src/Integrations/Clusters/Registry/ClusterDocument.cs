using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The stored form of a <see cref="StoredCluster"/>. Its addresses are text, so that a cluster with an invalid one is still
/// listed and can be repaired.
/// </summary>
internal sealed record ClusterDocument(
    string Key,
    string Name,
    string? Scenario,
    string? Address,
    string? Fingerprint,
    IReadOnlyList<string> LearnedEndpoints,
    IReadOnlyList<string> LearnedFingerprints,
    string? LearnedCaPem,
    string? LearnedPublicNames
)
{
    public static ClusterDocument From(StoredCluster cluster) =>
        new(
            cluster.Key,
            cluster.Name,
            cluster.Scenario,
            cluster.Address?.ToString(),
            cluster.Fingerprint,
            [.. cluster.LearnedEndpoints.Select(endpoint => endpoint.ToString())],
            cluster.LearnedFingerprints,
            cluster.LearnedCaPem,
            cluster.LearnedPublicNames
        );

    public StoredCluster ToCluster()
    {
        var cluster = new StoredCluster
        {
            Key = Key,
            Name = Name,
            Scenario = Scenario,
            Fingerprint = Fingerprint,
            LearnedFingerprints = LearnedFingerprints,
            LearnedCaPem = LearnedCaPem,
            LearnedPublicNames = LearnedPublicNames,
        };
        try
        {
            if (Address is null && Scenario is null)
            {
                throw new UriFormatException("the address is missing");
            }

            return cluster with
            {
                Address = Address is null ? null : ParseAddress(Address),
                LearnedEndpoints = [.. LearnedEndpoints.Select(ParseAddress)],
            };
        }
        catch (UriFormatException e)
        {
            return cluster with { LoadError = $"an address stored in {AppDb.Name} is invalid: {e.Message}" };
        }
    }

    private static Uri ParseAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttps
            ? address
            : throw new UriFormatException($"'{text}' is not https://HOST:PORT");
}

/// <summary>Marks an added or configured cluster as paused.</summary>
internal sealed record PausedCluster(string Key);

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(ClusterDocument))]
[JsonSerializable(typeof(PausedCluster))]
internal sealed partial class ClusterDocumentJson : JsonSerializerContext;
