using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Cli;

/// <summary>Replaces names, and the identifiers built from them, with pseudonyms such as <c>node-1</c>. Pseudonyms are
/// counters, not hashes, so a name cannot be confirmed by guessing it. Stateful: use one instance per cluster.</summary>
internal sealed partial class ReportPseudonyms
{
    private readonly Dictionary<string, Dictionary<string, string>> _byKind = new(StringComparer.Ordinal);

    public string Get(string kind, string name)
    {
        if (string.IsNullOrWhiteSpace(name))
        {
            return name;
        }

        if (!_byKind.TryGetValue(kind, out var known))
        {
            _byKind[kind] = known = new(StringComparer.Ordinal);
        }

        if (!known.TryGetValue(name, out var pseudonym))
        {
            known[name] = pseudonym = string.Create(CultureInfo.InvariantCulture, $"{kind}-{known.Count + 1}");
        }

        return pseudonym;
    }

    public string Node(string name) => Get("node", name);

    public string Storage(string name) => Get("storage", name);

    /// <summary>Nested pools keep their hierarchy.</summary>
    public string Pool(string name) => string.Join('/', name.Split('/').Select(part => Get("pool", part)));

    /// <summary>A list such as <c>pve1:2,pve2</c>, in which HA priorities are optional.</summary>
    public string NodeList(string list) =>
        string.Join(
            ',',
            list.Split(',', StringSplitOptions.TrimEntries)
                .Select(item =>
                    item.Split(':') is [var node, var priority] && Integer.IsMatch(priority)
                        ? $"{Node(node)}:{priority}"
                        : Node(item)
                )
        );

    public string Tags(string tags) => Tag.Replace(tags, match => Get("tag", match.Value));

    /// <summary><c>user@realm</c> or <c>user@realm!token</c>. The user part may itself be an e-mail address.</summary>
    public string User(string id)
    {
        var parts = id.Split('!', 2);
        var at = parts[0].LastIndexOf('@');
        if (at < 0)
        {
            return Get("user", id);
        }

        var realm = parts[0][(at + 1)..];
        // Every cluster has root@pam, and the health check treats it specially.
        var name = parts[0] is "root@pam" ? "root" : Get("user", parts[0]);
        var user = $"{name}@{(realm is "pam" or "pve" ? realm : Get("realm", realm))}";
        return parts.Length == 1 ? user : $"{user}!{Get("token", parts[1])}";
    }

    public string Upid(string upid)
    {
        if (UpidPattern.Match(upid) is not { Success: true } match)
        {
            return Get("task", upid);
        }

        var node = Node(match.Groups["node"].Value);
        var type = TaskType(match.Groups["type"].Value);
        var target = TaskTarget(match.Groups["id"].Value);
        return $"UPID:{node}:{match.Groups["numbers"].Value}:{type}:{target}:{User(match.Groups["user"].Value)}:";
    }

    /// <summary>Worker types are constants in Proxmox's code.</summary>
    public string TaskType(string type) => WorkerType.IsMatch(type) ? type : Get("type", type);

    /// <summary>A VMID, a service, <c>VMID@STORAGE</c>, or the name of a file, disk or storage.</summary>
    public string TaskTarget(string id)
    {
        if (Integer.IsMatch(id) || ReportVocabulary.Services.Contains(id))
        {
            return id;
        }

        return id.Split('@') is [var vmid, var storage] && Integer.IsMatch(vmid)
            ? $"{vmid}@{Storage(storage)}"
            : Get("target", id);
    }

    /// <summary><c>STORAGE:NAME</c>. The name stays if Proxmox generated it from a VMID and a date or disk number.</summary>
    public string Volume(string volume)
    {
        if (volume.StartsWith('/') || volume.Split(':', 2) is not [var storage, var name])
        {
            return FilePath(volume);
        }

        if (GeneratedVolume.IsMatch(name))
        {
            return $"{Storage(storage)}:{name}";
        }

        var folder = name.Split('/')[0] is var first and ("iso" or "vztmpl" or "backup" or "snippets" or "import")
            ? first + "/"
            : "";
        return $"{Storage(storage)}:{folder}{Get("volume", name)}";
    }

    public string FilePath(string path) => path is "" or "/" ? path : "/" + Get("path", path);

    /// <summary>Kernel names such as <c>/dev/sda</c> stay. Other names may contain a serial number or a MAC address.</summary>
    public string Device(string name)
    {
        var kind = name.StartsWith("vmbr", StringComparison.Ordinal) ? "vmbr" : "device";
        return KernelDevice.IsMatch(name) ? name : Get(kind, name);
    }

    /// <summary>A counter in the form of a locally administered address, so that duplicates remain duplicates.</summary>
    public string MacAddress(string address)
    {
        if (string.IsNullOrWhiteSpace(address))
        {
            return address;
        }

        var number = int.Parse(Get("mac", address.ToUpperInvariant())["mac-".Length..], CultureInfo.InvariantCulture);
        return $"02:00:00:{(byte)(number >> 16):X2}:{(byte)(number >> 8):X2}:{(byte)number:X2}";
    }

    /// <summary>An access control path such as <c>/storage/NAME</c>, or an ID from <c>/cluster/resources</c>.</summary>
    public string ObjectPath(string path)
    {
        if (path is "/access/groups" or "/sdn/zones" or "/sdn/zones/localnetwork")
        {
            return path;
        }

        var rooted = path.StartsWith('/');
        string[] parts = (rooted ? path[1..] : path).Split('/', 2);
        var kind = ReportVocabulary.Words.Contains(parts[0]) ? parts[0] : Get("name", parts[0]);
        var prefix = rooted ? "/" + kind : kind;
        if (parts is not [_, var rest])
        {
            return prefix;
        }

        var redacted = kind switch
        {
            "vms" or "qemu" or "lxc" or "openvz" when Integer.IsMatch(rest) => rest,
            "node" or "nodes" => Node(rest),
            "pool" => Pool(rest),
            "storage" when rest.Split('/') is [var node, var storage] => $"{Node(node)}/{Storage(storage)}",
            "storage" => Storage(rest),
            _ => string.Join('/', rest.Split('/').Select(part => Get("name", part))),
        };
        return $"{prefix}/{redacted}";
    }

    [GeneratedRegex(@"\A[0-9]{1,9}\z")]
    private static partial Regex Integer { get; }

    [GeneratedRegex("[^;, ]+")]
    private static partial Regex Tag { get; }

    [GeneratedRegex(@"\A[a-z][a-z_-]{1,30}\z")]
    private static partial Regex WorkerType { get; }

    [GeneratedRegex(
        @"\AUPID:(?<node>[^:]+):(?<numbers>[0-9A-Fa-f]{8}:[0-9A-Fa-f]{8,9}:[0-9A-Fa-f]{8}):(?<type>[^:]+):(?<id>[^:]*):(?<user>[^:]+):\z"
    )]
    private static partial Regex UpidPattern { get; }

    [GeneratedRegex(
        """
            \A(
              (([0-9]{1,9}/)?(vm|base|subvol|basevol)-[0-9]{1,9}-(disk-[0-9]{1,4}|cloudinit)(\.(raw|qcow2|vmdk|subvol))?/?){1,2}
            | backup/vzdump-(qemu|lxc|openvz)-[0-9]{1,9}-[0-9_]{10}-[0-9_]{8}\.(vma|tar|tgz)(\.(zst|gz|lzo|bz2))?
            | backup/(vm|ct)/[0-9]{1,9}/[0-9-]{10}T[0-9:]{8}Z
            )\z
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex GeneratedVolume { get; }

    [GeneratedRegex(
        """
            \A(/dev/)?(
              (sd|vd|hd|xvd)[a-z]{1,2}[0-9]{0,3} | nvme[0-9]{1,3}n[0-9]{1,3}(p[0-9]{1,3})?
            | (eth|vmbr|bond|loop|dm-|md|sr)[0-9]{1,4} | (mirror|raidz[123]?|spare|replacing)-[0-9]{1,3}
            )\z
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex KernelDevice { get; }
}
