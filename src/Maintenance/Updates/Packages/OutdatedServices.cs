using System.Text.RegularExpressions;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The result of restarting outdated services. <c>Pending</c> is null if the processes could not be read.</summary>
internal sealed record ServiceRestarts(IReadOnlyList<string> Restarted, IReadOnlyList<string>? Pending, string? Error)
{
    private const int MaxListedServices = 10;

    public IEnumerable<string> Describe()
    {
        if (Restarted.Count > 0)
        {
            yield return $"Restarted {List(Restarted)}.";
        }

        if (Pending is null)
        {
            yield return "Services may use replaced libraries until the next restart.";
        }
        else if (Pending.Count > 0)
        {
            yield return $"A restart is pending, because these services still use replaced files: {List(Pending)}.";
        }
    }

    private static string List(IReadOnlyList<string> services) =>
        NameList.Format([.. services.Select(s => s[..^".service".Length])], MaxListedServices);
}

/// <summary>Finds and restarts the systemd services that still run a program or library that an upgrade replaced.</summary>
internal static partial class OutdatedServices
{
    /// <summary>Prints the control groups of the processes that have deleted code mapped.</summary>
    private const string ScanScript =
        @"""$@"" 2> /dev/null | sed -nE 's,^(/proc/[0-9]+)/maps:\S+ ..x. .* /(usr|lib|lib64|bin|sbin|opt)/.* \(deleted\)$,\1/cgroup,p' "
        + "| uniq | xargs -r cat 2> /dev/null | sort -u";

    private static readonly TimeSpan RestartTimeout = TimeSpan.FromMinutes(10);

    /// <summary>Restarting these would cut off the network or Jarvis, end sessions or stop other workloads.</summary>
    private static readonly string[] NeverRestarted =
    [
        "apt-daily",
        "cloud-",
        "console-getty",
        "container-getty@",
        "containerd",
        "dbus",
        "docker",
        "gdm",
        "getty@",
        "ifup@",
        "jarvis",
        "libvirtd",
        "lightdm",
        "lxc",
        "networking",
        "NetworkManager",
        "qemu-guest-agent",
        "rc-local",
        "sddm",
        "serial-getty@",
        "systemd-logind",
        "unattended-upgrades",
        "user@",
        "wpa_supplicant",
    ];

    /// <summary>Returns null if the processes cannot be read.</summary>
    public static async Task<IReadOnlyList<string>?> FindAsync(AptHost host, CancellationToken cancellationToken)
    {
        var scan = NodeSetupCommand.ListDeletedMappings;
        try
        {
            // The script cannot tell a refusal from an empty result.
            if (
                host.UsesSudo
                && (await host.QueryAsync(["sudo", "-n", "-l", "--", .. scan], cancellationToken)).ExitCode != 0
            )
            {
                return null;
            }

            string[] sudo = host.UsesSudo ? ["sudo", "-n", "--"] : [];
            var result = await host.QueryAsync(["sh", "-c", ScanScript, "sh", .. sudo, .. scan], cancellationToken);
            return result.ExitCode == 0 ? Parse(result.Output) : null;
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException)
        {
            return null;
        }
    }

    /// <summary>Only for guests. A node's cluster, HA and Ceph services must not restart unattended.</summary>
    public static async Task<ServiceRestarts> RestartAsync(AptHost host, CancellationToken cancellationToken)
    {
        var outdated = await FindAsync(host, cancellationToken);
        var services = (outdated ?? [])
            .Where(service => !NeverRestarted.Any(prefix => service.StartsWith(prefix, StringComparison.Ordinal)))
            .ToList();
        if (services.Count == 0)
        {
            return new([], outdated, null);
        }

        var result = await host.RunAsync(
            ["systemctl", "try-restart", "--", .. services],
            RestartTimeout,
            cancellationToken
        );
        var pending = await FindAsync(host, cancellationToken);
        return result.ExitCode == 0
            ? new([.. services.Except(pending ?? [])], pending, null)
            : new([], pending, $"Could not restart the services that use updated libraries: {AptOutput.Tail(result)}");
    }

    /// <summary>A node also sees its containers' processes, whose control groups start with <c>/lxc</c>.</summary>
    internal static IReadOnlyList<string> Parse(string controlGroups) =>
        [
            .. ServicePattern()
                .Matches(controlGroups)
                .Select(m => m.Groups["unit"].Value)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    [GeneratedRegex(
        @"^[0-9]+:(?:name=systemd)?:/(?:[^/\s]+\.slice/)+(?<unit>[A-Za-z0-9][A-Za-z0-9:_.@\\-]{0,200}\.service)(?:/|$)",
        RegexOptions.Multiline
    )]
    private static partial Regex ServicePattern();
}
