using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Simulator.Engine;

/// <summary>Why a start fails: the task's error, and the line that the task logs before it.</summary>
internal sealed record StartError(string Message, string? LogLine = null);

/// <summary>What Proxmox's start code requires of a guest's node. Host paths and unmapped devices are assumed to exist.</summary>
internal sealed partial class GuestStartRules(VirtualCluster cluster, VirtualGuest guest, VirtualNode node)
{
    private const string QemuFailed = "start failed: QEMU exited with code 1";
    private const int DefaultMtu = 1500;

    /// <summary>The first flag that each CPU level adds.</summary>
    private static readonly (string Type, string Flag)[] CpuLevels =
    [
        ("x86-64-v2", "sse4_2"),
        ("x86-64-v2-AES", "aes"),
        ("x86-64-v3", "avx2"),
        ("x86-64-v4", "avx512f"),
    ];

    private bool IsVm => guest.Kind == GuestKind.Qemu;

    /// <summary>A start applies the pending changes first.</summary>
    public StartError? FindStartError() => FindErrors(guest.Config.Effective().ToDictionary()).FirstOrDefault();

    /// <summary>The target of a live migration neither applies pending changes nor generates the cloud-init drive.</summary>
    public StartError? FindLiveMigrationError() =>
        FindErrors(guest.Config.Values.Where(setting => setting.Key != "cicustom").ToDictionary()).FirstOrDefault();

    private IEnumerable<StartError> FindErrors(Dictionary<string, string> config) =>
        CheckFiles(config)
            .Concat(IsVm ? CheckMachine(config) : [])
            .Concat(config.SelectMany(setting => CheckMapping(setting.Key, setting.Value)))
            .Concat(config.SelectMany(setting => CheckNetwork(setting.Key, setting.Value)));

    private IEnumerable<StartError> CheckFiles(Dictionary<string, string> config)
    {
        var drives = config
            .Select(setting => VirtualGuestDisk.Parse(setting.Key, setting.Value))
            .OfType<VirtualGuestDisk>()
            .ToList();
        if (drives.Exists(drive => drive.IsCloudInit) && config.TryGetValue("cicustom", out var custom))
        {
            foreach (var file in custom.Split(',').Select(part => part.Split('=')[^1]).Where(IsMissing))
            {
                yield return new($"volume '{file}' does not exist");
            }
        }

        if (config.TryGetValue("hookscript", out var script) && IsMissing(script))
        {
            yield return new($"hookscript error for {guest.VmId} on pre-start: script '{script}' does not exist");
        }

        foreach (var drive in drives.Where(d => d is { IsCdrom: true, IsCloudInit: false, Storage.Length: > 0 }))
        {
            if (IsMissing(drive.Volume))
            {
                yield return new($"volume '{drive.Volume}' does not exist");
            }
        }
    }

    private bool IsMissing(string volume) =>
        cluster.Storages.GetValueOrDefault(volume.Split(':')[0])?.Find(volume, node.Name) is null;

    private IEnumerable<StartError> CheckMachine(Dictionary<string, string> config)
    {
        var machine = config.GetValueOrDefault("machine", "").Split(',')[0];
        if (
            Version.TryParse(MajorMinor().Match(machine).Value, out var required)
            && required > PveRelease.Parse(node.QemuVersion)
        )
        {
            yield return new(
                $"Installed QEMU version '{node.QemuVersion.Split('-')[0]}' is too old to run machine type '{machine}', "
                    + $"please upgrade node '{node.Name}'"
            );
        }

        var vcpus =
            (ParseNumber(config.GetValueOrDefault("cores")) ?? 1)
            * (ParseNumber(config.GetValueOrDefault("sockets")) ?? 1);
        if (vcpus > node.Cpus)
        {
            yield return new($"MAX {node.Cpus} vcpus allowed per VM on this node");
        }

        var type = config.GetValueOrDefault("cpu", "").Split(',')[0].Split('=')[^1];
        var level = Array.FindIndex(CpuLevels, candidate => candidate.Type == type);
        var usesKvm = config.GetValueOrDefault("kvm") != "0";
        if (usesKvm && CpuLevels.Take(level + 1).Select(step => step.Flag).Except(node.CpuFlags).Any())
        {
            yield return new(QemuFailed, "kvm: Host doesn't support requested features");
        }

        if (!usesKvm && type == "host")
        {
            yield return new(QemuFailed, "kvm: CPU model 'host' requires KVM or HVF");
        }
    }

    private IEnumerable<StartError> CheckMapping(string key, string value)
    {
        if (GetOption(value, "mapping") is not { } id || !DeviceKey().IsMatch(key))
        {
            yield break;
        }

        var type = key.StartsWith("usb", StringComparison.Ordinal) ? "usb" : "pci";
        var entries = cluster.Mappings[type].Find("id", id)?.GetValues("map") ?? [];
        if (!entries.Any(entry => GetOption(entry, "node") == node.Name))
        {
            yield return new($"{type.ToUpperInvariant()} device mapping not found for '{id}'");
        }
    }

    private IEnumerable<StartError> CheckNetwork(string key, string value)
    {
        if (!NetworkKey().IsMatch(key) || GetOption(value, "bridge") is not { } name || cluster.Vnets.Contains(name))
        {
            yield break;
        }

        if (node.Interfaces.Find(item => item.Name == name) is not { } bridge)
        {
            var missing = $"bridge '{name}' does not exist";
            yield return IsVm ? new(QemuFailed, missing) : new(missing);
            yield break;
        }

        var mtu = ParseNumber(GetOption(value, "mtu"));
        if (mtu > DefaultMtu && !IsVm)
        {
            yield return new($"{key}: MTU size '{mtu}' is bigger than bridge MTU '{DefaultMtu}'");
        }

        if (mtu > DefaultMtu && GetOption(value, "virtio") is not null)
        {
            yield return new($"netdev {key}: MTU '{mtu}' is bigger than the bridge MTU '{DefaultMtu}'");
        }

        // No simulated Linux bridge is VLAN aware.
        var failure = IsVm ? QemuFailed : $"startup for container '{guest.VmId}' failed";
        if (bridge.Type == "bridge" && GetOption(value, "trunks") is not null)
        {
            yield return new(failure, "vlan aware feature need to be enabled to use trunks");
        }

        if (bridge.Type == "bridge" && GetOption(value, "tag") is not null && string.IsNullOrEmpty(bridge.BridgePorts))
        {
            yield return new(failure, $"no physical interface on bridge '{name}'");
        }
    }

    private static string? GetOption(string value, string name) =>
        Array
            .Find(value.Split(','), part => part.StartsWith($"{name}=", StringComparison.Ordinal))
            ?[(name.Length + 1)..];

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    [GeneratedRegex(@"[0-9]+\.[0-9]+")]
    private static partial Regex MajorMinor();

    [GeneratedRegex(@"\A(?:usb|hostpci)[0-9]+\z")]
    private static partial Regex DeviceKey();

    [GeneratedRegex(@"\Anet[0-9]+\z")]
    private static partial Regex NetworkKey();
}
