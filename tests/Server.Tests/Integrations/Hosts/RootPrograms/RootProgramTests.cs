using Jarvis.Integrations.Hosts;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.RealPrograms;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class RootProgramTests
{
    private static readonly RootProgram Program = new(
        "jarvis-example",
        "The example",
        "#!/bin/sh\necho \"it's $(id -un)\"\n"
    );

    [Fact]
    public async Task The_command_installs_only_the_text_that_Jarvis_knows_and_allows_no_arguments()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "creates an account in a copy of /etc, which requires root");
        Assert.SkipUnless(File.Exists("/usr/bin/sudo"), "apt-get install sudo");
        using var folder = new TestFolder();
        var host = new SshHost("lab1", "pve1", "127.0.0.1", 22, "example", "", "", "");
        var command = Program.BuildInstallCommand(host);
        var script = $$"""
            export PATH=/usr/sbin:/usr/bin TMPDIR={{folder.Path}}
            cp -a /etc $TMPDIR/etc && mount --bind $TMPDIR/etc /etc || exit
            mount -t tmpfs none /home && mount -t tmpfs -o mode=755 none /usr/local/sbin || exit
            useradd --create-home --no-log-init --password '*' example 2>/dev/null
            stored=~example/{{Program.InstallerPath}}
            install -D /dev/null $stored && cat > $TMPDIR/installer

            sed 's/id -un/id -u/' $TMPDIR/installer > $stored
            { {{command}}; } >/dev/null 2>&1 || echo "refused $(ls /usr/local/sbin)"

            cp $TMPDIR/installer $stored
            {{command}}
            sha256sum < {{Program.Path}}
            runuser -u example -- sudo -n {{Program.Path}} 2>/dev/null
            runuser -u example -- sudo -n {{Program.Path}} argument 2>/dev/null || echo 'no arguments'
            """;

        var (_, output) = await ExternalProgram.RunAsync(
            ExternalProgram.FindOrSkip("util-linux", "unshare"),
            $"{Program.BuildInstaller(host)}\n",
            "--mount",
            "/bin/bash",
            "-c",
            script
        );

        Assert.Equal($"refused \nInstalled {Program.Path}.\n{Program.Hash}  -\nit's root\nno arguments\n", output);
    }

    [Fact]
    public async Task A_missing_program_is_refused_with_a_command_for_the_stored_installer()
    {
        await using var rig = await HostRig.StartAsync();
        var services = rig.Tools.Cluster.Server.Services;
        var shell = services.GetRequiredService<NodeShellService>().GetShell(rig.Tools.Cluster.Clusters.Only!, "pve1");

        var refusal = await Assert.ThrowsAsync<WrongStateException>(() =>
            services
                .GetRequiredService<IRootProgramRunner>()
                .RunAsync<string>(shell, Program, new { }, TestTimeout.Hang, ToolRig.Cancellation)
        );

        var command = Assert.Single(refusal.GetFixCommands());
        Assert.Equal(
            $"The example needs the program jarvis-example on pve1. To install it, run this there as root: `{command}`",
            refusal.Message
        );
        var stored = Path.Combine(Path.GetDirectoryName(rig.Host.KeyFile)!, Program.InstallerPath);
        Assert.Contains((await Sshd.RunAsync("sha256sum", stored))[..64], command, StringComparison.Ordinal);
    }
}
