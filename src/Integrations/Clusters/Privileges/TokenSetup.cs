using System.Text.Json.Serialization;

namespace Jarvis.Integrations.Clusters;

/// <summary>The ways to create an API token for a cluster.</summary>
/// <param name="TokenId">The token that the commands create.</param>
/// <param name="MajorVersion">The profiles that match the detected version; null if the user has to choose.</param>
/// <param name="Profiles">One for each access level and supported major version of Proxmox VE.</param>
public sealed record TokenSetup(string TokenId, int? MajorVersion, IReadOnlyList<TokenProfile> Profiles);

/// <summary>One access level on one major version of Proxmox VE.</summary>
/// <param name="Access"><c>monitor</c> or <c>manage</c>.</param>
/// <param name="MajorVersion">7, 8 or 9.</param>
/// <param name="Title">The access level's display name.</param>
/// <param name="Description">What the token can do.</param>
/// <param name="Commands">To run as root on one node.</param>
/// <param name="Extras">Optional features whose commands follow <paramref name="Commands"/>.</param>
public sealed record TokenProfile(
    string Access,
    int MajorVersion,
    string Title,
    string Description,
    IReadOnlyList<string> Commands,
    IReadOnlyList<TokenExtra> Extras
)
{
    /// <summary>The description without its risk. Null if the level has no risk.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Summary { get; init; }

    /// <summary>What the level's privileges allow beyond its purpose, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Risk { get; init; }
}

/// <summary>An optional feature whose privileges allow more than the feature needs.</summary>
/// <param name="Id">The name of its Proxmox role.</param>
/// <param name="Title">What it enables.</param>
/// <param name="Risk">What else its privileges allow.</param>
/// <param name="Commands">To run as root on one node.</param>
public sealed record TokenExtra(string Id, string Title, string Risk, IReadOnlyList<string> Commands);
