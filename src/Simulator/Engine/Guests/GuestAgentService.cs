using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

/// <summary>The QEMU guest agent, and the view from inside a guest that it reports.</summary>
internal sealed class GuestAgentService(VirtualCluster cluster)
{
    private static readonly TimeSpan AgentStartupTime = TimeSpan.FromSeconds(12);

    /// <summary>Whether the guest agent currently responds.</summary>
    public bool IsResponding(VirtualGuest guest) =>
        guest.AgentAlive && cluster.Now - guest.StartedAt >= AgentStartupTime;

    /// <summary>Throws Proxmox's error if the guest agent is unavailable.</summary>
    public void Ping(VirtualGuest guest)
    {
        if (!guest.AgentConfigured)
        {
            throw PveException.Failed("No QEMU guest agent configured");
        }

        if (!guest.Running)
        {
            throw PveException.Failed($"VM {guest.VmId} is not running");
        }

        if (!IsResponding(guest))
        {
            throw PveException.Failed("QEMU guest agent is not running");
        }
    }

    public IReadOnlyList<VirtualGuestInterface> GetInterfaces(VirtualGuest guest)
    {
        Ping(guest);
        return BuildInterfaces(guest, guest.Os == "windows" ? "Ethernet" : "ens18");
    }

    /// <summary>A container's interfaces; empty while it is stopped.</summary>
    public IReadOnlyList<VirtualGuestInterface> GetContainerInterfaces(VirtualGuest guest) =>
        guest.Running ? BuildInterfaces(guest, "eth0") : [];

    public VirtualGuestOs GetOs(VirtualGuest guest)
    {
        Ping(guest);
        return GetGuestOs(guest);
    }

    /// <summary>Returns the guest's operating system. Does not need the guest agent.</summary>
    public static VirtualGuestOs GetGuestOs(VirtualGuest guest) =>
        guest.Os switch
        {
            "windows" => new(
                "mswindows",
                "Microsoft Windows",
                "Windows 11 Pro",
                "Microsoft Windows 11",
                "11",
                "26100",
                "10.0"
            ),
            "ubuntu" => new(
                "ubuntu",
                "Ubuntu",
                "Ubuntu 24.04.3 LTS",
                "24.04.3 LTS (Noble Numbat)",
                "24.04",
                "6.8.0-87-generic",
                "#88-Ubuntu SMP PREEMPT_DYNAMIC"
            ),
            "alpine" => new(
                "alpine",
                "Alpine Linux",
                "Alpine Linux v3.22",
                "3.22.2",
                "3.22.2",
                "6.12.56-0-virt",
                "#1-Alpine SMP"
            ),
            "fedora" => new(
                "fedora",
                "Fedora Linux",
                "Fedora Linux 43",
                "43",
                "43",
                "6.17.7-300.fc43.x86_64",
                "#1 SMP PREEMPT_DYNAMIC"
            ),
            "haos" => new(
                "haos",
                "Home Assistant OS",
                "Home Assistant OS 16.3",
                "16.3",
                "16.3",
                "6.12.51-haos",
                "#1 SMP PREEMPT_DYNAMIC"
            ),
            "truenas" => new(
                "debian",
                "TrueNAS",
                "TrueNAS 25.10.0",
                "25.10.0",
                "12",
                "6.12.33-production+truenas",
                "#1 SMP PREEMPT_DYNAMIC"
            ),
            _ => new(
                "debian",
                "Debian GNU/Linux",
                "Debian GNU/Linux 13 (trixie)",
                "13 (trixie)",
                "13",
                "6.12.57+deb13-amd64",
                "#1 SMP PREEMPT_DYNAMIC Debian 6.12.57-1"
            ),
        };

    public IReadOnlyList<VirtualGuestFileSystem> GetFileSystems(VirtualGuest guest)
    {
        Ping(guest);
        if (cluster.Faults.OfKind("guest-readonly-mount").Any(f => FaultKind.FindGuest(cluster, f.Target) == guest))
        {
            var size = 74 * ByteSizes.MiB;
            return
            [
                .. GetGuestFileSystems(guest),
                new("loop0", "/snap/core22/2045", "squashfs", size, size, "/dev/loop0"),
            ];
        }

        return GetGuestFileSystems(guest);
    }

    /// <summary>Returns the guest's file systems. Does not need the guest agent.</summary>
    public IReadOnlyList<VirtualGuestFileSystem> GetGuestFileSystems(VirtualGuest guest) =>
        new GuestDiskSpace(cluster, guest).GetFileSystems();

    /// <summary>Trims the guest's file systems and returns them.</summary>
    public IReadOnlyList<VirtualGuestFileSystem> Trim(VirtualGuest guest)
    {
        Ping(guest);
        new GuestDiskSpace(cluster, guest).Trim();
        return GetGuestFileSystems(guest);
    }

    /// <summary>Runs a command in the guest and returns the process ID with which its result can be queried.</summary>
    public int Exec(VirtualGuest guest, IReadOnlyList<string> command, string input = "")
    {
        Ping(guest);
        if (cluster.Faults.OfKind("guest-exec-disabled").Any(f => FaultKind.FindGuest(cluster, f.Target) == guest))
        {
            throw PveException.Failed("Agent error: Command guest-exec has been disabled: the command is not allowed");
        }

        // Proxmox sends a truncated message for such a command, and the agent keeps waiting for the rest.
        if (command.Sum(argument => argument.Count(character => !char.IsAscii(character))) > 1)
        {
            guest.AgentBlocked = true;
            throw PveException.Failed($"VM {guest.VmId} qmp command 'guest-exec' failed - got timeout");
        }

        if (
            guest.Os == "windows"
            && command is [var program, ..]
            && !program.EndsWith(".exe", StringComparison.Ordinal)
        )
        {
            throw PveException.Failed("Agent error: Failed to execute child process (No such file or directory)");
        }

        var pid = guest.AgentCommands.Count == 0 ? 900 : guest.AgentCommands.Keys.Max() + 7;
        var (exit, output, error) = new GuestShell(cluster, guest).Run(command, input);
        guest.AgentCommands[pid] = new AgentCommand(
            pid,
            new GuestApps(cluster, guest).Hangs(input)
                ? DateTimeOffset.MaxValue
                : cluster.Now + cluster.Random.NextDuration(.1, .5),
            exit,
            output,
            error
        );
        if (guest.AgentCommands.Count > 200)
        {
            guest.AgentCommands.Remove(guest.AgentCommands.Keys.Min());
        }

        return pid;
    }

    /// <summary>
    /// Returns the command's result. The command is still running while <see cref="AgentCommand.FinishesAt"/> is in the
    /// future.
    /// </summary>
    public AgentCommand GetExecStatus(VirtualGuest guest, int pid)
    {
        Ping(guest);
        return guest.AgentCommands.GetValueOrDefault(pid)
            ?? throw PveException.Failed($"Agent error: PID {pid} does not exist");
    }

    private List<VirtualGuestInterface> BuildInterfaces(VirtualGuest guest, string name)
    {
        var net = guest.Config["net0"] ?? "";
        var mac = net.Split(',')
            .Select(p => p.Split('='))
            .Where(p => p.Length == 2 && p[1].Length == 17 && p[1][2] == ':')
            .Select(p => p[1].ToLowerInvariant())
            .FirstOrDefault()
            ?? "bc:24:11:00:00:01";
        var sample = guest.Sample(cluster.Now);
        var interfaces = new List<VirtualGuestInterface>
        {
            new("lo", "00:00:00:00:00:00", [new("127.0.0.1", 8, false), new("::1", 128, true)], 48_000, 48_000),
        };
        var linkLocal = new VirtualGuestAddress(
            "fe80::be24:11ff:fe" + mac[9..11] + ":" + mac[12..14] + mac[15..17],
            64,
            true
        );
        interfaces.Add(
            new(
                name,
                mac,
                guest.Ip is null ? [linkLocal] : [new(guest.Ip, 24, false), linkLocal],
                sample.NetIn,
                sample.NetOut
            )
        );
        if (guest.Tags?.Contains("docker", StringComparison.Ordinal) == true)
        {
            interfaces.Add(
                new("docker0", "02:42:9a:1c:55:0e", [new("172.17.0.1", 16, false)], sample.NetIn / 9, sample.NetOut / 7)
            );
        }

        return interfaces;
    }
}
