using System.Diagnostics;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>
/// A stand-in for a container guest, with real Podman, runc, BusyBox and OpenRC in its own namespaces. See
/// <c>container-guest.sh</c>. Its containers end with it.
/// </summary>
internal sealed class ContainerGuest : IAsyncDisposable
{
    /// <summary>BusyBox, with <c>sh</c>, <c>sleep</c>, <c>test</c> and <c>httpd</c>.</summary>
    public const string Image = "localhost/tiny:1.2";

    private readonly Process _init;
    private readonly string[] _enter;

    private ContainerGuest(Process init, string pid) =>
        (_init, _enter) = (init, ["/usr/bin/nsenter", "-t", pid, "-m", "-n", "-p", "--"]);

    /// <param name="withDockerCli">The guest has the Docker CLI, served by Podman, instead of the podman command.</param>
    /// <param name="sharesNetwork">The guest can reach servers on the test's loopback interface.</param>
    public static async Task<ContainerGuest> StartAsync(bool withDockerCli, bool sharesNetwork = false)
    {
        QuickRun.SkipServerTest();
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "Containers need root.");
        var openrc = ExternalProgram.FindOrSkip("containers", "rc-status");
        var tools = Path.GetFullPath(Path.Combine(openrc, "../../.."));
        Assert.SkipUnless(Directory.Exists(Path.Combine(tools, "containers")), "./test.sh --full unpacks Podman.");
        var docker = withDockerCli ? ExternalProgram.FindOrSkip("docker-cli", "docker") : "";
        using var script = new StreamReader(
            typeof(ContainerGuest).Assembly.GetManifestResourceStream("container-guest.sh")!
        );
        string[] network = sharesNetwork ? [] : ["--net"];
        var text = await script.ReadToEndAsync(ToolRig.Cancellation);
        string[] arguments =
        [
            "--mount",
            .. network,
            "--pid",
            "--fork",
            "--kill-child",
            "/bin/sh",
            "-c",
            text,
            "guest",
            tools,
            docker,
        ];
        var start = new ProcessStartInfo("/usr/bin/unshare", arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        var init = Process.Start(start)!;
        var errors = init.StandardError.ReadToEndAsync(CancellationToken.None);
        var pid = await init.StandardOutput.ReadLineAsync(ToolRig.Cancellation);
        if (pid is null)
        {
            init.Dispose();
            Assert.Skip($"This machine cannot run containers in namespaces: {await errors}");
        }

        return new(init, pid);
    }

    /// <summary>Makes <c>pct exec</c> on the rig's nodes run its command in this guest.</summary>
    public void Attach(HostRig rig) => rig.Host.AddStub("pct", $"shift 3; exec {string.Join(' ', _enter)} \"$@\"");

    /// <summary>Runs a script as root in the guest, in which <c>podman</c> always works, and asserts that it succeeds.</summary>
    public async Task<string> RunAsync(string script)
    {
        const string Preamble = "set -e; export PATH=/usr/local/bin:/usr/sbin:/usr/bin:/run/guest HOME=/root; ";
        var (exitCode, output) = await ExternalProgram.RunAsync(
            _enter[0],
            "",
            [.. _enter[1..], "/bin/sh", "-c", Preamble + script]
        );
        Assert.True(exitCode == 0, output);
        return output;
    }

    public async ValueTask DisposeAsync()
    {
        await RunAsync("podman rm --all --force --time 0 || true");
        _init.StandardInput.Close();
        await _init.WaitForExitAsync(CancellationToken.None);
        _init.Dispose();
    }
}
