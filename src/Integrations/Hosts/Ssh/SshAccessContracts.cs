using System.ComponentModel.DataAnnotations;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Where a cluster's SSH key comes from: there is none, Jarvis generated it, the configuration has one for every node,
/// or the cluster is simulated and needs none.
/// </summary>
public enum SshKeySource
{
    None,
    Generated,
    Configured,
    Simulated,
}

/// <summary>A cluster's SSH setup, for administrators. It never contains the private key.</summary>
public sealed record SshClusterView
{
    public required string Cluster { get; init; }
    public required string Name { get; init; }
    public required SshKeySource KeySource { get; init; }

    /// <summary>The account that the setup command creates on the nodes.</summary>
    public required string User { get; init; }
    public required int Port { get; init; }

    /// <summary>The addresses that replace those that Proxmox reports, by node name.</summary>
    public required IReadOnlyDictionary<string, string> Addresses { get; init; }

    /// <summary>Prepares all nodes when it is run as root on one of them. Null without a generated key.</summary>
    public string? SetupCommand { get; init; }

    /// <summary>Removes the account from all nodes when it is run as root on one of them.</summary>
    public required string RemoveCommand { get; init; }

    /// <summary>Why the stored key cannot be read, or null.</summary>
    public string? Error { get; init; }

    /// <summary>The version of the key, the port and the addresses, for <c>If-Match</c>.</summary>
    public long Version { get; init; }
}

/// <summary>Whether an administrator must set up SSH before commands can run on a node.</summary>
public sealed record SshNodeAvailability(string Cluster, string Node, bool NeedsSetup);

/// <summary>A missing field keeps its value.</summary>
public sealed record SshSetupRequest
{
    [Range(1, 65_535, ErrorMessage = "The port must be from 1 to 65535.")]
    public int? Port { get; init; }

    /// <summary>Host names or IP addresses by node name. Other nodes use the address that Proxmox reports.</summary>
    public IReadOnlyDictionary<string, string>? Addresses { get; init; }
}
