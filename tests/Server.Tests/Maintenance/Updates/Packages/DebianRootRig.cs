using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>The ways in which a tool reaches apt.</summary>
public enum AptPath
{
    Node,

    /// <summary>A node with the sudo rules of an earlier release.</summary>
    EarlierNode,
    GuestUpdate,
}

/// <summary>
/// The server on a simulated cluster whose node pve1 and container 101 are a copy of a Debian root, with its own mounts
/// and processes. Its sshd, sudo, apt, dpkg and debconf are real, and the setup command has created the account.
/// <c>debian-root.sh</c> publishes the packages, and stands in for pct and systemd.
/// </summary>
internal sealed class DebianRootRig(HostRig rig, TestFolder folder) : IAsyncDisposable
{
    private static readonly TimeSpan ClockStep = TimeSpan.FromMilliseconds(250);
    private Process? _sshd;

    public ToolRig Tools => rig.Tools;

    private string Root => folder.File("root");

    public static async Task<DebianRootRig> StartAsync(AptLimits limits)
    {
        var cache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");
        var template = Path.Combine(cache, "jarvis-test-tools", "debian-root");
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess && Directory.Exists(template),
            "needs the Debian root that ./test.sh --full creates when it runs as root"
        );
        var keys = await Sshd.StartAsync();
        var port = Sshd.FreePort().ToString(CultureInfo.InvariantCulture);
        var cluster = await ClusterRig.StartAsync(
            [1],
            [
                ("Auth:AccessMinutes", "60"),
                ("Ssh:Hosts:0:Address", "127.0.0.1"),
                ("Ssh:Hosts:0:Port", port),
                ("Ssh:Hosts:0:KeyFile", keys.KeyFile),
                ("Ssh:Hosts:0:PassphraseFile", keys.PassphraseFile),
            ],
            builder => builder.Services.AddSingleton(limits)
        );
        var root = new DebianRootRig(
            new()
            {
                Host = keys,
                Tools = new() { Cluster = cluster },
            },
            TestFolder.CreateForNode()
        );
        await root.BootAsync(template, port);
        return root;
    }

    /// <summary>Removes what an earlier test has left, and installs the sudo rules of the path.</summary>
    public async Task ResetAsync(AptPath path)
    {
        // Approval requests are limited per minute.
        await Tools.Cluster.Server.Time.StepAsync(TimeSpan.FromMinutes(1));
        Tools.Cluster.Signed = await Tools.Cluster.Server.SignInAsync();
        await RunAsync("fixture reset");
        if (path is AptPath.EarlierNode)
        {
            await RunAsync(
                "sed -i '/^Defaults/d; s| /usr/bin/find [^,]*,||; s| /usr/bin/dpkg [^,]*,||' /etc/sudoers.d/jarvis"
            );
        }
    }

    /// <summary>Runs a script as root inside the Debian root.</summary>
    public Task<string> RunAsync(string script, params string[] arguments) =>
        Sshd.RunAsync(
            "nsenter",
            [
                $"--mount=/proc/{_sshd!.Id}/ns/mnt",
                $"--pid=/proc/{_sshd.Id}/ns/pid_for_children",
                "chroot",
                Root,
                "env",
                "-i",
                "PATH=/usr/local/bin:/usr/sbin:/usr/bin",
                "sh",
                "-ec",
                script,
                "sh",
                .. arguments,
            ]
        );

    /// <summary>Installs version 1 of a package, and offers another version in refreshed package lists.</summary>
    public Task PublishAsync(
        string package,
        string postinst = "",
        string origin = "Debian",
        string suite = "bookworm",
        string version = "2"
    ) => RunAsync("fixture publish \"$@\"; apt-get update", origin, suite, package, version, postinst);

    /// <summary>Returns a package's version and state, such as "2 installed".</summary>
    public Task<string> GetStateAsync(string package) =>
        RunAsync("dpkg-query -W -f '${Version} ${db:Status-Status}' $1", package);

    /// <summary>Approves the path's tool. Returns the plan's text, the outcome, and the result or error as text.</summary>
    public Task<(string Plan, string Outcome, string Text)> UpgradeAsync(
        AptPath path,
        string? option = null,
        Func<Task>? whileRunning = null
    )
    {
        var (tool, args) = GetCall(path, option);
        return ApproveAsync(tool, args, whileRunning);
    }

    public async Task<(string Plan, string Outcome, string Text)> ApproveAsync(
        string tool,
        object args,
        Func<Task>? whileRunning = null
    )
    {
        var (plan, answer) = await rig.ApproveAsync(
            tool,
            args,
            step: ClockStep,
            whileRunning: whileRunning,
            beforeStep: WaitForAptAsync
        );
        var outcome = answer.GetProperty("outcome").GetString()!;
        return (plan.ToString(), outcome, answer.GetProperty(outcome == "completed" ? "result" : "why").ToString());
    }

    /// <summary>Returns the reason why the path's tool changes nothing, from its plan or its run.</summary>
    public async Task<string> GetRefusalAsync(AptPath path)
    {
        if (path is AptPath.GuestUpdate)
        {
            var (_, outcome, text) = await UpgradeAsync(path);
            Assert.Equal("failed", outcome);
            return text;
        }

        var (tool, args) = GetCall(path, null);
        var (_, refusal) = await Tools.CallAsync(tool, args, confirmed: true);
        return refusal.GetProperty("detail").GetString()!;
    }

    public async Task WaitForProgressAsync(string text)
    {
        await Polling.UntilAsync($"'{text}' in a run", async () =>
            JsonSerializer
                .Serialize(await Tools.Cluster.RequestAsync("/api/tools/runs"))
                .Contains(text, StringComparison.Ordinal)
        );
    }

    public async ValueTask DisposeAsync()
    {
        await rig.DisposeAsync();
        if (_sshd is not null)
        {
            _sshd.Kill(entireProcessTree: true);
            await _sshd.WaitForExitAsync(CancellationToken.None);
            _sshd.Dispose();
        }

        folder.Dispose();
    }

    private static (string Tool, Dictionary<string, object> Args) GetCall(AptPath path, string? option)
    {
        Dictionary<string, object> args = path is AptPath.Node or AptPath.EarlierNode
            ? new() { ["node"] = "pve1" }
            : new() { ["guest"] = 101 };
        if (option is not null)
        {
            args[option] = true;
        }

        return path switch
        {
            AptPath.GuestUpdate => ("safe_update_guest", args),
            _ => ("upgrade_node", args),
        };
    }

    /// <summary>
    /// A detached apt runs in real time, so the clock waits for it. On a fast machine, the clock would otherwise pass
    /// Jarvis's deadline before apt reaches its own limit. The option also matches the programs that wrap apt.
    /// </summary>
    private async Task WaitForAptAsync() =>
        await RunAsync("while pgrep -f '[D]Pkg::Lock::Timeout|[d]pkg --purge' >/dev/null; do sleep 0.1; done");

    private async Task BootAsync(string template, string port)
    {
        await Sshd.RunAsync("cp", "-a", template, Root);
        File.Copy(Path.ChangeExtension(rig.Host.PublicKeyFile, null), $"{Root}/etc/ssh/host");
        await using (var script = File.Create($"{Root}/usr/local/bin/fixture"))
        {
            await using var resource = typeof(DebianRootRig).Assembly.GetManifestResourceStream("debian-root.sh")!;
            await resource.CopyToAsync(script, ToolRig.Cancellation);
        }

        _sshd = Process.Start(
            new ProcessStartInfo(
                "unshare",
                [
                    "--mount",
                    "--pid",
                    "--fork",
                    "--kill-child",
                    "sh",
                    "-ec",
                    $"""
                    mkdir -p {Root}/run/sshd
                    mount -t proc proc {Root}/proc
                    exec chroot {Root} /usr/sbin/sshd -D -e -h /etc/ssh/host -p {port} -o ListenAddress=127.0.0.1
                    """,
                ]
            )
            {
                RedirectStandardError = true,
            }
        )!;
        Assert.StartsWith(
            "Server listening",
            await _sshd.StandardError.ReadLineAsync(ToolRig.Cancellation),
            StringComparison.Ordinal
        );
        _ = _sshd.StandardError.ReadToEndAsync(CancellationToken.None);

        var services = Tools.Cluster.Server.Services;
        await RunAsync(
            $"""
            chmod 755 /usr/local/bin/fixture
            for name in pct systemd-run systemctl journalctl; do ln -sf /usr/local/bin/fixture /usr/sbin/$name; done
            echo "127.0.0.1 localhost $(uname -n)" > /etc/hosts
            echo 'Acquire::Retries "0";' > /etc/apt/apt.conf.d/99tests
            groupadd -f systemd-journal
            {NodeSetupCommand.Build(services.GetRequiredService<SshHostResolver>().Get("lab1", "pve1"))}
            cp /etc/sudoers.d/jarvis /etc/sudoers.current
            cp -a /var/lib/dpkg /var/lib/dpkg.clean
            """
        );
        var fingerprint = await rig.Host.FingerprintAsync();
        var hosts = services.GetRequiredService<SshHostService>();
        Assert.True(await hosts.AcceptAsync("lab1", "pve1", fingerprint, "admin", ToolRig.Cancellation));
        await Tools.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = HostRig.Keyword }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
    }
}
