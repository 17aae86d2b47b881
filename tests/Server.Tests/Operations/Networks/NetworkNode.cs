using System.Diagnostics;
using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Networks;
using Jarvis.Safety;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Operations.Networks;

/// <summary>
/// A node with Debian's ifupdown2 and the network program, in its own network, mount and process namespaces. Its eth0
/// leads to a second namespace, and eth1 leads nowhere. A script stands in for systemd-run.
/// </summary>
internal sealed class NetworkNode(Process init) : IDisposable
{
    public const string Config = "/etc/network/interfaces";

    private const string Boot = """
        mount -t tmpfs tmpfs /mnt
        for folder in etc usr var; do
          mkdir /mnt/$folder /mnt/$folder.work
          mount -t overlay overlay -o lowerdir=/$folder,upperdir=/mnt/$folder,workdir=/mnt/$folder.work /$folder
        done
        mount -t tmpfs tmpfs /run
        mount -t sysfs sysfs /sys
        rm -rf /etc/network /etc/corosync /var/lib/jarvis-network
        cp -a "$1/etc/." /etc
        cp -a "$1/usr/share/ifupdown2" /usr/share
        cp -a --remove-destination "$1"/sbin/* /usr/sbin
        mkdir -p /etc/network/interfaces.d /etc/systemd/system /run/network
        printf '%s\n' "$2" > /usr/local/sbin/jarvis-network
        rm -f /usr/sbin/systemd-run
        cat > /usr/sbin/systemd-run <<'END'
        #!/bin/sh
        while [ "${1#--}" != "$1" ]; do shift; done
        setsid "$@" </dev/null >>/mnt/timer.log 2>&1 &
        echo $! > /mnt/timer.pid
        END
        chmod 755 /usr/local/sbin/jarvis-network /usr/sbin/systemd-run /usr/sbin/ifup
        cat > /etc/network/interfaces <<'END'
        auto lo
        iface lo inet loopback

        iface eth0 inet manual

        iface eth1 inet manual

        auto vmbr0
        iface vmbr0 inet static
            address 192.0.2.10/24
            gateway 192.0.2.1
            bridge-ports eth0
            bridge-stp off
            bridge-fd 0
        END
        ip netns add peer
        ip link add eth0 type veth peer name eth0 netns peer
        ip -n peer link set eth0 up
        ip netns add nowhere
        ip link add eth1 type veth peer name eth1 netns nowhere
        ip -n peer link set lo up
        ip -n peer address add 192.0.2.1/24 dev eth0
        ifup -a
        echo ready
        exec cat
        """;

    private const string SearchPath = "PATH=/usr/local/sbin:/usr/sbin:/usr/bin";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<NetworkNode> StartAsync()
    {
        var cache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");
        var ifupdown2 = Path.Combine(cache, "jarvis-test-tools", "ifupdown2");
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess && Directory.Exists(ifupdown2) && File.Exists("/usr/bin/python3"),
            "needs root, Python 3, and the ifupdown2 that ./test.sh --full unpacks"
        );

        // Everything ends with the standard input of the first process, also if the test process is killed.
        string[] namespaces = ["--net", "--mount", "--uts", "--pid", "--fork", "--mount-proc", "--kill-child"];
        string[] shell = ["env", "-i", SearchPath, "sh", "-ec", Boot, "sh", ifupdown2, NetworkProgram.Program.Text];
        var init = Process.Start(
            new ProcessStartInfo(ExternalProgram.FindOrSkip("util-linux", "unshare"), [.. namespaces, .. shell])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        if (await init.StandardOutput.ReadLineAsync(Cancellation) is not "ready")
        {
            using var failed = new NetworkNode(init);
            init.StandardInput.Close();
            var errors = await init.StandardError.ReadToEndAsync(Cancellation);
            Assert.SkipWhen(errors.StartsWith("unshare:", StringComparison.Ordinal), errors);
            Assert.Fail(errors);
        }

        return new(init);
    }

    /// <summary>Runs a script on the node, which must succeed.</summary>
    public async Task<string> RunAsync(string script, params string[] arguments)
    {
        var folder = $"/proc/{init.Id}/ns";
        string[] namespaces = [$"--net={folder}/net", $"--mount={folder}/mnt", $"--pid={folder}/pid_for_children"];
        var (exitCode, output) = await ExternalProgram.RunAsync(
            ExternalProgram.FindOrSkip("util-linux", "nsenter"),
            "",
            [.. namespaces, "env", "-i", SearchPath, "sh", "-ec", script, "sh", .. arguments]
        );
        Assert.True(exitCode == 0, $"{script}: {output}");
        return output.Trim();
    }

    public async Task<Result<T, RootProgramRefusal>> SendAsync<T>(object request)
        where T : class
    {
        var input =
            request as string ?? RootProgramRunner.CreateCommand(NetworkProgram.Program, request, default).Input!;
        var output = await RunAsync("printf %s \"$1\" | jarvis-network", input);
        return RootProgramRunner.ParseAnswer<T>(NetworkProgram.Program, "node", output);
    }

    public Task<Result<NetworkInspection, RootProgramRefusal>> InspectAsync() =>
        SendAsync<NetworkInspection>(new { action = "inspect" });

    /// <summary>Starts the timer, and then kills the caller.</summary>
    public async Task ArmAsync(string id, int seconds)
    {
        var request = new
        {
            action = "arm",
            id,
            digest = (await InspectAsync()).Value!.Digest,
            seconds,
        };
        var output = await RunAsync(
            """setsid -w sh -c 'echo "$0" | jarvis-network; kill -9 $$' "$1" || true""",
            JsonSerializer.Serialize(request)
        );
        Assert.Contains("\"state\": \"armed\"", output, StringComparison.Ordinal);
    }

    /// <summary>Edits a copy of the configuration with sed, as Proxmox stages a change. Returns its digest.</summary>
    public Task<string> StageAsync(string edit) =>
        RunAsync($"sed \"$1\" {Config} > {Config}.new; sha256sum {Config}.new | cut -d' ' -f1", edit);

    /// <summary>Does what Proxmox does to apply a change.</summary>
    public Task ApplyAsync() => RunAsync($"mv {Config}.new {Config}; ifreload -a");

    public async Task<TimerStatus> GetStatusAsync(string id) =>
        (await SendAsync<TimerStatus>(new TimerRequest("status", id))).Value!;

    /// <summary>Whether the node answers a new connection from the other namespace. It does so with a reset.</summary>
    public async Task<bool> IsReachableAsync() =>
        (
            await RunAsync(
                "ip -n peer neigh flush all; ip netns exec peer timeout 2 bash -c ': </dev/tcp/192.0.2.10/9' 2>&1 || true"
            )
        ).Contains("refused", StringComparison.Ordinal);

    /// <summary>Loses the timer, /run and the bridge, and then runs what systemd starts, in its order.</summary>
    public Task RebootAsync() =>
        RunAsync(
            $"""
            kill -9 "$(cat /mnt/timer.pid)" 2>/dev/null || true
            rm -rf /run/jarvis-network* /run/network/* /var/tmp/network
            ip link delete vmbr0
            unit=/etc/systemd/system/sysinit.target.wants/jarvis-network-restore.service
            if [ -e $unit ]; then $(sed -n 's/^ExecStart=//p' $unit); fi
            if [ -f {Config}.new ]; then mv {Config}.new {Config}; fi
            ifup -a
            """
        );

    public void Dispose()
    {
        init.Kill();
        init.WaitForExit();
        init.Dispose();
    }
}
