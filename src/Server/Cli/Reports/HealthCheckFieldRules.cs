using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Cli;

/// <summary>
/// The redaction rules for fields that only the health check reads. Each keeps just what a check needs to give the same
/// recommendation, such as whether a DNS server is set, and not its address.
/// </summary>
internal sealed partial class HealthCheckFieldRules(ReportPseudonyms names)
{
    private const string Placeholder = MessageRedactor.Placeholder;

    /// <summary>Returns null if the general rules apply.</summary>
    public Func<string, string>? Find(string template, string key, JsonElement parent) =>
        (template, key) switch
        {
            ("/access/users" or "/access/tfa", "userid") => names.User,
            ("/access/users", "groups") => text => RedactList(text, Group),
            ("/access/users", "email") => Email,
            ("/access/acl", "path") => names.ObjectPath,
            ("/access/acl", "roleid") => role => role is "Administrator" ? role : names.Get("role", role),
            ("/access/acl", "ugid") => IsGroup(parent) ? Group : names.User,
            ("/cluster/config/nodes", "name") => names.Node,
            ("/cluster/config/nodes", _) when CorosyncLink.IsMatch(key) => Hide,
            ("/storage", "path") => StoragePath,
            ("/storage", "is_mountpoint") => text => text is "0" or "1" or "yes" or "no" ? text : names.FilePath(text),
            ("/storage", "vgname" or "thinpool") => names.Device,
            ("/storage", "monhost") => Hide,
            ("/nodes/{node}/apt/repositories", "Components") => Component,
            ("/nodes/{node}/apt/repositories", "Types") => type => type is "deb" or "deb-src" ? type : Placeholder,
            ("/nodes/{node}/apt/repositories", "URIs") => RepositoryUrl,
            ("/nodes/{node}/apt/repositories", "Suites") => suite =>
                ProxmoxRepository.FindMajorVersion(suite) is null ? names.Get("suite", suite) : suite,
            ("/nodes/{node}/apt/repositories", "handle") => handle =>
                ProxmoxRepository.FromHandle(handle, null) is null ? Placeholder : handle,
            ("/nodes/{node}/apt/repositories", "path") => names.FilePath,
            ("/nodes/{node}/apt/versions", "Package") when IsKernel(parent) || DecidesRepositories(parent) => text =>
                text,
            ("/nodes/{node}/dns", "dns1" or "dns2" or "dns3") => Hide,
            ("/nodes/{node}/time", "timezone") => zone => names.Get("zone", zone),
            ("/nodes/{node}/network", "iface" or "slaves" or "bridge_ports") => text => RedactList(text, names.Device),
            ("/nodes/{node}/disks/lvmthin", "vg" or "lv") => names.Device,
            ("/nodes/{node}/disks/zfs/{name}", "scan") when Matches(parent, key, CompletedScrub) => text => text,
            ("/nodes/{node}/ceph/pool", "pool_name") => pool => names.Get("ceph-pool", pool),
            ("/nodes/{node}/lxc/{vmid}/config", "lxc") => text =>
                text is "lxc.apparmor.profile" or "unconfined" ? text : Placeholder,
            _ => null,
        };

    private static string Hide(string text) => Placeholder;

    private static string Email(string address)
    {
        if (address.EndsWith(".invalid", StringComparison.Ordinal))
        {
            return Placeholder + ".invalid";
        }

        return address.Length == 0 ? "" : Placeholder;
    }

    private static string RedactList(string list, Func<string, string> redact) =>
        ListEntry.Replace(list, entry => redact(entry.Value));

    private static bool IsGroup(JsonElement entry) =>
        entry.TryGetProperty("type", out var type) && $"{type}" is "group";

    private static bool IsKernel(JsonElement package) => Matches(package, "Package", KernelPackage);

    private static bool DecidesRepositories(JsonElement package) =>
        NodeRepositories.IsRelevantPackage($"{package.GetProperty("Package")}");

    private static bool Matches(JsonElement parent, string key, Regex pattern) =>
        parent.GetProperty(key) is { ValueKind: JsonValueKind.String } value && pattern.IsMatch(value.GetString()!);

    private string Group(string name) => names.Get("user-group", name);

    /// <summary>Checks look for the directory on the root disk, and for mount points.</summary>
    private string StoragePath(string path)
    {
        if (path is "/var/lib/vz")
        {
            return path;
        }

        return path.StartsWith("/mnt/", StringComparison.Ordinal)
            ? "/mnt" + names.FilePath(path)
            : names.FilePath(path);
    }

    private string Component(string name) => StandardComponent.IsMatch(name) ? name : names.Get("component", name);

    /// <summary>Keeps the product, and the host if it is one of Proxmox's own.</summary>
    private string RepositoryUrl(string url)
    {
        var host = ProxmoxRepository.GetHost(url);
        var shown = ProxmoxRepository.IsProxmoxHost(host) ? host : names.Get("mirror", host);
        return $"http://{shown}/{ProxmoxRepository.FindProduct(url)}";
    }

    [GeneratedRegex(@"\A(main|contrib|pvetest|(pve-)?(enterprise|no-subscription|test))\z")]
    private static partial Regex StandardComponent { get; }

    [GeneratedRegex("[^,; ]+")]
    private static partial Regex ListEntry { get; }

    [GeneratedRegex(@"\Aring[0-9]_addr\z")]
    private static partial Regex CorosyncLink { get; }

    [GeneratedRegex(@"\A(proxmox|pve)-kernel-[0-9]{1,3}(\.[0-9]{1,3}){2}-[0-9]{1,3}-pve(-signed)?\z")]
    private static partial Regex KernelPackage { get; }

    [GeneratedRegex(
        @"\Ascrub repaired [0-9.]{1,8}[BKMGT]? in ([0-9]{1,4} days )?[0-9:]{8} with [0-9]{1,9} errors "
            + @"on [A-Z][a-z]{2} [A-Z][a-z]{2} {1,2}[0-9]{1,2} [0-9:]{8} [0-9]{4}\z"
    )]
    private static partial Regex CompletedScrub { get; }
}
