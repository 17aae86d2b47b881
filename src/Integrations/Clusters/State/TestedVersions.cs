namespace Jarvis.Integrations.Clusters;

/// <summary>The Proxmox VE releases whose own code the contract suite has run against.</summary>
internal static class TestedVersions
{
    public const string Newest = "9.1";

    /// <summary>Compares only the major and minor version.</summary>
    public static bool IsExceededBy(string? version) =>
        version?.Split('.', '-', '~') is [var major, var minor, ..]
        && Version.TryParse($"{major}.{minor}", out var parsed)
        && parsed > Version.Parse(Newest);
}
