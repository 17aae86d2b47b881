using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Engine;

/// <summary>Writes what Jarvis's app discovery script prints in a guest.</summary>
internal sealed class AppReportWriter(VirtualCluster cluster, VirtualGuest guest)
{
    private readonly GuestApps apps = new(cluster, guest);
    private readonly List<string> lines = [];

    private bool IsAlpine => guest.Os == "alpine";

    public static bool IsDiscoveryScript(string script) =>
        script.Contains("# jarvis-app-discovery\n", StringComparison.Ordinal);

    public string Write()
    {
        List<VirtualApp> all = [.. apps.All];
        Add($"jarvis-apps 1\ntime {cluster.Now.ToUnixTimeSeconds()}");
        // Keeps the server from trying checks against the addresses, which may exist in the real network.
        lines.Add("simulated");
        lines.Add(IsAlpine ? "init openrc" : "init systemd");
        Add($"packages {GuestPackages.GetManager(guest)}");
        Add($"mac {cluster.Agent.GetContainerInterfaces(guest)[1].Mac}");
        if (guest.Ip is not null)
        {
            Add($"address eth0 {guest.Ip}/24");
        }

        if (all.Find(app => app.Spec.Script is not null) is { } scripted)
        {
            var patch = guest.AppVersions.Updated.Contains(scripted.Spec.Name) ? ".1" : "";
            Add($"script {scripted.Spec.Script} {scripted.Spec.Version}{patch}");
        }

        var bootedAt = guest.StartedAt ?? cluster.Now;
        VirtualApp ssh = new(new() { Name = "ssh", Ports = ["22"] }, AppCondition.Running, bootedAt, bootedAt);
        foreach (var service in all.Where(app => !app.Spec.IsContainer).Prepend(ssh))
        {
            WriteService(service);
        }

        all.Prepend(ssh).Where(app => app.IsUp).ToList().ForEach(WritePorts);
        lines.Add("section services ok\nsection ports ok");
        WriteEngine("docker", all);
        WriteEngine("podman", all);
        if (apps.HasFault("app-oversized"))
        {
            lines.Add(new string('x', 1_000_000));
        }

        return string.Join('\n', lines) + "\nend\n";
    }

    private void WriteService(VirtualApp app)
    {
        if (IsAlpine)
        {
            var down = app.Condition is AppCondition.Failed or AppCondition.RestartLoop ? "crashed" : "stopped";
            Add(
                $"openrc {app.Spec.Name} {(app.IsUp ? "started" : down)} 0 {app.StartedAt.ToUnixTimeMilliseconds()} boot"
            );
            return;
        }

        var state = app.Condition switch
        {
            AppCondition.RestartLoop => "activating auto-restart",
            AppCondition.Failed => "failed failed",
            AppCondition.Stopped or AppCondition.Finished => "inactive dead",
            _ => "active running",
        };
        var invocation = Hash($"{app.Spec.Name} {app.StartedAt:O}")[..32];
        Add($"unit {app.Spec.Unit} {state}");
        Add(
            $"unit-details NRestarts={app.RestartCount} ExecMainStatus={app.ExitCode} Id={app.Spec.Unit} InvocationID={invocation} UnitFileState=enabled"
        );
    }

    private void WritePorts(VirtualApp app)
    {
        var group = IsAlpine ? $"/openrc.{app.Spec.Name}" : $"/system.slice/{app.Spec.Unit}";
        var owner = app.Spec.IsContainer ? "docker-proxy /system.slice/docker.service" : $"{app.Spec.Name} {group}";
        foreach (var (address, port, _) in app.Spec.Ports.Select(ParsePort))
        {
            var bytes = IPAddress.Parse(address).GetAddressBytes();
            Array.Reverse(bytes);
            Add($"port tcp {Convert.ToHexString(bytes)}:{port:X4} 500 {owner}");
        }
    }

    private void WriteEngine(string engine, List<VirtualApp> all)
    {
        var containers = all.FindAll(app => app.Spec.IsContainer && app.Spec.Engine == engine);
        if (containers.Count > 0 && engine is "docker" && apps.HasFault("app-engine-down"))
        {
            lines.Add(IsAlpine ? "openrc docker crashed 0 0 boot" : "unit docker.service failed failed");
            lines.Add("section docker stopped");
            return;
        }

        if (containers.Count == 0 || apps.HasFault("app-engine-hang"))
        {
            Add($"section {engine} {(containers.Count == 0 ? "absent" : "timeout")}");
            return;
        }

        foreach (var app in containers)
        {
            var image = app.Spec.Image!;
            var isUpdated = guest.AppVersions.Updated.Contains(app.Spec.Name);
            var imageId = $"sha256:{Hash(isUpdated ? AppVersions.GetNewerBuild(image) : image)}";
            var isLatest = isUpdated || !app.Spec.ImageUpdate;
            var digest = $"{image[..image.LastIndexOf(':')]}@{SimulatedRegistry.GetDigest(image, isLatest)}";
            Add($"container {engine} {Describe(app, imageId).ToJsonString()}");
            Add($"image {engine} {new JsonArray(imageId, new JsonArray((JsonNode)digest)).ToJsonString()}");
        }

        Add($"section {engine} ok");
    }

    private JsonObject Describe(VirtualApp app, string imageId)
    {
        var spec = app.Spec;
        var ports = (app.IsUp ? spec.Ports : [])
            .Select(ParsePort)
            .Select(port => new JsonArray(
                FormattableString.Invariant($"{port.Inner}/tcp"),
                new JsonArray(
                    new JsonObject
                    {
                        ["HostIp"] = port.Address,
                        ["HostPort"] = port.Port.ToString(CultureInfo.InvariantCulture),
                    }
                )
            ));
        var health = spec.HealthCheck ? "healthy" : "";
        return new()
        {
            ["imageId"] = imageId,
            ["id"] = Hash($"{guest.Sid} {spec.Name}"),
            ["name"] = $"/{spec.Name}",
            ["image"] = spec.Image,
            ["status"] = app.Condition switch
            {
                AppCondition.RestartLoop => "restarting",
                _ => app.IsUp ? "running" : "exited",
            },
            // With another policy, the engine would have started the container again.
            ["restartPolicy"] = app.Condition is AppCondition.Failed or AppCondition.Finished ? "no" : "unless-stopped",
            ["networkMode"] = spec.Network is null ? "bridge" : $"container:{Hash($"{guest.Sid} {spec.Network}")}",
            ["version"] = spec.Version,
            ["project"] = spec.Project,
            ["service"] = spec.Project is null ? null : spec.Service ?? spec.Name,
            ["configFiles"] = spec.Project is null ? null : $"{spec.ProjectRoot}/{spec.Project}/compose.yaml",
            ["workingDir"] = spec.Project is null ? null : $"{spec.ProjectRoot}/{spec.Project}",
            ["exitCode"] = app.ExitCode,
            ["restarts"] = app.RestartCount,
            ["startedAt"] = app.StartedAt,
            ["finishedAt"] = app.IsUp ? DateTimeOffset.MinValue : app.ChangedAt,
            ["health"] = app.Condition is AppCondition.Unhealthy ? "unhealthy" : health,
            ["ports"] = new JsonArray([.. ports]),
        };
    }

    /// <summary>Parses <c>[ADDRESS:]PORT[:INNER]</c>.</summary>
    private static (string Address, int Port, int Inner) ParsePort(string text)
    {
        var parts = text.Split(':');
        var hasAddress = parts[0].Contains('.', StringComparison.Ordinal);
        return (
            hasAddress ? parts[0] : "0.0.0.0",
            int.Parse(parts[hasAddress ? 1 : 0], CultureInfo.InvariantCulture),
            int.Parse(parts[^1], CultureInfo.InvariantCulture)
        );
    }

    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private void Add(FormattableString line) => lines.Add(FormattableString.Invariant(line));
}
