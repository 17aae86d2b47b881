namespace Jarvis.Platform.Core;

/// <summary>
/// Declares Proxmox privileges without which a tool fails whatever its arguments are. Menus then name what the API token
/// lacks, and the commands that grant it.
/// </summary>
/// <param name="path">One of <see cref="AclPaths"/>.</param>
/// <param name="privileges">All are needed, unless <see cref="AnyOf"/> is set.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class NeedsPrivilegesAttribute(string path, params string[] privileges) : Attribute
{
    public string Path { get; } = path;

    public IReadOnlyList<string> Privileges { get; } = privileges;

    /// <summary>Whether one of the privileges is enough for some calls. If the token has none, all are suggested.</summary>
    public bool AnyOf { get; set; }

    /// <summary>A privilege that Proxmox accepts instead. It is not suggested.</summary>
    public string? Or { get; set; }

    /// <summary>The path of <see cref="Or"/>, if it differs.</summary>
    public string? OrPath { get; set; }

    /// <summary>The first major version of Proxmox VE that needs the privileges.</summary>
    public int MinVersion { get; set; }

    /// <summary>The last major version of Proxmox VE that needs the privileges.</summary>
    public int MaxVersion { get; set; } = int.MaxValue;

    /// <summary>The guests whose menu reports on the tool.</summary>
    public GuestKinds For { get; set; } = GuestKinds.Vm | GuestKinds.Container;
}

[Flags]
internal enum GuestKinds
{
    None = 0,
    Vm = 1,
    Container = 2,
}

/// <summary>Permission paths. <c>*</c> stands for any path below, because the user has yet to choose one.</summary>
internal static class AclPaths
{
    public const string Root = "/";
    public const string Guest = "/vms/{guest}";
    public const string Node = "/nodes/{node}";
    public const string Storages = "/storage";
    public const string AnyGuest = "/vms/*";
    public const string AnyStorage = "/storage/*";
    public const string AnyBridge = "/sdn/*";
}
