using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Reads the mounts, the network and the containers of a Linux guest with fixed scripts.</summary>
internal sealed partial class GuestFactsReader(GuestScriptRunner scripts, GuestInspector inspector)
{
    private static readonly string Script = AppText.ReadResource("guest-facts.sh");

    /// <summary>The mounts below these folders belong to the kernel or to a container engine.</summary>
    private static readonly string[] SystemFolders =
    [
        "/dev/",
        "/proc/",
        "/run/",
        "/sys/",
        "/snap/",
        "/var/lib/containers/storage/overlay",
        "/var/lib/docker/containers/",
        "/var/lib/docker/overlay2/",
        "/var/lib/docker/rootfs/",
        "/var/lib/kubelet/",
    ];

    public async Task<GuestMountList> ReadMountsAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var mounts =
            from match in MountLine()
                .Matches(await scripts.QueryAsync(handle, new(Script, "mounts"), cancellationToken))
            let path = ReadField(match, "path")
            where !SystemFolders.Any(folder => $"{path}/".StartsWith(folder, StringComparison.Ordinal))
            let folder = ReadField(match, "folder")
            select new GuestMount(
                path,
                ReadField(match, "source"),
                folder is "/" ? null : folder,
                ReadField(match, "type"),
                match.Groups["access"].Value is "ro" || match.Groups["superAccess"].Value is "ro",
                ReadField(match, "options")
            );
        return new(handle.Cluster.Key, handle.Vmid, [.. mounts]);
    }

    public async Task<GuestNetwork> ReadNetworkAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var lines = (await scripts.QueryAsync(handle, new(Script, "network"), cancellationToken)).Split('\n');
        var report = await InspectAsync(handle, cancellationToken);
        var listeners = report
            .Ports.Items.OrderBy(port => port.Port)
            .Select(port => new GuestListener(port.Protocol, $"{port.Address}", port.Port, port.Process, port.Service));
        string?[] warnings =
        [
            report.Ports.IsKnown ? null : "The listening ports could not be read.",
            lines.Contains("no-routes") ? "The routes could not be read. Install iproute2 in the guest." : null,
        ];
        return new(
            handle.Cluster.Key,
            handle.Vmid,
            [.. report.Addresses.Select(address => $"{address}")],
            [.. listeners],
            GetValues("route "),
            GetValues("dns "),
            [.. warnings.OfType<string>()]
        );

        List<string> GetValues(string prefix) =>
            [
                .. lines
                    .Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
                    .Select(line => line[prefix.Length..].Trim()),
            ];
    }

    public async Task<NameLookup> LookUpAsync(GuestHandle handle, string name, CancellationToken cancellationToken)
    {
        if (!HostNames.IsValid(name))
        {
            throw new WrongStateException("The name must be a host name, such as nas.home.arpa.", "name");
        }

        var lines = (await scripts.QueryAsync(handle, new(Script, "lookup", name), cancellationToken)).Split('\n');
        return lines.Contains("unsupported")
            ? throw GuestScriptRunner.CreateError(handle, "Install getent or nslookup in the guest.")
            : new(handle.Cluster.Key, handle.Vmid, name, [.. lines.Where(line => IPAddress.IsValid(line)).Distinct()]);
    }

    public async Task<ContainerDetails> ReadContainerAsync(
        GuestHandle handle,
        string name,
        CancellationToken cancellationToken
    )
    {
        await GuestScriptRunner.RequireRunningLinuxAsync(handle, cancellationToken);
        var report = await InspectAsync(handle, cancellationToken);
        var container = report.Containers.FirstOrDefault(candidate => candidate.Name == name)
            ?? report.Containers.FirstOrDefault(candidate => candidate.Compose?.Service == name)
            ?? throw CreateNotFoundError(handle, report);
        var script = new GuestScript(
            Script,
            "container",
            container.Kind is AppKind.Podman ? "podman" : "docker",
            container.Id
        );
        var extras = ParseExtras(await scripts.QueryAsync(handle, script, cancellationToken))
            ?? throw GuestScriptRunner.CreateError(
                handle,
                "The container engine did not describe the container. Try again."
            );
        return new(
            handle.Cluster.Key,
            handle.Vmid,
            container.Name,
            container.Kind,
            container.Image,
            container.Status,
            container.Health
        )
        {
            RestartPolicy = container.RestartPolicy,
            ComposeProject = container.Compose?.Project,
            ComposeService = container.Compose?.Service,
            ComposeFiles = container.Compose?.ConfigFiles ?? [],
            Ports =
            [
                .. container.Ports.Select(port =>
                    FormattableString.Invariant($"{port.Address}:{port.Port}->{port.InnerPort}/{port.Protocol}")
                ),
            ],
            Mounts =
            [
                .. (extras.Mounts ?? [])
                    .OfType<EngineMount>()
                    .Select(mount => new ContainerMount(mount.Type, mount.Source, mount.Destination, !mount.Rw)),
            ],
            Networks =
            [
                .. (extras.Networks ?? []).Select(network => new ContainerNetwork(
                    network.Key,
                    network.Value?.IpAddress
                )),
            ],
            Variables = [.. (extras.Variables ?? []).OfType<string>()],
        };
    }

    private async Task<GuestReport> InspectAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var (report, error) = await inspector.InspectAsync(handle, cancellationToken);
        return report ?? throw GuestScriptRunner.CreateError(handle, error!);
    }

    private static WrongStateException CreateNotFoundError(GuestHandle handle, GuestReport report)
    {
        var names = report.Containers.Take(30).Select(container => AppText.GetDisplayName(container.Name)).ToList();
        var detail = report.DescribeUnknown(AppKind.Docker)
            ?? report.DescribeUnknown(AppKind.Podman)
            ?? (names.Count == 0 ? "It has no containers." : $"It has {DisplayFormat.List(names)}.");
        return new($"No container with this name was found in {handle.Guest.DisplayName}. {detail}", "container");
    }

    private static EngineExtras? ParseExtras(string json)
    {
        try
        {
            return JsonSerializer.Deserialize<EngineExtras>(json, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // The kernel escapes spaces in octal.
    private static string ReadField(Match match, string name) =>
        match.Groups[name].Value.Replace(@"\040", " ", StringComparison.Ordinal);

    [GeneratedRegex(
        @"^\d+ \d+ \S+ (?<folder>\S+) (?<path>\S+) (?<access>r[ow])\S*(?: [a-z]\S+)* - (?<type>\S+) (?<source>\S*) (?<superAccess>r[ow]),?(?<options>.*)$",
        RegexOptions.Multiline
    )]
    private static partial Regex MountLine();

    internal sealed record EngineExtras(
        List<EngineMount?>? Mounts,
        Dictionary<string, EngineNetwork?>? Networks,
        List<string?>? Variables
    );

    internal sealed record EngineMount(string? Type, string? Source, string? Destination, bool Rw);

    internal sealed record EngineNetwork(string? IpAddress);
}
