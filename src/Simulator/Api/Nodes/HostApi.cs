using System.Globalization;
using System.Text;
using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>A node's packages, journal, clock, certificates and settings.</summary>
internal static class HostApi
{
    private static readonly string[] JournalFilters = ["priority", "unit"];
    private static readonly Version FirstVersionWithFilters = new(9, 2, 4);

    public static void Updates(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.LiveNode.Updates, update =>
            WritePackage(json, update, update.Version, update.OldVersion)
        );

    public static void RefreshUpdates(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(call.Cluster.Hosts.RefreshUpdates(call.Node, call.User));

    public static void Packages(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteStartArray();
        var version = GetMetaPackageVersion(call.Cluster.Release);
        WriteInstalled(json, "proxmox-ve", version, "The Proxmox Virtual Environment", ("RunningKernel", node.Kernel));
        WriteInstalled(
            json,
            "pve-manager",
            node.PveVersion,
            "Proxmox Virtual Environment Management Tools",
            ("ManagerVersion", $"{node.PveVersion}/{node.RepoId}")
        );
        foreach (var kernel in new[] { node.Kernel, node.WaitingKernel }.OfType<string>())
        {
            var kernelVersion = kernel.Replace("-pve", "", StringComparison.Ordinal);
            WriteInstalled(json, $"proxmox-kernel-{kernel}-signed", kernelVersion, "Proxmox Kernel Image", null);
        }

        WriteInstalled(json, "pve-qemu-kvm", node.QemuVersion, "Full virtualization on x86 hardware", null);
        foreach (var update in node.Updates)
        {
            if (update.Package is not ("pve-manager" or "pve-qemu-kvm"))
            {
                WriteInstalled(json, update.Package, update.OldVersion, update.Description, null);
            }
        }

        json.WriteEndArray();
    }

    public static void Time(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var now = call.Cluster.Hosts.GetNodeTime(node);
        json.WriteStartObject();
        json.WriteNumber("time"u8, now.ToUnixTimeSeconds());
        json.WriteNumber("localtime"u8, now.ToUnixTimeSeconds() + (long)node.GetUtcOffset(now).TotalSeconds);
        json.WriteString("timezone"u8, node.TimeZone);
        json.WriteEndObject();
    }

    public static void Dns(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteStartObject();
        json.WriteString("search"u8, node.DnsSearch);
        json.WriteString("dns1"u8, node.Router);
        json.WriteEndObject();
    }

    public static void Subscription(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteStartObject();
        json.WriteString("status"u8, node.SubscriptionStatus);
        if (node.SubscriptionStatus == "notfound")
        {
            json.WriteString("message"u8, "There is no subscription key");
        }

        json.WriteString(
            "serverid"u8,
            Noise.Key(call.Cluster.Seed, node.Name).ToString("X16", CultureInfo.InvariantCulture)
        );
        json.WriteString("url"u8, "https://www.proxmox.com/en/proxmox-virtual-environment/pricing");
        json.WriteEndObject();
    }

    public static void Certificates(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.LiveNode.Certificates, certificate =>
        {
            json.WriteString("filename"u8, certificate.FileName);
            json.WriteString("subject"u8, certificate.Subject);
            json.WriteString("issuer"u8, certificate.Issuer);
            json.WriteNumber("notbefore"u8, certificate.NotBefore.ToUnixTimeSeconds());
            json.WriteNumber("notafter"u8, certificate.NotAfter.ToUnixTimeSeconds());
            json.WriteString("fingerprint"u8, certificate.Fingerprint);
            json.WriteOptionalString("pem"u8, certificate.Pem);
            json.WriteStringArray("san"u8, certificate.San);
            json.WriteString("public-key-type"u8, "id-ecPublicKey");
            json.WriteNumber("public-key-bits"u8, 256);
        });

    public static void Config(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteStartObject();
        json.WriteOptionalString("description"u8, node.Description);
        json.WriteOptionalString("wakeonlan"u8, node.WakeOnLan ? node.Mac : null);
        json.WriteString(
            "digest"u8,
            Noise.Key(node.NodeId, node.Description ?? "").ToString("x16", CultureInfo.InvariantCulture)
        );
        json.WriteEndObject();
    }

    public static void UpdateConfig(ApiCall call, Utf8JsonWriter json) =>
        call.Cluster.Hosts.UpdateNode(
            call.Node,
            call.GetList("delete").Contains("description")
                ? null
                : call.GetOptional("description") ?? call.LiveNode.Description
        );

    public static void Report(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        call.Delay = TimeSpan.FromSeconds(1);
        var text = new StringBuilder("==== general system info ====\n\n# hostname\n")
            .Append(node.Name)
            .Append("\n\n# pveversion --verbose\nproxmox-ve: ")
            .Append(GetMetaPackageVersion(call.Cluster.Release))
            .Append(" (running kernel: ")
            .Append(node.Kernel)
            .Append(")\npve-manager: ")
            .Append(node.PveVersion)
            .Append("\n\n==== info about guests ====\n\n# qm list\n");
        foreach (var guest in call.Cluster.GuestsOn(node.Name))
        {
            text.Append(guest.VmId).Append(' ').Append(guest.Name).Append(' ').Append(guest.Status).Append('\n');
        }

        json.WriteStringValue(text.ToString());
    }

    public static void Journal(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        if (
            JournalFilters.FirstOrDefault(call.Arguments.ContainsKey) is { } filter
            && !(System.Version.TryParse(call.Cluster.Version, out var version) && version >= FirstVersionWithFilters)
        )
        {
            throw PveException.InvalidParameter(
                filter,
                "property is not defined in schema and the schema does not allow additional properties"
            );
        }

        var startCursor = call.GetOptional("startcursor");
        var start = startCursor is null ? default : ParseCursor(startCursor);
        var all = call.Cluster.Journal.Read(
            node,
            int.MaxValue,
            GetSystemdUnit(call, "unit"),
            startCursor is null ? ReadUnixTime(call, "since") : start.At,
            ReadUnixTime(call, "until")
        );
        var priority = call.GetInt("priority") ?? 7;
        var lines = all.Skip(start.Count)
            .Where(line => line.Priority <= priority)
            .TakeLast(call.GetInt("lastentries") ?? (startCursor is null ? 500 : int.MaxValue))
            .ToList();
        var end = all.Count > 0 ? all[^1].At : call.Cluster.Now;
        json.WriteStartArray();
        json.WriteStringValue(startCursor ?? Cursor(lines.Count > 0 ? lines[0].At : end, 1));
        foreach (var line in lines)
        {
            json.WriteStringValue(NodeJournal.Format(line, node));
        }

        json.WriteStringValue(Cursor(end, all.Count(line => line.At == end)));
        json.WriteEndArray();
    }

    public static void Syslog(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        var lines = call.Cluster.Journal.Read(
            node,
            5000,
            GetSystemdUnit(call, "service"),
            ReadDateTime(call, "since"),
            ReadDateTime(call, "until")
        );
        call.Total = lines.Count;
        var start = call.GetInt("start") ?? 0;
        json.WriteObjectArray(
            lines.Select((line, i) => (Line: line, Number: i + 1)).Skip(start).Take(call.GetInt("limit") ?? 50),
            row =>
            {
                json.WriteNumber("n"u8, row.Number);
                json.WriteString("t"u8, NodeJournal.Format(row.Line, node));
            }
        );
    }

    /// <summary>
    /// Proxmox resolves its aliases only for short names. systemd accepts a service name with or without ".service".
    /// </summary>
    private static string? GetSystemdUnit(ApiCall call, string parameter) =>
        call.GetOptional(parameter) switch
        {
            "postfix" => "postfix@-",
            "sshd" when call.MajorVersion >= 9 => "ssh",
            { } name when name.EndsWith(".service", StringComparison.Ordinal) => name[..^".service".Length],
            var name => name,
        };

    /// <summary>The position after <paramref name="count"/> lines of the same time.</summary>
    private static string Cursor(DateTimeOffset at, int count) =>
        string.Create(CultureInfo.InvariantCulture, $"s=5f2c9d;i={count:x};t={at.UtcTicks:x}");

    private static (DateTimeOffset At, int Count) ParseCursor(string cursor) =>
        cursor.Split(';', '=') is ["s", _, "i", var countText, "t", var ticksText]
        && int.TryParse(countText, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var count)
        && long.TryParse(ticksText, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var ticks)
        && ticks >= 0
        && ticks <= DateTimeOffset.MaxValue.UtcTicks
            ? (new DateTimeOffset(ticks, TimeSpan.Zero), count)
            : throw PveException.Failed("Failed to seek to begin/cursor: Invalid argument");

    private static DateTimeOffset? ReadUnixTime(ApiCall call, string name) =>
        call.GetInt(name) is { } seconds ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;

    private static DateTimeOffset? ReadDateTime(ApiCall call, string name)
    {
        if (call.GetOptional(name) is not { } text)
        {
            return null;
        }

        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
            ? at
            : throw PveException.InvalidParameter(name, "value does not match the regex pattern");
    }

    private static string GetMetaPackageVersion(Version release) =>
        release.Major == 7 ? $"{release}-1" : $"{release}.0";

    private static void WriteInstalled(
        Utf8JsonWriter json,
        string package,
        string version,
        string description,
        (string Key, string Value)? extra
    )
    {
        json.WriteStartObject();
        WritePackage(
            json,
            new PackageUpdate(package, description, version, version, "Proxmox", "admin", "optional", description),
            version,
            version
        );
        json.WriteString("CurrentState"u8, "Installed");
        if (extra is { } property)
        {
            json.WriteString(property.Key, property.Value);
        }

        json.WriteEndObject();
    }

    private static void WritePackage(Utf8JsonWriter json, PackageUpdate package, string version, string oldVersion)
    {
        json.WriteString("Package"u8, package.Package);
        json.WriteString("Title"u8, package.Title);
        json.WriteString("Description"u8, package.Description);
        json.WriteString("Version"u8, version);
        json.WriteString("OldVersion"u8, oldVersion);
        json.WriteString("Origin"u8, package.Origin);
        json.WriteString("Section"u8, package.Section);
        json.WriteString("Priority"u8, package.Priority);
        json.WriteString("Arch"u8, "amd64");
    }
}
