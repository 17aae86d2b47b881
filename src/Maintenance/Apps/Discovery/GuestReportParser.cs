using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Apps;

/// <summary>Parses the output of <c>discover-apps.sh</c>, which the guest controls.</summary>
internal static partial class GuestReportParser
{
    /// <summary>The script's own limit.</summary>
    [Limit("Characters in a guest's discovery report")]
    public const int MaxOutputLength = 250_000;

    public const string Header = "jarvis-apps 1";
    private const int MaxServices = 1_000;

    [Limit("Listening sockets per guest")]
    private const int MaxPorts = 1_000;
    private const long MaxUnixSeconds = 253_402_300_799;

    [GeneratedRegex(@"\A(?<address>[0-9A-F]{8}|[0-9A-F]{32}):(?<port>[0-9A-F]{4})\z")]
    private static partial Regex SocketAddress { get; }

    [GeneratedRegex(@"(?:docker[-/]|libpod-(?:payload-)?)(?<id>[0-9a-f]{64})")]
    private static partial Regex ContainerGroup { get; }

    /// <summary>Returns null if the output is too long or incomplete.</summary>
    public static GuestReport? Parse(string output)
    {
        if (output.Length > MaxOutputLength)
        {
            return null;
        }

        var lines = output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (lines is not [Header, .., "end"])
        {
            return null;
        }

        var records = lines
            .Select(line => line.Split(' ', 2))
            .ToLookup(parts => parts[0], parts => parts.ElementAtOrDefault(1) ?? "", StringComparer.Ordinal);
        var services = CreateSection(records, "services", ParseServices(records), MaxServices);
        var sockets = CreateSection(records, "ports", ParsePorts(records, services.Items), MaxPorts);
        var ports = sockets with { Items = [.. sockets.Items.Where(port => !port.MayBeClient())] };
        var podman = ParseContainers(AppKind.Podman, "podman");
        var docker = ParseContainers(AppKind.Docker, "docker");
        // The Docker CLI can be connected to Podman.
        docker = docker with { Items = [.. docker.Items.ExceptBy(podman.Items.Select(c => c.Id), c => c.Id)] };
        return new(services, ports, docker, podman)
        {
            GuestTime = ParseTime(records["time"].FirstOrDefault()),
            EphemeralPorts = [.. sockets.Items.Where(port => port.MayBeClient())],
            InitSystem = records["init"].FirstOrDefault() switch
            {
                "systemd" => AppKind.Systemd,
                "openrc" => AppKind.Openrc,
                _ => null,
            },
            PackageSystem = records["packages"].FirstOrDefault() switch
            {
                "apt" => PackageSystem.Apt,
                "apk" => PackageSystem.Apk,
                "dnf" => PackageSystem.Dnf,
                _ => null,
            },
            MacAddress = AppText.Clean(records["mac"].FirstOrDefault(), 64),
            Addresses = ParseAddresses(records),
            Script = ParseScript(records),
            IsSimulated = records.Contains("simulated"),
        };

        ReportSection<GuestContainer> ParseContainers(AppKind kind, string engine)
        {
            var parser = new ContainerParser(kind, GetRecords(records, "image", engine), services.Items, ports.Items);
            var containers = GetRecords(records, "container", engine).Select(parser.Parse).ToList();
            // A container whose record is unreadable must not count as removed.
            return containers.Contains(null)
                ? new(SectionStatus.Failed, [])
                : CreateSection(
                    records,
                    engine,
                    [.. containers.OfType<GuestContainer>().DistinctBy(c => c.Name)],
                    ContainerParser.MaxContainers
                );
        }
    }

    private static IEnumerable<string> GetRecords(ILookup<string, string> records, string type, string subject) =>
        records[type]
            .Where(record => record.StartsWith($"{subject} ", StringComparison.Ordinal))
            .Select(record => record[(subject.Length + 1)..]);

    private static IEnumerable<string[]> GetFields(ILookup<string, string> records, string type, int minCount) =>
        records[type].Select(record => record.Split(' ')).Where(fields => fields.Length >= minCount);

    private static ReportSection<T> CreateSection<T>(
        ILookup<string, string> records,
        string name,
        List<T> items,
        int maxItems
    )
    {
        var status = GetRecords(records, "section", name).LastOrDefault() switch
        {
            "ok" => items.Count <= maxItems ? SectionStatus.Ok : SectionStatus.Failed,
            "absent" => SectionStatus.Absent,
            "stopped" => SectionStatus.Stopped,
            "timeout" => SectionStatus.TimedOut,
            "too-large" => SectionStatus.TooLarge,
            _ => SectionStatus.Failed,
        };
        return new(status, status is SectionStatus.Ok ? items : []);
    }

    private static List<GuestService> ParseServices(ILookup<string, string> records)
    {
        var details = GetFields(records, "unit-details", 1)
            .Select(fields =>
                fields
                    .Select(field => field.Split('=', 2))
                    .ToLookup(pair => pair[0], pair => pair[^1], StringComparer.Ordinal)
            )
            .ToLookup(properties => properties["Id"].FirstOrDefault(), StringComparer.Ordinal);
        var units = GetFields(records, "unit", 3)
            .Select(fields => ParseUnit(fields, details[fields[0]].FirstOrDefault()));
        var scripts = GetFields(records, "openrc", 4)
            .Select(fields => new GuestService(
                AppKind.Openrc,
                AppText.CleanName(fields[0]),
                ParseOpenrcStatus(fields[1])
            )
            {
                Instance = AppText.Clean($"{fields[2]} {fields[3]}", 64),
                StartsAtBoot = fields.ElementAtOrDefault(4) is "boot",
            });
        return [.. units.Concat(scripts).DistinctBy(service => service.Name)];
    }

    private static GuestService ParseUnit(string[] fields, ILookup<string, string>? properties)
    {
        var status = (fields[1], fields[2]) switch
        {
            ("failed", _) => ServiceStatus.Failed,
            (_, "auto-restart" or "auto-restart-queued") => ServiceStatus.Restarting,
            ("activating", _) => ServiceStatus.Starting,
            ("active", "exited") => ServiceStatus.Finished,
            ("active" or "reloading" or "refreshing", _) => ServiceStatus.Running,
            _ => ServiceStatus.Stopped,
        };
        return new(AppKind.Systemd, AppText.CleanName(fields[0]), status)
        {
            ExitCode = ParseNumber(Get("ExecMainStatus")),
            OutOfMemory = Get("Result") == "oom-kill",
            RestartCount = ParseNumber(Get("NRestarts")) ?? 0,
            Instance = AppText.Clean(Get("InvocationID"), 64),
            // A static or generated unit cannot be enabled, and starts if another unit pulls it in.
            StartsAtBoot = Get("UnitFileState") switch
            {
                "enabled" => true,
                "static" or "generated" or "enabled-runtime" or "indirect" => Has("WantedBy") || Has("RequiredBy"),
                _ => false,
            },
            Activation = Path.GetExtension(Get("TriggeredBy")) switch
            {
                _ when Get("Type") is "oneshot" || Get("Transient") is "yes" => ServiceActivation.Job,
                ".timer" or ".path" => ServiceActivation.Job,
                ".socket" => ServiceActivation.OnDemand,
                _ => Has("BusName") ? ServiceActivation.OnDemand : ServiceActivation.Permanent,
            },
        };

        string? Get(string name) => properties?[name].FirstOrDefault();

        bool Has(string name) => !string.IsNullOrEmpty(Get(name));
    }

    private static ServiceStatus ParseOpenrcStatus(string state) =>
        state switch
        {
            "started" => ServiceStatus.Running,
            "crashed" or "failed" => ServiceStatus.Failed,
            _ => ServiceStatus.Stopped,
        };

    /// <summary>The fields are the protocol, the address, the process with its parents, its name and its control group.</summary>
    private static List<ListeningPort> ParsePorts(ILookup<string, string> records, IReadOnlyList<GuestService> services)
    {
        var names = services.Select(service => service.Name).ToHashSet(StringComparer.Ordinal);
        var openrcByProcess = GetFields(records, "openrc", 4)
            .Where(fields => fields[2] != "0")
            .ToLookup(fields => fields[2], fields => fields[0], StringComparer.Ordinal);
        List<ListeningPort> ports = [];
        foreach (var fields in GetFields(records, "port", 5))
        {
            var socket = SocketAddress.Match(fields[1]);
            if (!socket.Success || fields[0] is not ("tcp" or "udp"))
            {
                continue;
            }

            var container = ContainerGroup.Match(fields[4]);
            // OpenRC often runs without control groups, so use its PID files and the process name.
            var candidates = fields[4]
                .Split('/')
                .Select(group =>
                    group.StartsWith("openrc.", StringComparison.Ordinal) ? group["openrc.".Length..] : group
                )
                .Concat(fields[2].Split(',').SelectMany(process => openrcByProcess[process]))
                .Append(fields[3]);
            var port = int.Parse(socket.Groups["port"].Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            ports.Add(
                new(fields[0], ParseSocketAddress(socket.Groups["address"].Value), port)
                {
                    Process = fields[3] == "-" ? null : AppText.Clean(fields[3], 32),
                    Service = container.Success ? null : candidates.FirstOrDefault(names.Contains),
                    ContainerId = container.Success ? container.Groups["id"].Value : null,
                }
            );
        }

        return
        [
            .. ports
                .OrderBy(port => port.Port)
                .ThenBy(port => $"{port.Protocol} {port.Address}", StringComparer.Ordinal),
        ];
    }

    /// <summary>The kernel prints an address as little-endian words of 32 bits.</summary>
    private static IPAddress ParseSocketAddress(string hex)
    {
        var bytes = Convert.FromHexString(hex);
        for (var offset = 0; offset < bytes.Length; offset += sizeof(int))
        {
            Array.Reverse(bytes, offset, sizeof(int));
        }

        var address = new IPAddress(bytes);
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
    }

    private static List<IPAddress> ParseAddresses(ILookup<string, string> records)
    {
        var interfaces = GetFields(records, "address", 2)
            .Where(fields => !fields[1].Contains('%', StringComparison.Ordinal))
            .Select(fields => new GuestInterface { Name = fields[0], Inet = fields[1] });
        // No interface has a mapped address, and one could hide a loopback address.
        return
        [
            .. GuestAddressParser
                .ParseReachable([.. interfaces])
                .Select(row => row.Address)
                .Where(address => !address.IsIPv4MappedToIPv6 && AddressGuard.IsAllowed(address)),
        ];
    }

    private static CommunityScript? ParseScript(ILookup<string, string> records) =>
        GetFields(records, "script", 1)
            .Where(fields => AppText.IsSafeName(fields[0]))
            .Select(fields => new CommunityScript(fields[0], AppText.Clean(fields.ElementAtOrDefault(1), 64)))
            .FirstOrDefault();

    private static DateTimeOffset? ParseTime(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
        && seconds <= MaxUnixSeconds
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
