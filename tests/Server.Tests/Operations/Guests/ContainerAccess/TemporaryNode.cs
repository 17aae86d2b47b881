using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>
/// A temporary root folder in which the real root program runs, with container 100 and a <c>pct</c> that only records
/// its arguments. Its mounts exist only in the namespace of one command.
/// </summary>
internal sealed class TemporaryNode : IDisposable
{
    private const string Enter = """
        cd "$1"
        mount --rbind /usr usr
        mount --bind stubs usr/sbin
        mount --rbind /proc proc
        shift
        exec /usr/sbin/chroot . "$@"
        """;

    private const string Layout = """
        umask 022
        cd "$1"
        chmod 755 .
        mkdir -p usr proc stubs dev/dri dev/serial/by-id dev/shm etc/pve/lxc tank/media/films srv/other var/lib/vz
        for folder in bin lib lib64; do ln -s usr/$folder $folder; done
        printf '#!/bin/sh\nprintf "[%%s]" "$@" >> /pct.log\necho noise\n[ ! -e /pct.fails ]\n' > stubs/pct
        chmod 755 stubs/pct program
        printf 'arch: amd64\nfeatures: nesting=1\nunprivileged: 1\n' > etc/pve/lxc/100.conf
        echo /tank/media > etc/jarvis-container-access.conf
        mknod dev/null c 1 3
        """;

    private readonly TestFolder _folder = new();

    private TemporaryNode() { }

    /// <summary>The arguments of all calls of <c>pct</c>, each in brackets.</summary>
    public string PctCalls => File.Exists(_folder.File("pct.log")) ? File.ReadAllText(_folder.File("pct.log")) : "";

    public async Task<string> GetDigestAsync() =>
        (await Sshd.RunAsync("sha1sum", _folder.File("etc/pve/lxc/100.conf")))[..40];

    /// <param name="setup">Shell commands that run inside the new root.</param>
    public static async Task<TemporaryNode> CreateAsync(string setup = "")
    {
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess,
            "changes the root folder and creates devices, which needs root"
        );
        ExternalProgram.FindOrSkip("perl", "perl");
        var node = new TemporaryNode();
        await File.WriteAllTextAsync(
            node._folder.File("program"),
            ContainerAccessProgram.Program.Text,
            ToolRig.Cancellation
        );
        var (exitCode, output) = await ExternalProgram.RunAsync("/bin/sh", "", "-ec", Layout, "sh", node._folder.Path);
        Assert.True(exitCode == 0, output);
        await node.RunShellAsync(setup);
        return node;
    }

    public async Task RunShellAsync(string script)
    {
        var (exitCode, output) = await RunAsync("", "/bin/sh", "-ec", $"umask 022\n{script}");
        Assert.True(exitCode == 0, output);
    }

    public Task<(int ExitCode, string Output)> RunAsync(string input, params string[] command) =>
        ExternalProgram.RunAsync(
            ExternalProgram.FindOrSkip("util-linux", "unshare"),
            input,
            ["--mount", "/bin/sh", "-ec", Enter, "sh", _folder.Path, .. command]
        );

    /// <summary>Returns the program's answer.</summary>
    public async Task<JsonElement> SendAsync(string request)
    {
        var (exitCode, output) = await RunAsync(request, "/bin/sh", "-c", "/program 2>/errors || ! cat /errors");
        Assert.True(exitCode == 0, output);
        return JsonElement.Parse(output);
    }

    /// <summary>Requests a change of container 100, and returns the code of the refusal, or <c>ok</c>.</summary>
    public async Task<string> SetAsync(string key, string? value)
    {
        var request = new ContainerAccessRequest(100, key, value) { Digest = await GetDigestAsync() };
        return GetCode(await SendAsync(Serialize(request)));
    }

    public static string Serialize(ContainerAccessRequest request) =>
        RootProgramRunner.CreateCommand(ContainerAccessProgram.Program, request, TimeSpan.Zero).Input!;

    public static string GetCode(JsonElement answer) =>
        answer.TryGetProperty("refusal", out var refusal) ? $"{refusal.GetProperty("code")}" : "ok";

    public void Dispose() => _folder.Dispose();
}
