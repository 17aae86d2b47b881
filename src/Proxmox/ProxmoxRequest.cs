using System.Globalization;

namespace Jarvis.Proxmox;

/// <summary>The subject of an API request.</summary>
/// <param name="Template">Such as <c>/nodes/{node}/qemu/{vmid}/config</c>.</param>
/// <param name="Path">The percent-encoded path, without its query.</param>
public readonly record struct ProxmoxRequest(string Template, string Path)
{
    /// <summary>The guest that the path names, or null.</summary>
    public int? Vmid =>
        Path.Split('/') is ["", "nodes", _, "qemu" or "lxc", var text, ..]
        && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            ? vmid
            : null;

    /// <summary>The task that the path names, or null.</summary>
    public string? Upid =>
        Path.Split('/') is ["", "nodes", _, "tasks", var upid, ..] ? Uri.UnescapeDataString(upid) : null;

    /// <summary>Whether the request reads from a storage, and so blocks while that storage hangs.</summary>
    public bool ReadsStorage =>
        Template is "/nodes/{node}/vzdump/extractconfig"
        || Template.StartsWith("/nodes/{node}/storage/", StringComparison.Ordinal);
}
